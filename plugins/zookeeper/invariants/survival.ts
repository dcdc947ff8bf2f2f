/**
 * Shared by `durability` and `primary-integrity`: a required transaction is in the history that every
 * leader of a later epoch begins with, even if that leader was established first.
 */

import { msg } from '../../../core/plugin/internal.ts';
import type { EventOf } from '../trace.ts';
import { EpochHistories, epochOf, type Fail, hex } from './history.ts';

export class SurvivalCheck {
  private readonly histories = new EpochHistories();
  /** By epoch: the last transaction that must survive. */
  private readonly required = new Map<number, number>();
  private highestEpoch = 0;

  established(event: EventOf<'established'>, fail: Fail): void {
    this.histories.establish(event);
    const { epoch } = event.data;
    this.highestEpoch = Math.max(this.highestEpoch, epoch);
    for (const [of, zxid] of this.required) if (of < epoch) this.checkSurvived(epoch, zxid, fail);
  }

  /** From now on, this transaction must survive. */
  requireSurvival(zxid: number, fail: Fail): void {
    const epoch = epochOf(zxid);
    if (zxid > (this.required.get(epoch) ?? 0)) this.required.set(epoch, zxid);
    if (epoch >= this.highestEpoch) return;
    for (const [later] of this.histories.entries()) {
      if (later > epoch) this.checkSurvived(later, zxid, fail);
    }
  }

  /** Checks that the leader of this epoch began with this transaction. */
  private checkSurvived(epoch: number, zxid: number, fail: Fail): void {
    const begun = epoch * 2 ** 32;
    if (this.histories.contains(begun, zxid)) return;
    fail(
      msg`[epoch-began-without] epoch ${epoch} began at ${hex(this.histories.last(begun))} and is missing transaction ${hex(zxid)}`,
    );
  }
}

/** Measures how long a cluster had no leader or active NameNode, and which host took over. */

import type { Period, Takeover } from '../declarations/workload.ts';
import type { MeasureValue } from './measurement.ts';

export class Absence {
  private readonly holders = new Set<string>();
  /** When the role became vacant: 0 before the first holder, undefined while the role is held. */
  private since: number | undefined = 0;
  private readonly pastGaps: Period[] = [];
  private lastHolder: string | undefined;
  /** The last handover of the role from one host to another. */
  takeover: Takeover | undefined;

  /** Records that `who` holds the role from `time` on, in microseconds. */
  came(who: string, time: number): void {
    this.holders.add(who);
    if (this.since === undefined) return;
    const gap = { from: this.since, to: time };
    this.pastGaps.push(gap);
    this.since = undefined;
    const { lastHolder } = this;
    const hasChangedHands = lastHolder !== undefined && lastHolder !== who;
    this.takeover = hasChangedHands ? { ...gap, before: lastHolder, after: who } : undefined;
  }

  /** Records that `who` has lost the role. Does nothing if `who` was not a holder. */
  went(who: string, time: number): void {
    if (!this.holders.delete(who) || this.holders.size > 0) return;
    this.since = time;
    this.lastHolder = who;
  }

  /** Records that exactly these hosts hold the role from `time` on. */
  heldBy(hosts: readonly string[], time: number): void {
    for (const host of hosts) this.came(host, time);
    for (const host of this.holders) if (!hosts.includes(host)) this.went(host, time);
  }

  /** The longest time without a holder within these periods, in microseconds. */
  longest(periods: readonly Period[]): number {
    const openGaps =
      this.since === undefined ? [] : [{ from: this.since, to: Number.POSITIVE_INFINITY }];
    const overlapsUs = periods.flatMap((period) =>
      [...this.pastGaps, ...openGaps].map(
        ({ from, to }) => Math.min(to, period.to) - Math.max(from, period.from),
      ),
    );
    return Math.max(0, ...overlapsUs);
  }

  /** Returns {@link longest} as a measure value, marked as a lower bound while a gap is open. */
  measure(periods: readonly Period[], now: number): MeasureValue {
    const longest = this.longest(periods);
    return this.since !== undefined && periods.at(-1)?.to === now ? { atLeast: longest } : longest;
  }
}

/** The directory and block scanners are not modelled. A run gets a note if they could have found damage. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import type { FsDataset } from './fs-dataset.ts';
import type { Replica } from './replica.ts';

/** The real directory scan comes at a random time in every six hours, so a shorter run rarely meets it. */
const CHECK_INTERVAL_MS = 10 * 60_000;
/** The default of `dfs.datanode.scan.period.hours`. Only the block scanner reads the data. */
const BLOCK_SCAN_PERIOD_MS = 504 * 3_600_000;

export class AbsentScanners {
  private checkedMs: number;
  private verifiedMs: number;

  constructor(
    private readonly sys: System,
    private readonly dataset: FsDataset,
  ) {
    this.checkedMs = sys.clock.monotonic();
    this.verifiedMs = this.checkedMs;
  }

  /** Heartbeats call this, since a timer would add events to every run. */
  noteDamageIfDue(): void {
    const nowMs = this.sys.clock.monotonic();
    if (nowMs - this.checkedMs < CHECK_INTERVAL_MS) return;

    const readsData = nowMs - this.verifiedMs >= BLOCK_SCAN_PERIOD_MS;
    this.checkedMs = nowMs;
    if (readsData) this.verifiedMs = nowMs;

    if (this.dataset.all.some((replica) => this.isDamaged(replica, readsData)))
      this.sys.caveat({
        notModelled: msg`[replica-scanning] the scanning of replicas`,
        what: msg`[scanner-finds-damage] a missing or damaged replica counts as good, whereas a real DataNode may have found it by now`,
        isLenient: true,
      });
  }

  private isDamaged(replica: Replica, readsData: boolean): boolean {
    const { blockPath, metaPath, bytesOnDisk: length } = replica;
    if (replica.state !== 'FINALIZED' || replica.movingFrom) return false;

    const { disk } = this.sys;
    const { files } = this.dataset;
    try {
      if (!disk.exists(metaPath) || disk.stat(blockPath).size !== length) return true;
      return readsData && !files.isIntact(replica, files.read(replica), { offset: 0, length });
    } catch (error) {
      if (error instanceof SystemError) return true;
      throw error;
    }
  }
}

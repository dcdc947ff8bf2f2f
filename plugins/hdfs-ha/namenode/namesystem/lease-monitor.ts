/** `LeaseManager.Monitor`: recovers files whose lease has passed the hard limit. */

import { formatTime } from '../../../../core/plugin/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import { describeLease } from './lease-manager.ts';
import { releaseLease } from './lease-recovery.ts';
import type { Namesystem } from './namesystem.ts';

/** The prefix of the NameNode's own lease holder name. A timestamp follows, refreshed once per hard limit period. */
const HOLDER_PREFIX = 'HDFS_NameNode-';

export class LeaseMonitor {
  private holder = '';
  private holderSinceMs = 0;

  constructor(private readonly ns: Namesystem) {}

  /** Recovers the expired leases under the namesystem lock, then syncs the edit log if needed. */
  async check(): Promise<void> {
    const { ns } = this;
    const logged = await ns.locked(() => {
      if (ns.inSafeMode) return false;
      const before = ns.lastAppliedTxId;
      for (const lease of ns.leases.pastHardLimit()) {
        ns.log.info('namenode.LeaseManager', `${describeLease(lease)} has expired hard limit`);
        for (const id of [...lease.files]) this.release(id);
      }
      return ns.lastAppliedTxId > before;
    });
    if (logged) await ns.context.editLog().logSync();
  }

  private release(fileId: number): void {
    const file = this.ns.dir.inode(fileId);
    if (file?.kind !== 'file') return this.ns.leases.removeFile(fileId);
    try {
      releaseLease(this.ns, file, this.internalHolder());
    } catch (error) {
      // Ignores the error: the last block is committed but has no replica yet, and the next check retries.
      if (!(error instanceof JavaException)) throw error;
    }
  }

  private internalHolder(): string {
    const now = this.ns.sys.clock.monotonic();
    if (this.holder === '' || now - this.holderSinceMs > this.ns.settings.leaseHardLimitMs) {
      this.holder = HOLDER_PREFIX + formatTime(this.ns.wall, '%F %T,%3N-0000');
      this.holderSinceMs = now;
    }
    return this.holder;
  }
}

/** `BlockReportLeaseManager`: limits the number of concurrent full block reports. */

import type { Random } from '../../../../core/plugin/index.ts';
import type { DatanodeDescriptor } from './block-info.ts';

interface ReportLease {
  readonly id: number;
  readonly sinceMs: number;
}

export class BlockReportLeaseManager {
  private readonly leases = new Map<DatanodeDescriptor, ReportLease>();

  constructor(
    private readonly random: Random,
    private readonly maxLeases: number,
    private readonly lengthMs: number,
  ) {}

  /** Returns a lease id, or 0 if none is available now. */
  request(node: DatanodeDescriptor, nowMs: number): number {
    this.leases.delete(node);
    for (const [holder, { sinceMs }] of this.leases) {
      if (nowMs > sinceMs + this.lengthMs) this.leases.delete(holder);
    }
    if (this.leases.size >= this.maxLeases) return 0;
    const id = this.random.int(1, 0x7fff_ffff);
    this.leases.set(node, { id, sinceMs: nowMs });
    return id;
  }

  /** `checkLease`: whether the DataNode may send a full report. Lease id 0 bypasses the check. */
  holds(node: DatanodeDescriptor, id: number, nowMs: number): boolean {
    if (id === 0) return true;
    const lease = this.leases.get(node);
    return lease?.id === id && nowMs <= lease.sinceMs + this.lengthMs;
  }

  release(node: DatanodeDescriptor): void {
    this.leases.delete(node);
  }
}

/**
 * Incremental block reports: the latest change of each replica that a NameNode has not confirmed yet.
 * Deletions are sent with the next heartbeat. Other changes are sent at once, at most one report per interval.
 */

import type { System } from '../../../core/plugin/index.ts';
import type { ReceivedDeletedBlocks } from '../protocols/datanode-protocol.ts';

export type ReplicaChange = ReceivedDeletedBlocks['blocks'][number];

export class IncrementalBlockReports {
  private readonly pending = new Map<string, { storageId: string; change: ReplicaChange }>();
  private isUrgent = false;
  private notBeforeMs: number;

  constructor(
    private readonly sys: System,
    private readonly distanceMs: number,
  ) {
    this.notBeforeMs = distanceMs;
  }

  /** When a report is due without a heartbeat, in monotonic time. */
  get dueMs(): number {
    return this.isUrgent ? this.notBeforeMs : Number.POSITIVE_INFINITY;
  }

  note(storageId: string, change: ReplicaChange): void {
    const key = `${storageId} ${change.block.id}`;
    this.pending.delete(key);
    this.pending.set(key, { storageId, change });
    this.isUrgent ||= change.status !== 'DELETED_BLOCK';
  }

  hurry(): void {
    this.isUrgent = true;
    this.notBeforeMs = 0;
  }

  forget(): void {
    this.pending.clear();
  }

  /** Sends the pending changes. If `deliver` throws, they stay pending. */
  async send(deliver: (blocks: ReceivedDeletedBlocks[]) => Promise<unknown>): Promise<void> {
    this.isUrgent = false;
    if (this.pending.size === 0) return;

    const sent = [...this.pending];
    const entries = [...this.pending.values()];
    const reports = [...new Set(entries.map(({ storageId }) => storageId))].map((storageId) => ({
      storageId,
      blocks: entries.filter((entry) => entry.storageId === storageId).map(({ change }) => change),
    }));

    try {
      await deliver(reports);
    } catch (error) {
      this.isUrgent = true;
      throw error;
    }

    for (const [key, entry] of sent) if (this.pending.get(key) === entry) this.pending.delete(key);
    this.notBeforeMs = this.sys.clock.monotonic() + this.distanceMs;
  }
}

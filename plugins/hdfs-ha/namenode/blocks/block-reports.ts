/** Processes block reports. A standby queues reports about blocks that are not in its edits yet. */

import { msg } from '../../../../core/plugin/internal.ts';
import { blockName } from '../../protocols/block-names.ts';
import type { Block, ReplicaState } from '../../protocols/blocks.ts';
import type {
  ReceivedDeletedBlocks,
  StorageBlockReport,
} from '../../protocols/datanode-protocol.ts';
import type { StartupSafeMode } from '../safemode/startup-safe-mode.ts';
import type { BlockInfo, BlockState, DatanodeDescriptor, StorageInfo } from './block-info.ts';
import type { BlockManagerContext } from './block-manager-context.ts';
import { PendingDatanodeMessages, type ReportedReplica } from './pending-messages.ts';
import type { Redundancy } from './redundancy.ts';

interface ReportContext extends BlockManagerContext {
  readonly redundancy: Redundancy;
  readonly safeMode: StartupSafeMode;
}

export class BlockReports {
  /** Whether to queue reports that look corrupt or have a future generation stamp, as edits may be unapplied. */
  postponing = true;
  private readonly queued: PendingDatanodeMessages;

  constructor(private readonly blocks: ReportContext) {
    this.queued = new PendingDatanodeMessages(blocks.host.sys);
  }

  get queuedMessages(): number {
    return this.queued.count;
  }

  /** Processes a report of all replicas of one storage. */
  full(node: DatanodeDescriptor, { storageId, blocks }: StorageBlockReport): void {
    const storage = node.storage(storageId);
    const reported = new Set(blocks.map(({ block }) => block.id));
    const gone = [...storage.blocks].filter(({ id }) => !reported.has(id));

    for (const { block, state } of blocks) {
      if (state !== 'FINALIZED') this.noteIfOutdated(block);

      // A replica without a file is deleted only after a later report, which can be hours away.
      const isIgnored = storage.reports === 0 && !this.postponing && !this.blocks.get(block.id);
      if (isIgnored) this.countIfFromFuture(block);
      else this.replica({ storage, block, state });
    }
    for (const block of gone) this.blocks.removeStored(block, node);

    const stale = storage.contentsStale;
    if (storage.heartbeatedSinceFailover) storage.contentsStale = false;
    storage.reports += 1;
    node.onChange?.();
    node.lastBlockReportWall = this.blocks.host.sys.clock.wall();
    this.blocks.host.log.info(
      'BlockStateChange',
      `BLOCK* processReport: from storage ${storageId} node ${node.name}, blocks: ${blocks.length}, hasStaleStorage: ${storage.contentsStale}, processing time: 0 msecs, invalidatedBlocks: 0`,
    );
    if (stale && !storage.contentsStale) this.blocks.redundancy.rescanPostponed();
  }

  /** Processes a report of the changes in one storage. */
  incremental(node: DatanodeDescriptor, report: ReceivedDeletedBlocks): void {
    const storage = node.storage(report.storageId);
    for (const { block, status, delHint } of report.blocks) {
      switch (status) {
        case 'RECEIVING_BLOCK':
          this.replica({ storage, block, state: 'RBW' });
          break;
        case 'RECEIVED_BLOCK': {
          const stored = this.blocks.get(block.id);
          if (stored?.stamp === block.stamp) this.blocks.redundancy.pending.arrived(stored, node);
          const hint = delHint === null ? undefined : this.blocks.datanodes.get(delHint);
          this.replica({ storage, block, state: 'FINALIZED' }, hint);
          break;
        }
        case 'DELETED_BLOCK':
          this.replica({ storage, block, state: null });
          break;
      }
    }
  }

  /** Processes the queued reports of a block, after an edit has changed it. */
  blockChanged(block: BlockInfo): void {
    const due = this.queued.takeUpTo(block.id, this.blocks.host.generationStamp());
    for (const message of due) this.replica(message);
  }

  /** Processes all queued reports. All edits are applied by now, so an unknown block really does not exist. */
  processAll(): void {
    const { count } = this.queued;
    const all = this.queued.takeAll();
    this.blocks.host.log.info(
      'blockmanagement.BlockManager',
      `Processing ${count} messages from DataNodes that were previously queued during standby state`,
    );
    for (const message of all) this.replica(message);
  }

  forget(node: DatanodeDescriptor): void {
    this.queued.removeNode(node);
  }

  private noteIfOutdated(unfinished: Block): void {
    const stored = this.blocks.get(unfinished.id);
    if (this.postponing || !stored || stored.state === 'COMPLETE') return;

    if (unfinished.stamp < stored.stamp)
      this.blocks.host.sys.caveat({
        notModelled: msg`[outdated-open-replica] an outdated replica of an open block`,
        what: msg`[real-namenode-marks-corrupt] the real NameNode marks it as corrupt`,
        isLenient: true,
        isMinor: true,
      });
  }

  /** An active NameNode has read all edits, so a block that is newer than those means that its files are old. */
  private countIfFromFuture(block: Block): void {
    const { host, safeMode } = this.blocks;
    if (safeMode.on && block.stamp > host.generationStamp()) safeMode.bytesInFuture += block.bytes;
  }

  private replica(message: ReportedReplica, hint?: DatanodeDescriptor): void {
    const { storage, block, state } = message;
    const stored = this.blocks.get(block.id);
    this.queued.supersede(storage, block);

    if (this.postponing && block.stamp > this.blocks.host.generationStamp()) {
      this.queued.enqueue(message);
      return;
    }
    if (state === null) {
      this.blocks.redundancy.invalidates.remove(block.id, storage.node);
      if (stored) this.deleted(stored, storage);
      return;
    }

    if (!stored) {
      if (this.blocks.redundancy.populating)
        this.blocks.redundancy.invalidates.add(block, storage.node);
      return;
    }
    if (this.blocks.redundancy.invalidates.has(block, storage.node)) return;

    const wrong = whyCorrupt(stored, block, state);
    if (wrong !== undefined) {
      if (this.postponing) this.queued.enqueue(message);
      else this.blocks.markCorrupt(stored, block, storage, wrong);
      return;
    }

    if (WRITTEN_IN[state]?.includes(stored.state)) this.expect(stored, storage, block, state);
    if (state !== 'FINALIZED') return;

    if (!stored.storages.has(storage) || this.blocks.corrupt.has(stored, storage.node)) {
      this.blocks.addStored(stored, storage, hint);
    }
  }

  private deleted(stored: BlockInfo, storage: StorageInfo): void {
    stored.expected = stored.expected.filter((replica) => replica.storage !== storage);
    this.blocks.removeStored(stored, storage.node);
  }

  /** Records a replica of a block that is being written. */
  private expect(stored: BlockInfo, storage: StorageInfo, block: Block, state: ReplicaState): void {
    const { bytes, stamp } = block;
    const known = stored.expected.find((replica) => replica.storage.node === storage.node);
    if (known?.storage === storage) Object.assign(known, { bytes, stamp, state });
    else {
      stored.expected = stored.expected.filter((replica) => replica !== known);
      stored.expected.push({ storage, bytes, stamp, state, chosenAsPrimary: false });
    }
  }
}

/** Replica state -> the block states in which such a replica counts as under construction. */
const WRITTEN_IN: Partial<Record<ReplicaState, readonly BlockState[]>> = {
  FINALIZED: ['UNDER_CONSTRUCTION', 'UNDER_RECOVERY'],
  RBW: ['UNDER_CONSTRUCTION', 'UNDER_RECOVERY', 'COMMITTED'],
  RWR: ['UNDER_CONSTRUCTION', 'UNDER_RECOVERY', 'COMMITTED'],
};

/**
 * Returns the reason why a replica is corrupt, or undefined. While a block is being written, a replica may
 * have any length and generation stamp, unless it was finalized before a pipeline recovery. Otherwise its
 * stamp must match the block's, and so must its length if it is finalized.
 */
function whyCorrupt(stored: BlockInfo, replica: Block, state: ReplicaState): string | undefined {
  const writtenIn = WRITTEN_IN[state];
  if (!writtenIn) return `Unexpected replica state ${state} for block: ${blockName(stored)}`;

  const differs = (what: string, field: 'stamp' | 'bytes', whose = '') =>
    replica[field] === stored[field]
      ? undefined
      : `${what} ${replica[field]} does not match ${whose}${what} in block map ${stored[field]}`;

  const after = (start: string, text: string | undefined) => text && `${start} ${text}`;
  const known = `block is ${stored.state} and reported`;
  const stamps = differs('genstamp', 'stamp');

  if (writtenIn.includes(stored.state)) {
    const isLeftBehind =
      state === 'FINALIZED' && stored.state !== 'UNDER_RECOVERY' && replica.stamp < stored.stamp;
    return isLeftBehind ? `${known} state ${state}, But reported ${stamps}` : undefined;
  }
  if (state === 'FINALIZED') return after(known, stamps ?? differs('length', 'bytes'));

  const late = after(
    `reported ${state} replica with`,
    differs('genstamp', 'stamp', "Stored block's "),
  );
  return late ?? (state === 'RWR' ? 'reported replica has invalid state RWR' : undefined);
}

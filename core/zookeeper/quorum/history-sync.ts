/** The first step of a learner's synchronization: handles the leader's DIFF, TRUNC or SNAP. */

import { Exit } from '../exit-codes.ts';
import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { mutant } from '../mutants.ts';
import {
  PacketType,
  type QuorumPacket,
  type QuorumPacketReader,
} from '../protocol/quorum-packet.ts';
import type { Snapshot } from '../storage/snapshot.ts';
import { traceOf } from '../trace.ts';
import { BEHAVIOURS } from '../version.ts';
import type { BlockingDiskStep, PeerContext } from './role.ts';
import { receiveSnapshot } from './snapshot-receiver.ts';

export interface HistorySyncCallbacks {
  readonly blocking: BlockingDiskStep;
  /** Writes a snapshot of the tree. Incoming packets are buffered until the write completes. */
  blockingSnapshot(next: () => void): void;
  stop(why: string): void;
  fatal(exit: number, message: string): never;
}

export class HistorySync {
  /** Undefined until the learner is ready for proposals and commits. */
  method: 'DIFF' | 'TRUNC' | 'SNAP' | undefined;

  constructor(
    private readonly parts: PeerContext,
    private readonly reader: QuorumPacketReader,
    private readonly steps: HistorySyncCallbacks,
  ) {}

  /** Handles the packet DIFF, TRUNC or SNAP. */
  start({ type, zxid }: QuorumPacket): void {
    switch (type) {
      case PacketType.diff:
        return this.begin('DIFF', zxid);
      case PacketType.trunc:
        return this.truncate(zxid);
      case PacketType.snap:
        return receiveSnapshot(this.reader, (snapshot) => this.install(snapshot, zxid));
      default:
        return this.steps.stop(`Got unexpected packet from leader: ${type}, exiting ...`);
    }
  }

  /** Called once the tree matches a prefix of the leader's history. The leader sends the missing transactions next. */
  private begin(method: 'DIFF' | 'TRUNC' | 'SNAP', zxid: bigint): void {
    this.method = method;
    this.parts.writeConfigNode();
    this.parts.logger.info('Learner', `Getting a ${method} from the leader 0x${zxid.toString(16)}`);
    const { sys } = this.parts;
    traceOf(sys).observe('zookeeper/synced', { method, zxid });
    noteBug(sys, KNOWN_BUGS.holeAfterSync);
    if (method !== 'SNAP' && sys.release.behaviours.includes(BEHAVIOURS.snapshotAtEverySync))
      this.steps.blockingSnapshot(() => {});
  }

  private truncate(zxid: bigint): void {
    const { db, sys } = this.parts;
    if (mutant(sys, 'skip-truncate')) return this.begin('TRUNC', zxid);

    let ok = false;
    this.steps.blocking(
      (done) =>
        db.truncate(mutant(sys, 'truncate-too-little') ? zxid + 1n : zxid, (isDone) => {
          ok = isDone;
          done();
        }),
      () => {
        if (!ok) {
          const text = `Not able to truncate the log 0x${zxid.toString(16)}`;
          this.steps.fatal(Exit.truncationFailed, text);
        }
        db.tree.lastProcessedZxid = zxid;
        this.begin('TRUNC', zxid);
        traceOf(sys).observe('zookeeper/truncated', { zxid, tree: db.tree.digest });
      },
    );
  }

  /** Installs a snapshot. Truncates the log first, so that no later entry is replayed on top of it. */
  private install(snapshot: Snapshot, zxid: bigint): void {
    const { db, sys } = this.parts;
    this.steps.blocking(
      (done) => db.log.truncate(zxid, done),
      () => {
        db.install(snapshot, zxid);
        this.begin('SNAP', zxid);
        traceOf(sys).observe('zookeeper/snapshot-installed', { zxid, tree: db.tree.digest });
        this.steps.blockingSnapshot(() => db.log.removeAll());
      },
    );
  }
}

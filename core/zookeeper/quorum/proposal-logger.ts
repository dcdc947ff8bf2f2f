/**
 * Writes the proposals that a learner receives to its transaction log, and acknowledges them. The acks are
 * held back until NEWLEADER has been acknowledged.
 */

import { assert } from '../../simulator/kernel/assert.ts';
import { addLatency, readPreparedTimeMs } from '../metrics/latency.ts';
import { mutant } from '../mutants.ts';
import { LogWriter } from '../server/log-writer.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import type { LearnerServer } from './learner-server.ts';
import type { PeerContext } from './role.ts';

export class ProposalLogger {
  /** Proposals and commits received before UPTODATE. */
  private readonly pending: TxnLogEntry[] = [];
  private readonly commits: bigint[] = [];
  /** The pending proposals that were not passed to the log yet. */
  private readonly unwritten: TxnLogEntry[] = [];
  private heldAcks: bigint[] | undefined = [];
  private log: LogWriter | undefined;
  private unlogged = 0;
  private onFlushed: (() => void) | undefined;
  private server: LearnerServer | undefined;

  /** `isLogging` is false for an observer with `syncEnabled=false`. */
  constructor(
    private readonly parts: PeerContext,
    private readonly isLogging: boolean,
    /** Undefined for an observer, which does not acknowledge proposals. */
    private readonly acknowledge?: (zxid: bigint) => void,
  ) {}

  /** Opens the transaction log. @returns its writer, which the caller must stop when the role ends */
  open(onWriteError: () => void): LogWriter {
    const { sys, db, config, logger } = this.parts;
    const logged = (entry: TxnLogEntry) => this.logged(entry);
    this.log = new LogWriter(sys, db, config, logger, logged, onWriteError);
    return this.log;
  }

  proposed(entry: TxnLogEntry): void {
    this.pending.push(entry);
    this.unwritten.push(entry);
  }

  /** The proposal with this zxid, received before UPTODATE. */
  proposal(zxid: bigint): TxnLogEntry | undefined {
    return this.pending.find((entry) => entry.zxid === zxid);
  }

  committed(zxid: bigint): void {
    this.commits.push(zxid);
  }

  /** Logs all pending entries. `done` runs when they are durable. */
  flush(done: () => void): void {
    this.onFlushed = done;
    this.writePending();
    if (this.unlogged > 0) return;
    this.onFlushed = undefined;
    this.parts.sys.soon(done);
  }

  /** Sends the acks that were held back. Called once NEWLEADER has been acknowledged. */
  releaseAcks(): void {
    const held = this.heldAcks ?? [];
    this.heldAcks = undefined;
    for (const zxid of held) this.acknowledge?.(zxid);
  }

  /** On UPTODATE: passes the buffered proposals and commits to the server. */
  replayInto(server: LearnerServer): void {
    this.server = server;
    this.writePending();
    for (const entry of this.pending.splice(0)) server.proposed(entry);
    for (const zxid of this.commits.splice(0)) server.committed(zxid);
  }

  write(entry: TxnLogEntry): void {
    if (!this.isLogging) return;
    this.unlogged++;
    this.log?.append(entry);
  }

  /** Calls the callback of a pending {@link flush} at once. Also used when the role ends. */
  finishFlush(): void {
    const done = this.onFlushed;
    this.onFlushed = undefined;
    done?.();
  }

  private writePending(): void {
    const skip = mutant(this.parts.sys, 'skip-sync-log');
    for (const entry of this.unwritten.splice(0)) if (!skip) this.write(entry);
  }

  private logged(entry: TxnLogEntry): void {
    assert(this.unlogged > 0, 'only appended proposals are acknowledged');
    this.unlogged--;
    const { metrics, sys } = this.parts;
    if (this.acknowledge !== undefined) {
      addLatency(metrics.proposal_ack_creation_latency, sys, readPreparedTimeMs(entry.bytes));
    }
    if (this.heldAcks !== undefined) this.heldAcks.push(entry.zxid);
    else this.acknowledge?.(entry.zxid);
    this.server?.logged(entry.zxid);
    if (this.unlogged === 0) this.finishFlush();
  }
}

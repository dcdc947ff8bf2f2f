/**
 * Writes the transaction log with group commit, and reports when transactions are durable. Transactions that
 * arrive during an fsync share the next fsync. If an fsync fails, the process exits.
 */

import { publishCondition } from '../../simulator/host/conditions.ts';
import { type System, SystemError } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { Exit } from '../exit-codes.ts';
import { KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { mutant } from '../mutants.ts';
import type { Database } from '../storage/database.ts';
import type { TxnLogEntry } from '../storage/txn-log.ts';
import { traceOf } from '../trace.ts';
import { BEHAVIOURS } from '../version.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { stalledLog } from './conditions.ts';
import { javaError, type Logger } from './logger.ts';

/** `zookeeper.maxBatchSize`: maximum number of transactions per fsync. */
const MAX_BATCH = 1_000;

/** Bytes for checksum, length and end mark of a record. */
const RECORD_OVERHEAD = 13;

/** The transactions of one fsync. Times are in ms of the monotonic clock. */
interface Batch {
  readonly entries: readonly TxnLogEntry[];
  readonly queuedMs: readonly number[];
  readonly flushedMs: number;
}

export class LogWriter {
  private queue: TxnLogEntry[] = [];
  /** When each entry of the queue was added, in ms of the monotonic clock. */
  private queuedMs: number[] = [];
  private busy = false;
  /** When the batch that keeps it busy was written. */
  private busySinceMs = 0;
  private stopped = false;
  private onIdle: (() => void) | undefined;
  private sinceSnapshot = 0;
  private bytesSinceSnapshot = 0;
  private isSnapshotting = false;
  /** True after a disk write error. Nothing more is logged. */
  private hasFailed = false;
  private snapshotAt: number;
  private snapshotAtBytes: number;

  constructor(
    private readonly sys: System,
    private readonly db: Database,
    private readonly config: QuorumConfig,
    private readonly logger: Logger,
    /** Called for each transaction, in order, once it is durable. */
    private readonly logged: (entry: TxnLogEntry) => void,
    /** Called after a write error on an ensemble member. If undefined, a write error exits the process. */
    private readonly onWriteError?: () => void,
  ) {
    this.snapshotAt = this.nextSnapshotAt();
    this.snapshotAtBytes = this.nextSnapshotBytes();
    db.metrics.sync_processor_queue_size.add(0);
    publishCondition(
      sys,
      'log-stalled',
      () => this.busy && stalledLog(sys.clock.monotonic() - this.busySinceMs),
    );
  }

  /** Whether all transactions are durable. */
  get isIdle(): boolean {
    return this.hasFailed || (!this.busy && this.queue.length === 0);
  }

  append(entry: TxnLogEntry): void {
    if (this.hasFailed) return;
    this.queue.push(entry);
    this.queuedMs.push(this.sys.clock.monotonic());
    this.db.metrics.sync_processor_request_queued.add();
    if (!this.busy) this.flush();
  }

  /** Counts a read, which passes through the queue of a standalone server but is not logged. */
  recordRead(): void {
    const { metrics } = this.db;
    metrics.sync_processor_request_queued.add();
    metrics.sync_processor_queue_time_ms.add(0);
    metrics.sync_processor_queue_size.add(0);
  }

  /** Writes the queued transactions, then stops. If the disk hangs, `done` is never called. */
  stop(done: () => void): void {
    this.stopped = true;
    if (this.isIdle) done();
    else this.onIdle = done;
  }

  private flush(): void {
    assert(!this.busy, 'a batch is written only after the previous one is durable');
    const batch = this.takeBatch();
    const { entries } = batch;
    try {
      this.rollIfDue();
      this.db.log.append(entries);
    } catch (error) {
      if (error instanceof SystemError) return this.writeFailed(error);
      throw error;
    }

    this.sinceSnapshot += entries.length;
    for (const { bytes } of entries) this.bytesSinceSnapshot += bytes.length + RECORD_OVERHEAD;
    this.busy = true;
    this.busySinceMs = batch.flushedMs;

    if (!this.config.forceSync || mutant(this.sys, 'skip-fsync-before-ack')) {
      this.sys.soon(() => this.synced(batch));
      return;
    }

    this.db.log.sync((error) => {
      if (error !== undefined) {
        this.exitInEarlyRelease(error);
        if (this.onWriteError) noteBug(this.sys, KNOWN_BUGS.failedFsync);
        this.fail(error);
      }
      this.measureFsync(Math.floor(this.sys.clock.monotonic() - batch.flushedMs));
      this.synced(batch);
    });
  }

  private measureFsync(tookMs: number): void {
    this.db.metrics.fsynctime.add(tookMs);
    if (tookMs <= this.config.slowFsyncMs) return;
    const what = `fsync-ing the write ahead log in ${this.thread} took ${tookMs}ms which will adversely effect operation latency.`;
    this.logger.warn(
      'FileTxnLog',
      `${what}File size is ${this.db.log.size} bytes. See the ZooKeeper troubleshooting guide`,
    );
  }

  private takeBatch(): Batch {
    const entries = this.queue.splice(0, MAX_BATCH);
    const queuedMs = this.queuedMs.splice(0, MAX_BATCH);
    // Record one sample per request, because ZooKeeper dequeues requests one at a time.
    const { metrics } = this.db;
    const flushedMs = this.sys.clock.monotonic();

    let left = queuedMs.length + this.queue.length;
    for (const sinceMs of queuedMs) {
      metrics.sync_processor_queue_time_ms.add(flushedMs - sinceMs);
      metrics.sync_processor_queue_size.add(--left);
      metrics.sync_process_time.add(0);
    }

    metrics.sync_processor_batch_size.add(queuedMs.length);
    return { entries, queuedMs, flushedMs };
  }

  private synced({ entries, queuedMs, flushedMs }: Batch): void {
    const { metrics } = this.db;
    const nowMs = this.sys.clock.monotonic();
    metrics.sync_processor_queue_flush_time_ms.add(nowMs - flushedMs);

    for (const sinceMs of queuedMs) {
      metrics.sync_processor_queue_and_flush_time_ms.add(nowMs - sinceMs);
    }

    const { txnLogSizeLimitBytes } = this.config;
    if (txnLogSizeLimitBytes > 0 && this.db.log.size > txnLogSizeLimitBytes) {
      this.db.log.roll();
    }
    if (!this.stopped) {
      traceOf(this.sys).observe('zookeeper/logged', { zxid: entries.at(-1)?.zxid ?? 0n });
      for (const entry of entries) this.logged(entry);
    }

    this.busy = false;
    if (this.queue.length > 0) return this.flush();

    this.onIdle?.();
  }

  /** Rolls the log and takes a snapshot at a random threshold, so that servers snapshot at different times. */
  private rollIfDue(): void {
    const isLimited = this.config.snapSizeLimitBytes > 0;
    const bySize = isLimited && this.bytesSinceSnapshot > this.snapshotAtBytes;
    if (this.sinceSnapshot <= this.snapshotAt && !bySize) return;

    this.sinceSnapshot = 0;
    this.bytesSinceSnapshot = 0;
    this.snapshotAt = this.nextSnapshotAt();
    this.snapshotAtBytes = this.nextSnapshotBytes();
    this.db.log.roll();
    // Count the extra fsync that the real server does for the previous log file.
    this.db.metrics.fsynctime.add(0);

    if (this.isSnapshotting) {
      return this.logger.warn('SyncRequestProcessor', 'Too busy to snap, skipping');
    }

    this.isSnapshotting = true;
    this.snapshot();
  }

  private snapshot(): void {
    this.logger.info(
      'FileTxnSnapLog',
      `Snapshotting: 0x${this.db.lastZxid.toString(16)} to ${this.db.nextSnapshotPath}`,
    );
    try {
      this.db.takeSnapshot((error) => {
        if (error !== undefined) this.failSnapshot(error);
        this.isSnapshotting = false;
      });
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      this.failSnapshot(error);
    }
  }

  private failSnapshot(error: SystemError): never {
    this.logger.error('ZooKeeperServer', 'Severe unrecoverable error, exiting', javaError(error));
    return this.sys.exit(Exit.snapshotFailed);
  }

  private get thread(): string {
    return `SyncThread:${this.config.myid ?? 0}`;
  }

  private nextSnapshotAt(): number {
    const half = Math.floor(this.config.snapCount / 2);
    return half + this.sys.random('snapCount').int(0, Math.max(half - 1, 0));
  }

  private nextSnapshotBytes(): number {
    const half = Math.max(Math.floor(this.config.snapSizeLimitBytes / 2), 1);
    return half + this.sys.random('snapSize').int(0, half - 1);
  }

  /**
   * Handles a write error. An ensemble member ends its role after the current event, and reloads
   * its state from disk.
   */
  private writeFailed(error: SystemError): void {
    this.exitInEarlyRelease(error);

    const { onWriteError } = this;
    if (onWriteError === undefined) this.fail(error);
    this.logCause(error);
    noteBug(this.sys, KNOWN_BUGS.tornRecord);
    this.hasFailed = true;
    this.queue = [];
    this.queuedMs = [];

    // Start a new log file, because the current one may end in a torn record.
    this.db.log.roll();
    this.sys.soon(() => {
      onWriteError();
      this.onIdle?.();
    });
  }

  private exitInEarlyRelease(error: SystemError): void {
    if (!this.sys.release.behaviours.includes(BEHAVIOURS.exitsOnLogError)) return;
    const text = 'Severe unrecoverable error, exiting';
    this.logger.error('SyncRequestProcessor', text, javaError(error));
    this.sys.exit(Exit.logFailed);
  }

  private logCause(error: SystemError): void {
    const { thread } = this;
    const text = `Severe unrecoverable error, from thread : ${thread}`;
    this.logger.error('ZooKeeperCriticalThread', text, javaError(error));
    this.db.metrics.unrecoverable_error_count.add();
    this.logger.info('ZooKeeperServerListenerImpl', `Thread ${thread} exits, error code 1`);
  }

  private fail(error: SystemError): never {
    this.logCause(error);
    return this.sys.exit(Exit.unexpectedError);
  }
}

/**
 * Metrics of a {@link CommitQueue} (`CommitProcessor`). Every request and every commit counts as
 * one wake-up of ZooKeeper's `CommitProcessor` thread.
 */

import type { System } from '../../simulator/host/system.ts';
import type { ServerMetrics } from '../metrics/server-metrics.ts';
import type { Request } from './request.ts';

export class CommitMetrics {
  /** Requests that are queued or in progress. */
  private reads = 0;
  private writes = 0;

  constructor(
    private readonly sys: System,
    private readonly metrics: ServerMetrics,
  ) {}

  queued(isWrite: boolean): void {
    if (isWrite) this.writes++;
    else this.reads++;
    this.sampleQueues(0);
  }

  /** Records that a request was queued. `inSession` is the number of queued requests of its session. */
  waits(request: Request, inSession: number): void {
    request.queuedMs = this.sys.clock.monotonic();
    this.metrics.requests_in_session_queue.add(inSession);
    this.sampleProcessing(0);
  }

  /** Records a read that was served without queueing, with a latency of 0. */
  readServed(): void {
    this.issued(0);
    this.sampleProcessing(1);
  }

  committed(): void {
    this.metrics.request_commit_queued.add();
    this.sampleQueues(1);
    this.metrics.read_commit_proc_issued.add(0);
    this.metrics.time_waiting_empty_pool_in_commit_processor_read_ms.add(0);
  }

  /** A local request was committed. `inSession` is the number of queued requests of its session. */
  localCommit(request: Request, sessions: number, inSession: number): void {
    const { metrics } = this;
    this.writes--;
    metrics.pending_session_queue_size.add(sessions);
    metrics.requests_in_session_queue.add(inSession);
    metrics.write_commitproc_time_ms.add(this.sys.clock.monotonic() - request.queuedMs);
    metrics.local_write_committed_time_ms.add(0);
    this.written();
  }

  remoteCommit(): void {
    this.metrics.server_write_committed_time_ms.add(0);
    this.written();
  }

  /** Records the queue time of a read that is now served. */
  readIssued(read: Request): void {
    this.issued(this.sys.clock.monotonic() - read.queuedMs);
  }

  /** Records a finished commit. `reads` counts the reads that it unblocked, and is undefined for a remote commit. */
  done(reads: number | undefined): void {
    const { metrics } = this;
    if (reads !== undefined) metrics.reads_after_write_in_session_queue.add(reads);
    metrics.session_queues_drained.add(reads === undefined ? 0 : 1);
    metrics.reads_issued_from_session_queue.add(reads ?? 0);
    metrics.commit_process_time.add(0);
  }

  clear(): void {
    this.reads = 0;
    this.writes = 0;
  }

  private issued(waitedMs: number): void {
    this.reads--;
    this.metrics.read_commitproc_time_ms.add(waitedMs);
    this.metrics.read_final_proc_time_ms.add(0);
  }

  private written(): void {
    this.metrics.write_final_proc_time_ms.add(0);
    this.metrics.write_batch_time_in_commit_processor.add(0);
    this.metrics.write_commit_proc_issued.add(1);
  }

  private sampleQueues(commits: number): void {
    this.metrics.read_commit_proc_req_queued.add(this.reads);
    this.metrics.write_commit_proc_req_queued.add(this.writes);
    this.metrics.commit_commit_proc_req_queued.add(commits);
  }

  private sampleProcessing(reads: number): void {
    this.metrics.read_commit_proc_issued.add(reads);
    this.metrics.commit_process_time.add(0);
  }
}

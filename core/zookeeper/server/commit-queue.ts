/**
 * Guarantees the order of requests (`CommitProcessor`): transactions are applied in commit order,
 * replies are in request order, and a read waits only for earlier writes of its own session.
 */

import { Op } from '../protocol/opcodes.ts';
import type { CommitMetrics } from './commit-metrics.ts';
import { isWrite } from './prep.ts';
import type { Request } from './request.ts';

export class CommitQueue {
  /** Each blocked session's queue: an uncommitted write, followed by all of the session's later requests. */
  private readonly waiting = new Map<bigint, Request[]>();

  constructor(
    private readonly finish: (request: Request) => void,
    /** True on learners: a sync waits for the leader's reply, like a write. */
    private readonly syncWaits: boolean,
    /** Undefined for a standalone server, which has no `CommitProcessor`. */
    private readonly metrics: CommitMetrics | undefined,
  ) {}

  /** Adds a request of a client of this server. */
  enqueue(request: Request): void {
    const { session } = request;
    const waits = this.waits(request);
    const queue = this.waiting.get(session);
    this.metrics?.queued(waits);
    if (queue === undefined && !waits) {
      this.metrics?.readServed();
      return this.finish(request);
    }
    if (queue === undefined) this.waiting.set(session, [request]);
    else queue.push(request);
    this.metrics?.waits(request, queue?.length ?? 1);
  }

  /** Applies the next committed request, whichever server it came from. */
  commit(committed: Request): void {
    this.metrics?.committed();
    const queue = this.waiting.get(committed.session);
    const head = queue?.[0];
    if (queue === undefined || head === undefined || head.cxid !== committed.cxid) {
      this.metrics?.remoteCommit();
      this.finish(committed);
      this.metrics?.done(undefined);
      return;
    }

    this.metrics?.localCommit(head, this.waiting.size, queue.length);
    if (head !== committed) head.adopt(committed);
    this.finish(head);
    queue.shift();

    const reads = this.drain(committed.session, queue);
    this.metrics?.done(reads);
  }

  /** Drops all requests without a reply. Called when the server's role ends. */
  clear(): void {
    this.waiting.clear();
    this.metrics?.clear();
  }

  /** Serves the session's queued reads up to its next uncommitted write. @returns the number of reads served */
  private drain(session: bigint, queue: Request[]): number {
    let reads = 0;
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      if (this.waits(next)) return reads;
      queue.shift();
      reads++;
      this.metrics?.readIssued(next);
      this.finish(next);
    }
    this.waiting.delete(session);
    return reads;
  }

  private waits(request: Request): boolean {
    if (request.isLocal) return false;
    return isWrite(request.type) || (this.syncWaits && request.type === Op.sync);
  }
}

/** The server to which a learner is connected: the leader, or a follower that serves observers. */

import type { Request } from '../server/request.ts';
import type { QuorumTimeLimit } from './role.ts';

/** A server's history, as compared when a new epoch begins (`StateSummary`). */
export interface StateSummary {
  readonly currentEpoch: number;
  readonly lastZxid: bigint;
}

export function isMoreRecent(a: StateSummary, b: StateSummary): boolean {
  if (a.currentEpoch !== b.currentEpoch) return a.currentEpoch > b.currentEpoch;
  return a.lastZxid > b.lastZxid;
}

/** Whether an ACKEPOCH counts towards the quorum: its sender has data and has not accepted this epoch before. */
export function countsTowardEpochQuorum({ currentEpoch, lastZxid }: StateSummary): boolean {
  return currentEpoch !== -1 && lastZxid !== -1n;
}

/** `Handler` is always `LearnerHandler`; the type parameter avoids an import cycle. */
export interface LearnerMaster<Handler> {
  /** True if this server is a follower acting as observer master, which rejects connections from followers. */
  readonly isForObserversOnly: boolean;
  readonly syncReadLimit: QuorumTimeLimit;
  /** A learner that responds now counts as alive until this tick. */
  readonly nextAckDeadline: number;
  handlerClosed(handler: Handler): void;
  /** Handles FOLLOWERINFO and OBSERVERINFO. */
  joined(handler: Handler, acceptedEpoch: number): void;
  epochAcked(handler: Handler, summary: StateSummary): void;
  newLeaderAcked(handler: Handler, zxid: bigint): void;
  acked(handler: Handler, zxid: bigint): void;
  touch(session: bigint, timeoutMs: number): void;
  /** Checks whether a session is still alive. Replies through `LearnerHandler.revalidated`. */
  revalidate(session: bigint, timeoutMs: number, handler: Handler): void;
  /** Handles a sync that a learner forwarded. Replies through `LearnerHandler.synced`. */
  sync(request: Request, handler: Handler): void;
  requested(request: Request): void;
}

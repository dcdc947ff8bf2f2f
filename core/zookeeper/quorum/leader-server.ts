/** The server of a leader (`LeaderZooKeeperServer`): prepares all writes of the ensemble. */

import { isWrite } from '../server/prep.ts';
import type { QuorumCheck } from '../server/prep-reconfig.ts';
import { PrimaryServer } from '../server/primary-server.ts';
import type { Request } from '../server/request.ts';
import type { LearnerReports } from '../server/server.ts';
import { sessionUpgradeFor } from '../server/session-upgrade.ts';
import type { LearnerHandler } from './learner-handler.ts';
import type { PeerContext } from './role.ts';

export interface Proposer extends LearnerReports {
  propose(request: Request): void;
  syncFor(handler: LearnerHandler): void;
}

export class LeaderServer extends PrimaryServer {
  constructor(
    parts: PeerContext,
    private readonly leader: Proposer,
    zxid: bigint,
    isQuorumSynced: QuorumCheck,
  ) {
    super(parts, 'leader', parts.sid, zxid, isQuorumSynced);
  }

  /** Upgrades a local session first, if the request needs a global one. */
  protected override accept(request: Request): void {
    const upgrade = sessionUpgradeFor(request, this.sessions, this.config);
    if (upgrade !== undefined) super.accept(upgrade);
    super.accept(request);
  }

  /** Revalidates a session for a learner. Only global sessions can move between servers. */
  revalidateGlobal(session: bigint, timeoutMs: number): boolean {
    return this.sessions.scopeOf(session) === 'global' && this.sessions.touch(session, timeoutMs);
  }

  /** Accepts a write forwarded by a learner. The request's owner is that learner's handler. */
  acceptFromLearner(request: Request): void {
    if (isWrite(request.type)) this.accept(request);
  }

  /** Handles a sync that a learner forwarded, ordering it after all earlier writes. */
  syncFor(handler: LearnerHandler): void {
    this.prep.recordRequest();
    this.leader.syncFor(handler);
  }

  commit(request: Request): void {
    this.queue.commit(request);
  }

  override get learners(): LearnerReports {
    return this.leader;
  }

  protected prepared(request: Request): void {
    this.queue.enqueue(request);
    if (request.entry !== undefined) this.leader.propose(request);
  }
}

/** Pings the learners twice per tick, and steps down if a quorum no longer responds. */

import { msg } from '../../base/errors/message.ts';
import type { Timer } from '../../simulator/host/system.ts';
import { hasAllQuorums } from './ack-set.ts';
import type { LearnerHandler } from './learner-handler.ts';
import type { PeerContext, QuorumTimeLimit } from './role.ts';

export interface LeaderTicksOptions {
  readonly handlers: ReadonlySet<LearnerHandler>;
  /** How long the leader waits for a quorum to respond before it steps down. */
  readonly syncLimit: QuorumTimeLimit;
  readonly lastProposed: () => bigint;
  readonly stop: (why: string) => void;
}

export class LeaderTicks {
  private halfTicks = 0;
  private timer: Timer | undefined;
  private stepDownTimer: Timer | undefined;
  private halfTickMs = 0;

  private isStopped = false;

  constructor(
    private readonly peer: PeerContext,
    private readonly parts: LeaderTicksOptions,
  ) {}

  /** The number of whole ticks so far. */
  get count(): number {
    return this.halfTicks >> 1;
  }

  stop(): void {
    this.isStopped = true;
    this.timer?.cancel();
    this.stepDownTimer?.cancel();
  }

  /** Re-arms the tick timer, so that the trace shows the disconnect as the cause of the next tick. */
  learnerDisconnected(): void {
    if (this.timer && !this.isStopped) this.arm();
  }

  isAlive(handler: LearnerHandler): boolean {
    return this.count <= handler.aliveUntilTick;
  }

  /** Schedules the next half tick, which schedules the one after it. */
  start(): void {
    const { sys, config } = this.peer;
    this.halfTickMs = sys.clock.monotonic() + config.tickTimeMs / 2;

    this.arm();
  }

  private arm(): void {
    const { sys } = this.peer;

    this.timer?.cancel();
    this.timer = sys.timer(this.halfTickMs - sys.clock.monotonic(), () => {
      if (++this.halfTicks % 2 === 0) this.tick();
      else this.ping();
      if (!this.isStopped) this.start();
    });
  }

  private tick(): void {
    const alive = new Set([this.peer.sid]);
    for (const handler of this.parts.handlers) {
      if (this.isAlive(handler)) alive.add(handler.sid);
    }
    if (this.haveAllQuorums(alive)) return this.ping();
    const sids = [...alive].sort((a, b) => a - b).join(',');
    this.stepDown(`Not sufficient followers synced, only synced with sids: [ [${sids}] ]`);
  }

  private ping(): void {
    for (const handler of [...this.parts.handlers]) handler.ping(this.parts.lastProposed());
  }

  /** Steps down via a timer, so that the timer's label puts the reason in the trace: lost connections or syncLimit. */
  private stepDown(why: string): void {
    const { sys, sid, config } = this.peer;
    const connected = new Set([sid, ...[...this.parts.handlers].map((handler) => handler.sid)]);
    const { ms, origin } = this.parts.syncLimit;
    const tick = {
      label: 'no quorum of followers connected',
      description: msg`[awaits-followers] a quorum of followers`,
      key: 'tickTime',
    };
    const timerOrigin = this.haveAllQuorums(connected)
      ? { ...origin, limitMs: ms, awaits: this.peer.membership.otherVoters }
      : { ...tick, limitMs: config.tickTimeMs };
    this.stepDownTimer = sys.timer(0, () => this.parts.stop(why), timerOrigin);
  }

  private haveAllQuorums(sids: ReadonlySet<number>): boolean {
    return hasAllQuorums({ among: this.peer.membership.verifiers, acks: sids });
  }
}

/** Counts what restart policies do, and waits at the end of a run until each member has stopped crashing. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { RunOptions } from '../../../core/runner/options.ts';
import { programNamed } from '../../../core/scenario/real-members.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import type { RealFaults } from '../faults/real-faults.ts';
import type { RestartsOutcome } from '../rules/member-restarted.ts';

/** After this time, Docker takes a container for stable, and resets its back-off. */
export const DOCKER_STABLE_US = 10_000_000;
const LONGEST_BACK_OFF_US = 60_000_000;
const POLL_US = 500_000;

interface Restarts {
  readonly role: string;
  readonly host: string;
  count: number;
  status: number;
  /** Undefined from an exit that its policy covers until its next start. */
  upSinceUs: number | undefined;
  /** When it has crashed although it had been stable. */
  readonly relapsesUs: number[];
}

/**
 * A policy hides crashes, so a member that has been started again must stay up for a while before the run can pass:
 * as long as a strict run watches any restarted member, or else as long as Docker asks.
 */
export class RestartWatch implements RunObserver {
  private readonly members = new Map<string, Restarts>();
  private isInSetup = true;
  private hasJudged = false;

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly faults: RealFaults,
    private readonly onNotice: RunOptions['onNotice'],
  ) {
    const { timeline, view, supervisor } = timelineRun;
    timeline.on('node/quit', ({ lane, data, time }) => {
      const [host, role, status] = [view.hostOf(lane), String(data.role), Number(data.status)];
      if (!supervisor.memberRestarts.covers(host, role, status)) return;

      const restarts = this.restartsOf(host, role);
      const wasStable = time - (restarts.upSinceUs ?? time) >= DOCKER_STABLE_US;
      if (wasStable && status !== 0) restarts.relapsesUs.push(time);
      Object.assign(restarts, { status, upSinceUs: undefined });
      if (this.hasJudged) this.observe([restarts], 'cut-short');
    });
    timeline.on('process/started', ({ lane, data: { program }, time }) => {
      const host = view.hostOf(lane);
      const isWatched =
        this.members.has(`${host} ${program}`) || (!this.isInSetup && this.watchesEachStart);
      if (isWatched && supervisor.memberRestarts.hasPolicy(host, program))
        this.restartsOf(host, program).upSinceUs = time;
    });
    timeline.on('process/restarted', ({ lane, data: { program, status } }) => {
      const restarts = this.restartsOf(view.hostOf(lane), program);
      restarts.count++;
      restarts.status = status;
    });
  }

  afterSetup(): void {
    this.isInSetup = false;
  }

  /** While a fault lasts, a member may be right to keep exiting, so the run does not wait out its back-off. */
  async beforeRunEnd(): Promise<void> {
    const { timeline } = this.timelineRun;
    const isHealed = this.faults.periods.every(({ endUs }) => endUs !== undefined);
    const stableUs = this.isStrict ? SHORT_WATCH_US : DOCKER_STABLE_US;
    const deadlineUs = timeline.now + stableUs + (isHealed ? LONGEST_BACK_OFF_US : 0);

    const isUnsettled = ({ upSinceUs = Infinity }: Restarts) => timeline.now < upSinceUs + stableUs;
    const isWorthWaiting = () => !this.timelineRun.failure && timeline.now <= deadlineUs;
    if (this.members.values().some(isUnsettled) && isWorthWaiting()) {
      const check = this.timelineRun.runWatch?.unfinishedCheck?.title;
      this.onNotice?.({ kind: 'watches', check, memberWatchMs: stableUs / 1_000 });
    }
    while (this.members.values().some(isUnsettled) && isWorthWaiting())
      await timeline.sleepUntil(timeline.now + POLL_US);

    // One late crash may still be the last fault's doing. A worker may exit with 0 by design.
    const calmSinceUs = Math.max(0, ...this.faults.periods.map(({ endUs = Infinity }) => endUs));
    const outcomeOf = (restarts: Restarts): RestartsOutcome => {
      const hasRelapsed = restarts.relapsesUs.filter((timeUs) => timeUs > calmSinceUs).length > 1;
      if (this.timelineRun.failure || !(hasRelapsed || isUnsettled(restarts))) return 'settled';
      return isHealed && restarts.status !== 0 ? 'looping' : 'cut-short';
    };

    this.hasJudged = true;
    const restarted = [...this.members.values()].filter(({ count }) => count > 0);
    for (const group of groupBy(restarted, (restarts) => `${restarts.role} ${outcomeOf(restarts)}`))
      this.observe(group, outcomeOf(group[0]!));
  }

  private get watchesEachStart(): boolean {
    return this.isStrict || !this.timelineRun.mode.endsWithTimeline;
  }

  private get isStrict(): boolean {
    return this.timelineRun.scenario.watchProfile?.hasShortWatch ?? false;
  }

  /** @param group members of one program, which share a note */
  private observe(group: readonly Restarts[], outcome: RestartsOutcome): void {
    const { scenario, observe } = this.timelineRun;
    const { role, status } = group.at(-1)!;
    const host = group.map((restarts) => restarts.host).join(', ');
    const count = group.reduce((sum, restarts) => sum + restarts.count, 0);

    const { at } = programNamed(scenario.cluster, role).command!;
    const subject = { title: `restart of ${host}`, at };
    observe({ kind: 'member-restarts', role, host, count, status, outcome }, subject);
  }

  private restartsOf(host: string, role: string): Restarts {
    const none = {
      role,
      host,
      count: 0,
      status: 0,
      relapsesUs: [],
      upSinceUs: this.timelineRun.timeline.now,
    };
    return this.members.getOrInsert(`${host} ${role}`, none);
  }
}

/**
 * Lets a run learn of every crash before it takes a step from outside, and before a served run is judged.
 *
 * A test can go on within a millisecond of the request that has crashed a member, whereas the keeper reports an exit only
 * after it has collected the last output. Without this wait, a check would pass, and a kill would take the blame.
 */

import type { Step } from '../../../core/scenario/model.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { StepScope } from '../../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { runsAsRole } from '../members/member.ts';
import type { RunResources } from '../members/resources.ts';

/** For a member that the last request has doomed, and that closes its sockets before it exits. */
const LAST_WATCH_US = 200_000;

export class PendingExits implements RunObserver {
  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly resources: RunResources,
  ) {}

  prepareStep(_step: Step, { byHand }: StepScope): Promise<void> | undefined {
    return byHand ? this.collect() : undefined;
  }

  beforeRunEnd(): Promise<void> | undefined {
    const { timeline, mode } = this.timelineRun;
    if (mode.endsWithTimeline) return undefined;
    return timeline.sleepUntil(timeline.now + LAST_WATCH_US).then(() => this.collect());
  }

  private async collect(): Promise<void> {
    const { timeline, scenario } = this.timelineRun;
    const { pace } = this.resources;
    let areReported = false;

    pace.holdFor(async () => {
      await Promise.all(scenario.cluster.hosts.map(({ name }) => this.askKeeperOf(name)));
      pace.afterInputs(() => {
        areReported = true;
      });
    });
    while (!areReported) await timeline.sleepUntil(timeline.now + timeline.roundTripUs);
    await timeline.sleepUntil(timeline.now + timeline.roundTripUs);
  }

  private async askKeeperOf(host: string): Promise<void> {
    const { network, table } = this.resources;
    const { cluster } = this.timelineRun.scenario;
    const members = table.onHost(host).filter((started) => runsAsRole(started, cluster));
    if (members.length === 0) return;
    await network
      .keeperOf(host)
      ?.request({ kind: 'report-exits', ids: members.map(({ id }) => id) });
  }
}

/** Says which step a run has begun, and what a long one is still waiting for. */

import type { Activity, RunNotice, UnreadyMember } from '../../core/runner/run-notice.ts';
import type { Step } from '../../core/scenario/model.ts';
import { commandPrograms } from '../../core/scenario/real-members.ts';
import { SECOND } from '../../core/simulator/kernel/time.ts';
import type { RunObserver } from '../../core/timeline/observer.ts';
import type { StepScope } from '../../core/timeline/step-scope.ts';
import type { TimelineRun } from '../../core/timeline/timeline-run.ts';

const FIRST_REMINDER_US = 10 * SECOND;
const LATER_REMINDERS_US = 30 * SECOND;
/** The key of the setup and of the final checks, which have no step of their own. */
const PHASE = 'phase';

export class ProgressNotices implements RunObserver {
  /** By the path of the step. */
  private readonly running = new Map<string, Activity>();
  private hasBegun = false;

  constructor(
    private readonly timelineRun: TimelineRun,
    private readonly notify: (notice: RunNotice) => void,
  ) {}

  onStepBegin(step: Step, { setup, byHand, path }: StepScope): void {
    if (setup && !this.hasBegun) this.begin(PHASE, { kind: 'setup' });
    this.hasBegun = true;

    if (!setup && !byHand && !('steps' in step))
      this.begin(path, { kind: 'step', title: step.name ?? step.title });
  }

  onStepEnd({ path }: StepScope): void {
    this.running.delete(path);
  }

  afterSetup(): void {
    this.running.delete(PHASE);
  }

  onTimelineEnd(): void {
    const { workloads, eventually } = this.timelineRun.scenario;
    if (workloads.length + eventually.length > 0) this.begin(PHASE, { kind: 'final-checks' });
  }

  afterFinalChecks(): void {
    this.running.delete(PHASE);
  }

  private begin(key: string, activity: Activity): void {
    const { timeline } = this.timelineRun;
    const beganUs = timeline.now;
    this.running.set(key, activity);
    this.notify({ kind: 'begins', activity });

    const remind = () => {
      if (this.running.get(key) !== activity) return;
      const waitedMs = (timeline.now - beganUs) / 1_000;
      this.notify({ kind: 'waits', activity, waitedMs, unready: this.findUnreadyMembers() });
      timeline.lane.at(timeline.now + LATER_REMINDERS_US, remind);
    };
    timeline.lane.at(beganUs + FIRST_REMINDER_US, remind);
  }

  private findUnreadyMembers(): UnreadyMember[] {
    const { scenario, view } = this.timelineRun;

    return commandPrograms(scenario.cluster).flatMap(({ name: role, states }) =>
      scenario.cluster.hosts
        .filter(({ roles }) => roles.includes(role))
        .flatMap(({ name: host }): UnreadyMember | [] => {
          const [process] = view.running(role, host);
          if (!process) return { host, state: 'down' };
          if (process.stopped) return { host, state: 'paused' };

          const why = process.published.defect ?? undefined;
          const isUnready = why !== undefined || (states && process.state === undefined);
          return isUnready ? { host, state: 'unready', why } : [];
        }),
    );
  }
}

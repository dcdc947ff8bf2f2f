/**
 * Observes the background jobs that outlive a run. A replay waits for them instead, and fails at their first disruption.
 *
 * A disruption means that a host shuts down, a daemon is signalled, a disruptive command is refused as not modelled, or
 * a check that held stops holding. For example, `(sleep 600; reboot) &` causes its disruption after a short scenario
 * has passed.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import { formatDuration } from '../../plugin/values/duration.ts';
import type { Step } from '../../scenario/model.ts';
import { GOALS_PATH } from '../../scenario/step-path.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import { SHUTDOWN_ASKED } from '../actions/shutdowns.ts';
import { isStepError, StepFailure } from '../failure-draft.ts';
import type { RunObserver } from '../observer.ts';
import type { StepScope } from '../step-scope.ts';
import type { StepContext } from '../steps/step-context.ts';
import type { BackgroundJobs } from '../view/background-jobs.ts';
import { ifSelected } from '../view/selection.ts';
import { Monitor } from './monitor.ts';
import { SIGNAL_STATUSES } from './signal-events.ts';
import { isAction } from './step-order.ts';

/** A replay waits at most this long for a sleeping job. */
export const LONGEST_JOB_SLEEP_US = 2 * 3_600 * 1_000_000;
/** A job that keeps working for this long without a disruption, such as a polling loop, counts as harmless. */
const WATCH_US = 16 * 60 * 1_000_000;
/** How long the last command of a job may need to take effect, as when a daemon handles SIGTERM. */
const EFFECT_US = 30_000_000;
/** A background program that has run for this long counts as an active client, on which checks may depend. */
const CLIENT_AGE_US = 100_000;

interface PassedCheck {
  readonly step: Step<'expect' | 'run'>;
  readonly scope: StepScope;
}

export class JobDisruptions implements RunObserver {
  /** The checks since the last action. The commands of `eventually` are checks too. */
  private lastChecks: PassedCheck[] = [];

  constructor(
    private readonly context: StepContext,
    private readonly jobs: BackgroundJobs,
  ) {}

  onStepPass(step: Step, scope: StepScope): void {
    if (step.verb === 'run' && scope.path === GOALS_PATH) this.lastChecks.push({ step, scope });
    else if (isAction(step)) this.lastChecks = [];
    else if (step.verb === 'expect' && !step.screen) this.lastChecks.push({ step, scope });
  }

  afterFinalChecks(): Promise<void> | undefined {
    const { scenario, mode, knownFailure, view, observe } = this.context;
    if (scenario.awaitsJobs) return this.awaitJobs();
    if (!mode.endsWithTimeline || (scenario.fails && !knownFailure)) return undefined;

    for (const { lane, at } of this.jobs.pending)
      observe(
        { kind: 'job-outlived-run', host: view.hostOf(lane) },
        { title: 'background job', at },
      );
    return undefined;
  }

  private async awaitJobs(): Promise<void> {
    const { context } = this;
    const { always, never } = context.scenario;
    this.failOnDisruption();
    // Checks about a client, such as one that holds a lock, become false when it ends. That is no disruption.
    if (this.jobs.hasClientSince(context.timeline.now - CLIENT_AGE_US)) return this.untilJobsEnd();

    ifSelected(() => new Monitor(context, { always, never }, context.names));
    const held = await this.thoseThatHold(this.lastChecks);
    await this.untilJobsEnd();
    // After the long wait for an endless job, time alone may have changed a check.
    if (this.jobs.pending.length > 0) return;

    const stillHeld = await this.thoseThatHold(held);
    const broken = held.find((check) => !stillHeld.includes(check));
    if (broken) this.fail(msg`[job-breaks-check] \`${broken.step.title}\` no longer holds`);
  }

  /**
   * Waits up to `WATCH_US` for all jobs to end, and then for the sleeps in progress at that moment. Later sleeps are
   * not awaited, since a polling loop always has another. Fails if a sleep outlasts `LONGEST_JOB_SLEEP_US`.
   */
  private async untilJobsEnd(): Promise<void> {
    const { jobs } = this;
    const { timeline } = this.context;

    const exits = new Set([EVENT_KIND.exited]);
    const until = async (isDone: () => boolean, deadline: number) => {
      await timeline.until(() => isDone() || undefined, deadline, exits);
      await timeline.sleepUntil(timeline.now + EFFECT_US);
    };

    const began = timeline.now;
    await until(() => jobs.pending.length === 0, began + WATCH_US);

    const { timers } = jobs;
    const haveExpired = () => !jobs.timers.some((timer) => timers.includes(timer));
    if (timers.length > 0) await until(haveExpired, began + LONGEST_JOB_SLEEP_US);
    if (haveExpired()) return;

    const time = formatDuration(LONGEST_JOB_SLEEP_US);
    this.fail(msg`[job-still-sleeps] it is still sleeping after ${time}, so its effect is unknown`);
  }

  private failOnDisruption(): void {
    const { timeline, view, scenario, viewSources } = this.context;
    const isDaemon = (lane: number, program: string) =>
      viewSources.members.daemonsOn(hostOfLane(scenario.cluster.hosts, lane)!).includes(program);

    timeline.on(SHUTDOWN_ASKED, ({ lane, data }) => {
      if (data.action !== 'cancel')
        this.fail(msg`[job-shuts-down] ${view.hostOf(lane)} shuts down`);
    });
    timeline.on(EVENT_KIND.exited, ({ lane, data }) => {
      const { program } = data;
      if (SIGNAL_STATUSES.includes(data.code) && isDaemon(lane, program))
        this.fail(msg`[job-ends-daemon] the ${program} on ${view.hostOf(lane)} is terminated`);
    });

    timeline.on(EVENT_KIND.stopped, (record) => {
      const { host, process } = view.event(record);
      if (isDaemon(record.lane, process))
        this.fail(msg`[job-pauses-daemon] the ${process} on ${host} is paused`);
    });
    timeline.on(EVENT_KIND.refused, ({ data: { harm } }) => {
      if (harm) this.fail(msg`[job-runs-refused] it runs \`${harm}\`, which is not modelled`);
    });
  }

  private async thoseThatHold(checks: readonly PassedCheck[]): Promise<PassedCheck[]> {
    const holding: PassedCheck[] = [];
    for (const check of checks) {
      try {
        const once = { ...check.step, within: undefined, throughout: undefined };
        await this.context.runUnrecorded(once, check.scope);
        holding.push(check);
      } catch (error) {
        if (!isStepError(error)) throw error;
      }
    }
    return holding;
  }

  private fail(disruption: Text): void {
    const { context, jobs } = this;
    context.failed(
      new StepFailure(disruption),
      jobs.lastActive?.at ?? context.scenario.at,
      undefined,
    );
  }
}

/**
 * Tells whether a query's result has changed because work has ended normally.
 *
 * Output has no subject, so this goes by what the command has declared that it shows, and by what has happened since.
 * `jps` may lose a line if a task has succeeded since the last repetition, and a report may change once it no longer
 * shows a phase. Neither holds once a task has failed, or a daemon has started, paused or exited, since that may be
 * the cause. A job can get over such a setback, so any other change during a job waits for the job's result.
 */

import { EVENT_KIND } from '../../../simulator/host/kinds.ts';
import type { Transient } from '../../../simulator/host/system.ts';
import { hostOfLane } from '../../../simulator/kernel/host-lanes.ts';
import { SECOND } from '../../../simulator/kernel/time.ts';
import type { RecordOf } from '../../../simulator/kernel/trace.ts';
import { LONG_WATCH_US } from '../durations.ts';
import type { CheckSample } from '../record.ts';
import type { StepLog } from './step-log.ts';
import type { WatchContext } from './watch-context.ts';

/** The containers of a job are released, and its history is filed, up to this long after its master has exited. */
const CLEANUP_US = 10 * SECOND;

type Cause = Pick<CheckSample, 'isSetback' | 'hasJobSucceeded'>;

export class QueryCauses {
  private lastSuccessUs = Number.NEGATIVE_INFINITY;
  private lastJobSuccessUs = Number.NEGATIVE_INFINITY;
  private lastOtherCauseUs: number | undefined;
  private hasJobFailed = false;
  private readonly passedUs: number;
  private readonly followsJob: boolean;
  /** A phase that a command has set is meant to last. */
  private readonly isPhaseManual: boolean;

  /** Create it when the query has passed. */
  constructor(
    private readonly context: WatchContext,
    private readonly steps: StepLog,
    readonly shown: readonly Transient[],
  ) {
    this.passedUs = context.timeline.now;
    this.followsJob = steps.actions.some(({ startsJob }) => startsJob);
    this.isPhaseManual = steps.actions.some(
      (action) => !action.isQuery && action.shown?.includes('phase'),
    );

    context.timeline.on(EVENT_KIND.exited, (event) => this.onExit(event));
    for (const kind of [EVENT_KIND.started, EVENT_KIND.stopped])
      context.timeline.on(kind, (event) => {
        if (this.isOfDaemon(event)) this.lastOtherCauseUs = context.timeline.now;
      });
  }

  /** The repetitions that began at these times were the last to give the expected result, and the first not to. */
  async causeOfChange(lastTrueUs: number, falseUs: number): Promise<Cause> {
    if (this.isNormalChange(lastTrueUs, falseUs)) return { isSetback: false };

    const { lastOtherCauseUs = -1, lastJobSuccessUs } = this;
    const mayBeOtherCause = lastOtherCauseUs >= lastTrueUs && lastJobSuccessUs < lastTrueUs;
    if (!this.followsJob || mayBeOtherCause) return { isSetback: true };

    const hasJobSucceeded = await this.awaitJobResult(lastTrueUs - CLEANUP_US);
    return { isSetback: !(hasJobSucceeded && this.shown.includes('job')), hasJobSucceeded };
  }

  private isNormalChange(lastTrueUs: number, falseUs: number): boolean {
    const lastShownUs = (kind: Transient) =>
      Math.max(this.passedUs, this.steps.lastShownUs.get(kind) ?? 0);
    const hasJustEnded = (kind: Transient) =>
      lastShownUs(kind) >= lastTrueUs && lastShownUs(kind) < falseUs;

    const excuses: Partial<Record<Transient, boolean>> = {
      processes: this.lastSuccessUs >= lastTrueUs,
      job: !this.followsJob || lastShownUs('job') >= falseUs,
      phase: hasJustEnded('phase') && !this.isPhaseManual,
      progress: hasJustEnded('progress'),
    };
    return this.lastOtherCauseUs === undefined && this.shown.some((kind) => excuses[kind]);
  }

  /** Resolves to whether a job has succeeded since then, and none has failed. */
  private async awaitJobResult(sinceUs: number): Promise<boolean> {
    const { timeline, view } = this.context;
    const hasSucceeded = () => this.lastJobSuccessUs >= sinceUs;
    const isRunning = () =>
      view.processes().some(({ published }) => published.isUnfinished !== undefined);

    await timeline.until(
      () => hasSucceeded() || !isRunning() || undefined,
      timeline.now + LONG_WATCH_US,
    );
    return hasSucceeded() && !this.hasJobFailed;
  }

  private onExit(event: RecordOf<'process/exited'>): void {
    const { registry, timeline, view } = this.context;
    const { program, code } = event.data;
    if (!registry.roles.has(program)) return;

    // Only the master of a job publishes a result.
    const isUnfinished = view.lastPublished(program, view.hostOf(event.lane))?.isUnfinished;
    if (isUnfinished === false) this.lastJobSuccessUs = timeline.now;
    this.hasJobFailed ||= isUnfinished === true && code === 0;

    if ((isUnfinished ?? code !== 0) || this.isOfDaemon(event))
      this.lastOtherCauseUs = timeline.now;
    else this.lastSuccessUs = timeline.now;
  }

  private isOfDaemon(
    event: RecordOf<'process/started' | 'process/stopped' | 'process/exited'>,
  ): boolean {
    const { scenario, view, viewSources } = this.context;
    const host = hostOfLane(scenario.cluster.hosts, event.lane);
    const program = event.data.program ?? view.event(event).process;
    return host !== undefined && viewSources.members.daemonsOn(host).includes(program);
  }
}

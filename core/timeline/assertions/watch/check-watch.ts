/**
 * Suspends the steps of a replay after some early checks, and watches whether these stay true. All that has begun
 * goes on: workloads, commands, restart policies, and faults until their `for` is over.
 */

import { messageAt, type Text } from '../../../base/errors/message.ts';
import type { Step } from '../../../scenario/model.ts';
import type { EarlyCheck, WatchedCheck, WatchOutcome } from '../../../scenario/result.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../../simulator/kernel/failure.ts';
import { isStepError, type StepScope } from '../../outcome.ts';
import type { RunContext } from '../../run-context.ts';
import type { Workloads } from '../../workloads/workloads.ts';
import { CheckRun } from '../check-run.ts';
import { SignalRecording } from '../signal-recording.ts';
import { type WatchableCheck, watchableChecks } from './watchable-checks.ts';

/** Busy clients cost far more than an idle cluster, and a few operations are enough to meet a fault. */
const FULL_PACE_US = 10_000_000;
const SLOW_PAUSE_MS = 4_000;
/** A measure is computed from all operations so far, which would be too slow after every event. */
const MEASURE_PERIOD_US = 1_000_000;

export interface WatchSettings {
  readonly forUs: number;
  /** Whether the workloads slow down after a while. What goes wrong then must be confirmed at their own pace. */
  readonly slowsWorkloads: boolean;
}

export class CheckWatch {
  /** Set once all checks are being watched. It never resolves, and no step goes on. */
  suspension: Promise<never> | undefined;
  private readonly unopened: Map<WatchableCheck, EarlyCheck>;
  private readonly watched = new Map<number, WatchedCheck>();
  private hasOtherFailure = false;
  private isComplete = false;
  private error: Text | undefined;

  constructor(
    private readonly context: RunContext & { readonly workloads: Workloads },
    checks: readonly EarlyCheck[],
    private readonly settings: WatchSettings,
  ) {
    const all = watchableChecks(context.scenario);
    this.unopened = new Map(checks.map((early) => [all[early.id]!, early]));
    context.timeline.on(FAILED_EVENT, ({ data }) => this.abort(errorOfFailedEvent(data)));
  }

  get outcome(): WatchOutcome {
    const { isComplete, hasOtherFailure, error } = this;
    return { checks: [...this.watched.values()], isComplete, hasOtherFailure, error };
  }

  stepPassed(step: Step, { names, path }: StepScope): void {
    for (const [watchable, { isAtEnd }] of this.unopened)
      if (watchable.step === step && !isAtEnd) this.open(watchable, names, path);
  }

  timelineEnded(): void {
    for (const [watchable, { isAtEnd }] of this.unopened)
      if (isAtEnd) this.open(watchable, this.context.names, 'watch');
  }

  /** Called for an invariant or a monitor that fails during the suspension, which does not end the watch. */
  otherFailed(): void {
    this.hasOtherFailure = true;
  }

  private open(watchable: WatchableCheck, names: StepScope['names'], label: string): void {
    this.unopened.delete(watchable);
    try {
      this.record(watchable, names.branch(), label);
    } catch (error) {
      // A selector finds nothing at the end of the timeline, so the check has been untrue since the fault.
      if (!isStepError(error)) throw error;
    }
    if (this.unopened.size === 0) this.suspend();
  }

  private record(
    { id, check, step }: WatchableCheck,
    names: StepScope['names'],
    label: string,
  ): void {
    const { context, watched } = this;
    const { timeline, startedAt } = context;
    const openedUs = timeline.now;
    const since = step?.within?.since;
    const world = context.stepView({ names }, label, startedAt);
    world.measuring = 'so far';
    world.windowStart = (since === undefined ? undefined : names.timeOf(since)) ?? startedAt;
    watched.set(id, { id, wasUnknown: false });
    const run = new CheckRun(context, [check], world);
    const recording: SignalRecording = new SignalRecording(timeline, run, {
      isPolled: run.readsMeasure,
      onError: (error) => this.abort(error as Error),
      onSample: (verdict) => {
        if (verdict.holds === 'unknown') watched.set(id, { id, wasUnknown: true });
        if (verdict.holds !== false) return;
        const fall = { afterUs: timeline.now - openedUs, saw: messageAt(verdict, 'saw') };
        watched.set(id, { ...watched.get(id)!, fall });
        recording.close();
        this.endIfAllFalse();
      },
    });
    if (run.readsMeasure) this.poll(recording);
    else recording.sample();
  }

  private poll(recording: SignalRecording): void {
    const { timeline } = this.context;
    recording.sample();
    timeline.lane.at(timeline.now + MEASURE_PERIOD_US, () => this.poll(recording));
  }

  private suspend(): void {
    const { timeline, workloads } = this.context;
    const { forUs, slowsWorkloads } = this.settings;
    this.suspension = new Promise(() => {});
    timeline.lane.at(timeline.now + forUs, () => this.complete());
    if (slowsWorkloads)
      timeline.lane.at(timeline.now + FULL_PACE_US, () => workloads.setMinPause(SLOW_PAUSE_MS));
    this.endIfAllFalse();
  }

  private endIfAllFalse(): void {
    if (this.suspension && [...this.watched.values()].every(({ fall }) => fall)) this.complete();
  }

  private complete(): void {
    this.isComplete = true;
    this.context.timeline.end();
  }

  private abort(error: Error): void {
    this.error ??= messageAt(error, 'message');
    this.context.timeline.end();
  }
}

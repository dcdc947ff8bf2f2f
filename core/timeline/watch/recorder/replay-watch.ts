/** Makes an experiment of the judge in a replay, and records it. */

import { messageAt, type Text } from '../../../base/errors/message.ts';
import type { Step } from '../../../scenario/model.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../../simulator/kernel/failure.ts';
import { isStepError, type PassedChecks, type StepOutcome, type StepScope } from '../../outcome.ts';
import type { BoundNames } from '../../view/names.ts';
import type { StepView } from '../../view/step-view.ts';
import type { Workloads } from '../../workloads/workloads.ts';
import { REPLAY_JITTER_US } from '../durations.ts';
import type { Experiment, ExperimentResult, WatchedInReplay } from '../experiment.ts';
import type { WatchRecord } from '../record.ts';
import type { CheckRecording } from './check-recording.ts';
import { Recorder } from './recorder.ts';
import { slowDownWorkloads } from './slow-workloads.ts';
import type { WatchContext } from './watch-context.ts';
import type { WatchableCheck } from './watchable-checks.ts';

interface ReplayContext extends WatchContext {
  readonly workloads: Workloads;
  nextFaultId(name: string): string;
}

export class ReplayWatch {
  /** Set once the last step of the experiment has begun. It never resolves, and no further step begins. */
  suspension: Promise<never> | undefined;
  private readonly recorder: Recorder;
  private readonly unopened: Map<WatchableCheck, WatchedInReplay>;
  private readonly recordings: CheckRecording[] = [];
  private hasOtherFailure = false;
  private isComplete = false;
  private error: Text | undefined;

  /** @param stepDurationsUs how long each step took in the run */
  constructor(
    private readonly context: ReplayContext,
    private readonly experiment: Experiment,
    private readonly stepDurationsUs: WatchRecord['stepDurationsUs'],
  ) {
    const { timeline, faultState, armed } = context;
    const { checks, freezesFaultsUs } = experiment;
    this.recorder = new Recorder(context);
    this.unopened = new Map(checks.map((one) => [this.recorder.watchable[one.id]!, one]));
    timeline.on(FAILED_EVENT, ({ data }) => this.abort(errorOfFailedEvent(data)));
    if (freezesFaultsUs !== undefined)
      timeline.lane.at(freezesFaultsUs + 1, () => {
        faultState.isFrozen = true;
        for (const { disarm } of armed.values()) disarm();
      });
  }

  get result(): ExperimentResult {
    const { isComplete, hasOtherFailure, error } = this;
    return { record: this.recorder.record, isComplete, hasOtherFailure, error };
  }

  /** Called when an invariant or a monitor fails. Returns whether the replay goes on nevertheless. */
  toleratesFailure(): boolean {
    this.hasOtherFailure = true;
    return this.suspension !== undefined || this.experiment.omitted !== undefined;
  }

  begins(step: Step, { names, path }: StepScope): void {
    const { recorder, unopened } = this;
    recorder.steps.begins(step, path);
    if (this.experiment.recordsPast) {
      if (recorder.checksComingUp(step).some((one) => unopened.has(one)))
        recorder.history.add([...unopened.keys()]);
      if (this.context.actions.order.has(step)) recorder.history.update(names);
    }
    this.suspendIfReady();
  }

  /**
   * Runs a step. Once an action is omitted, later steps may fail, or wait for what no longer happens. Each then gets
   * about the time that it took in the run, so that whatever does not depend on that action still comes on time.
   */
  run(
    step: Step,
    scope: StepScope,
    dispatch: () => Promise<StepOutcome | void>,
  ): Promise<StepOutcome | void> {
    const { timeline } = this.context;
    const { omitted } = this.experiment;
    const id = this.recorder.steps.ids.get(step);
    if (!omitted || id === undefined || 'steps' in step) return dispatch();
    const endUs = timeline.now + (this.stepDurationsUs[id] ?? 0);
    if (omitted.includes(id)) {
      if (step.verb === 'fault') this.skipFault(step, scope.names);
      return timeline.sleepUntil(endUs);
    }
    const attempt = (async () => dispatch())().catch(() => timeline.sleepUntil(endUs));
    return Promise.race([attempt, timeline.sleepUntil(endUs + REPLAY_JITTER_US)]);
  }

  ends(step: Step, { names }: StepScope, beganUs: number, outcome: StepOutcome): void {
    this.recorder.steps.ends(step, beganUs, outcome);
    for (const watchable of this.recorder.checksOf(step))
      this.open(watchable, names, outcome.passed);
    this.recorder.forget(step);
    this.suspendIfReady();
  }

  timelineEnded(monitored: PassedChecks): void {
    for (const [watchable, { isFromTimelineEnd }] of this.unopened) {
      const { step } = watchable;
      if (step && !isFromTimelineEnd) continue;
      this.open(
        watchable,
        this.context.names,
        step ? { viewOf: () => this.viewAhead(step) } : monitored,
      );
    }
    this.suspendIfReady();
  }

  /** The ids of the later faults seed their random choices, so this one must still use up its own. */
  private skipFault(step: Step<'fault'>, names: BoundNames): void {
    this.context.nextFaultId(step.fault);
    const handle = { endedAt: this.context.timeline.now, wasSkipped: true, heal: () => {} };
    if (step.as !== undefined) names.setHandle(step.as, handle);
  }

  /** Returns the view for a step of `eventually`, which has not begun. */
  private viewAhead(step: Step): StepView {
    const { context } = this;
    const { names, startedAt } = context;
    const since = step.verb === 'expect' ? step.within?.since : undefined;
    const world = context.stepView({ names: names.branch() }, 'watch', startedAt);
    world.windowStart = (since === undefined ? undefined : names.timeOf(since)) ?? startedAt;
    return world;
  }

  private open(
    watchable: WatchableCheck,
    names: BoundNames,
    passed: PassedChecks | undefined,
  ): void {
    const { timeline } = this.context;
    const request = this.unopened.get(watchable);
    this.unopened.delete(watchable);
    if (!request || !passed) return;
    this.recorder.add(watchable, names, passed);
    try {
      const close = () => {
        recording.close();
        this.endIfAllClosed();
      };
      const listener = { onFalse: close, onError: (error: unknown) => this.abort(error as Error) };
      const recording = this.recorder.follow(watchable, passed, listener, request);
      this.recordings.push(recording);
      recording.start();
      timeline.lane.at(timeline.now + request.forUs, () => recording.sample());
      timeline.lane.at(timeline.now + request.forUs + 1, close);
    } catch (error) {
      // A selector finds nothing at the end of the timeline, so the check has been untrue since the fault.
      if (!isStepError(error)) throw error;
    }
  }

  private suspendIfReady(): void {
    const { context, recorder, experiment } = this;
    if (
      this.suspension ||
      this.unopened.size > 0 ||
      recorder.steps.actions.length < experiment.actionCount
    )
      return;
    this.suspension = new Promise(() => {});
    if (experiment.slowsWorkloads && !context.faultState.hasFillingDisk) {
      const checks = experiment.checks.map(({ id }) => recorder.watchable[id]!.check);
      slowDownWorkloads(context.timeline, context.workloads, checks);
    }
    this.endIfAllClosed();
  }

  private endIfAllClosed(): void {
    if (!this.suspension || this.recordings.some(({ isOpen }) => isOpen)) return;
    this.isComplete = true;
    this.context.timeline.end();
  }

  private abort(error: Error): void {
    this.error ??= messageAt(error, 'message');
    this.context.timeline.end();
  }
}

/**
 * Carries out an experiment (../experiment.ts): a replay that the judge (../judge) has requested, to learn whether
 * certain checks stay true if the timeline stops early or omits some actions.
 *
 * 1. The timeline runs as before. Each requested check is `unopened` until its step ends, and is recorded from then on
 *    if it has passed.
 * 2. Once no check is unopened and enough actions have begun, `suspension` blocks further steps. The cluster runs on.
 * 3. A recording closes when its check is false or its time is up. The replay is complete when all have closed.
 */

import { messageAt, type Text } from '../../../base/errors/message.ts';
import type { Step } from '../../../scenario/model.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../../simulator/kernel/failure.ts';
import { lastFaultUs } from '../../assertions/new-lines.ts';
import { isStepError } from '../../failure-draft.ts';
import type { Dispatch, RunObserver } from '../../observer.ts';
import type { PassedChecks, RepeatableCommand, StepOutcome } from '../../outcome.ts';
import type { StepScope } from '../../step-scope.ts';
import type { BoundNames } from '../../view/names.ts';
import type { StepView } from '../../view/step-view.ts';
import type { Workloads } from '../../workloads/workloads.ts';
import { REPLAY_JITTER_US } from '../durations.ts';
import type { Experiment, ExperimentResult, WatchedInReplay } from '../experiment.ts';
import { NEVER, type StepId, type WatchRecord } from '../record.ts';
import { Recorder } from './recorder.ts';
import { slowDownWorkloads } from './slow-workloads.ts';
import type { WatchContext } from './watch-context.ts';
import type { WatchableCheck } from './watchable-checks.ts';

interface ReplayContext extends WatchContext {
  readonly workloads: Workloads;
  nextFaultId(name: string): string;
}

export class ReplayWatch implements RunObserver {
  /** Set once the last step of the experiment has begun. It never resolves, and no further step begins. */
  suspension: Promise<never> | undefined;
  /** Until this time, the replay has done what the run did. */
  equalUntilUs: number;
  private readonly recorder: Recorder;
  private readonly unopened: Map<WatchableCheck, WatchedInReplay>;
  /** By the id of their check. */
  private readonly unopenedQueries: Map<number, WatchedInReplay>;
  private readonly recordings: { readonly isOpen: boolean }[] = [];
  private hasOtherFailure = false;
  private isComplete = false;
  private error: Text | undefined;

  constructor(
    private readonly context: ReplayContext,
    private readonly experiment: Experiment,
    private readonly stepsOfRun: WatchRecord['steps'],
  ) {
    const { timeline, faultState, armed } = context;
    const { checks, freezesFaultsUs, omitted } = experiment;
    this.equalUntilUs = omitted ? -1 : (freezesFaultsUs ?? NEVER);
    this.recorder = new Recorder(context);

    const { watchable } = this.recorder;
    const queries = checks.filter(({ id }) => !watchable[id]);
    this.unopenedQueries = new Map(queries.map((query) => [query.id, query]));
    this.unopened = new Map(
      checks.flatMap((request) =>
        watchable[request.id] ? [[watchable[request.id]!, request]] : [],
      ),
    );
    timeline.on(FAILED_EVENT, ({ data }) => this.abort(errorOfFailedEvent(data)));

    // `+ 1` lets whatever was due at that very instant happen as it did in the run.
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
  absorbsFailure(): boolean {
    this.hasOtherFailure = true;
    return this.suspension !== undefined || this.experiment.omitted !== undefined;
  }

  onStepBegin(step: Step, { names, path }: StepScope): void {
    const { recorder, unopened } = this;
    recorder.steps.begins(step, path);
    if (this.experiment.recordsPast) {
      if (recorder.checksComingUp(step).some((upcoming) => unopened.has(upcoming)))
        recorder.history.add([...unopened.keys()]);
      if (this.context.stepOrder.has(step)) recorder.history.update(names);
    }
    this.suspendIfReady();
  }

  aroundStep(step: Step, scope: StepScope, dispatch: Dispatch): ReturnType<Dispatch> {
    const id = this.recorder.steps.ids.get(step);
    const isVaried = this.experiment.omitted && id !== undefined && !('steps' in step);
    return isVaried ? this.runOnSchedule(step, id, scope, dispatch) : dispatch(step);
  }

  onStepPass(step: Step, { names }: StepScope, beganUs: number, outcome: StepOutcome): void {
    this.recorder.steps.ends(step, beganUs, outcome);
    for (const watchable of this.recorder.checksOf(step))
      this.open(watchable, names, outcome.passed);
    this.openQuery(step, outcome.repeatable);
    this.recorder.forget(step);
    this.suspendIfReady();
  }

  onTimelineEnd(monitored: PassedChecks): void {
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

  /**
   * Once an action is omitted, later steps may pass at once, fail, or wait for what no longer happens. So each begins no
   * earlier than in the run, and takes little longer. Whatever does not depend on that action then still comes on time.
   */
  private async runOnSchedule(
    step: Step,
    id: StepId,
    { names }: StepScope,
    dispatch: Dispatch,
  ): Promise<StepOutcome | void> {
    const { timeline } = this.context;
    const { beganUs = 0, endedUs = 0 } = this.stepsOfRun[id] ?? {};
    if (timeline.now < beganUs) await timeline.sleepUntil(beganUs);

    if (this.experiment.omitted!.includes(id)) {
      if (step.verb === 'fault') this.skipFault(step, names);
      return timeline.sleepUntil(endedUs);
    }

    const timeout = timeline.sleepUntil(timeline.now + endedUs - beganUs + REPLAY_JITTER_US);
    try {
      return await Promise.race([dispatch(this.withoutOtherChecks(step)), timeout]);
    } catch {
      // Ignore any error. The step may even fail on a name that the omitted step would have bound.
    }
  }

  /**
   * Reduces an `expect` to the requested checks. The judge takes a check that is missing from the record to have
   * failed, so another check must not make its step fail.
   */
  private withoutOtherChecks(step: Step): Step {
    const checks = this.recorder
      .checksOf(step)
      .flatMap((candidate) => (this.unopened.has(candidate) ? candidate.check : []));
    const hasOthers =
      step.verb === 'expect' && checks.length > 0 && checks.length < step.checks.length;
    return hasOthers ? { ...step, checks } : step;
  }

  /** Omits a fault, but still consumes its id. Ids seed the random choices of later faults, which must not change. */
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
    world.newFromUs = since === undefined ? lastFaultUs(context) : world.windowStart;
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
      const { outlastsFallsUntilUs = -1 } = request;
      const onFalse = () => timeline.now > outlastsFallsUntilUs && close();
      const listener = { onFalse, onError: (error: unknown) => this.abort(error as Error) };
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

  private openQuery(step: Step, command: RepeatableCommand | undefined): void {
    const id = this.recorder.commandIds.get(step);
    if (id === undefined) return;

    const request = this.unopenedQueries.get(id);
    this.unopenedQueries.delete(id);
    if (!request || !command) return;

    this.recorder.addQuery(step, command);
    const recording = this.recorder.followQuery(step, command);
    this.recordings.push(recording);
    recording.record(request.forUs).then(
      () => this.endIfAllClosed(),
      (error: Error) => this.abort(error),
    );
  }

  private suspendIfReady(): void {
    const { context, recorder, experiment } = this;
    if (this.suspension) return;

    const hasUnopened = this.unopened.size + this.unopenedQueries.size > 0;
    if (hasUnopened || recorder.steps.actions.length < experiment.actionCount) return;

    this.suspension = new Promise(() => {});
    this.equalUntilUs = Math.min(this.equalUntilUs, context.timeline.now);
    if (experiment.slowsWorkloads && !context.faultState.hasFillingDisk) {
      const checks = experiment.checks.flatMap(({ id }) => recorder.watchable[id]?.check ?? []);
      slowDownWorkloads(context.timeline, context.workloads, checks);
    }
    this.endIfAllClosed();
  }

  private endIfAllClosed(): void {
    if (!this.suspension || this.recordings.some(({ isOpen }) => isOpen)) return;
    this.isComplete = true;
    const { timeline, clientEvidence } = this.context;
    timeline.end({ mayResume: clientEvidence.isNeeded });
  }

  private abort(error: Error): void {
    this.error ??= messageAt(error, 'message');
    this.context.timeline.end();
  }
}

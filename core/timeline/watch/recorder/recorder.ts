/**
 * Builds the record of a run or a replay. Its caller says which checks to record, and for how long.
 *
 * A check has two signals. `history` records its `past`, until it passes and `add` puts it in the record. `follow` then
 * records `after`. ../record.ts defines the terms.
 */

import { allSteps, type Step } from '../../../scenario/model.ts';
import { leaves } from '../../../scenario/step-parts.ts';
import { leavesNeedingNewLines } from '../../assertions/new-lines.ts';
import { boundValuesKey } from '../../assertions/quiet-recording.ts';
import { isStepError } from '../../failure-draft.ts';
import type { PassedChecks, RepeatableCommand } from '../../outcome.ts';
import type { Sample } from '../../temporal/signal.ts';
import type { BoundNames } from '../../view/names.ts';
import { NEVER, type RecordedCheck, type RecordedSubject, type WatchRecord } from '../record.ts';
import { CheckHistory } from './check-history.ts';
import { CheckRecording, type RecordingListener } from './check-recording.ts';
import { ImpairmentLog } from './impairment-log.ts';
import { QueryCauses } from './query-causes.ts';
import { QueryRecording } from './query-recording.ts';
import { StepLog } from './step-log.ts';
import type { WatchContext } from './watch-context.ts';
import {
  declarationOf,
  declarationOfQuery,
  numberCommands,
  subjectsOf,
  type WatchableCheck,
  watchableChecks,
} from './watchable-checks.ts';

export class Recorder {
  readonly steps: StepLog;
  readonly history: CheckHistory;
  readonly watchable: readonly WatchableCheck[];
  readonly commandIds: ReadonlyMap<Step, number>;
  private readonly impairments: ImpairmentLog;
  private readonly checksByStep = new Map<Step | undefined, WatchableCheck[]>();
  private readonly checks: RecordedCheck[] = [];
  private readonly recordings = new Map<number, CheckRecording | QueryRecording>();
  /** The steps whose checks `checksComingUp` has returned. */
  private readonly announced = new Set<Step>();
  private timelineEnd: WatchRecord['timelineEnd'] | undefined;

  constructor(private readonly context: WatchContext) {
    this.steps = new StepLog(context);
    this.history = new CheckHistory(context);
    this.impairments = new ImpairmentLog(context, this.steps);
    this.watchable = watchableChecks(context.scenario);
    this.commandIds = numberCommands(context.scenario, this.watchable.length);
    for (const check of this.watchable)
      this.checksByStep.getOrInsertComputed(check.step, () => []).push(check);
  }

  get record(): WatchRecord {
    return {
      ...this.recordWithoutSignals,
      checks: this.checks.map((check) => this.withSignal(check)),
    };
  }

  /** The record without the checks' `after` signals, which is cheap enough to build at every step. */
  get recordWithoutSignals(): WatchRecord {
    const { steps, impairments, checks } = this;
    return {
      checks,
      actions: steps.actions,
      faultChangesUs: impairments.faultChangesUs,
      crashes: impairments.crashes,
      daemonStartsUs: impairments.daemonStartsUs,
      steps: steps.ended,
      timelineEnd: this.timelineEnd ?? { timeUs: NEVER, actionCount: steps.actions.length },
      hasWorkloads: this.context.scenario.workloads.length > 0,
    };
  }

  withSignal(check: RecordedCheck): RecordedCheck {
    const recording = this.recordings.get(check.id);
    if (!recording) return check;
    return {
      ...check,
      after: recording.signal,
      isTransient: check.isTransient || recording.beganTransient,
    };
  }

  /** Without a step, returns the checks of the scenario's `always` and `never`. */
  checksOf(step: Step | undefined): readonly WatchableCheck[] {
    return this.checksByStep.get(step) ?? [];
  }

  /** Returns the checks from a step that begins now to the next fault, unless an earlier call has returned them. */
  checksComingUp(step: Step): WatchableCheck[] {
    const { stepOrder: order } = this.context;
    // A loop over a selector, or `choose`, is about to select its steps, which changes the checks that come next.
    if (step.verb === 'steps' && (step.over ?? step.choose) !== undefined) this.announced.clear();
    if (!order.has(step) || this.announced.has(step)) return [];
    const steps = order.untilNextFault(step);
    for (const next of steps) this.announced.add(next);
    return steps.flatMap((next) => this.checksOf(next));
  }

  /** Stops recording the past for a step that has ended, and for those of its rounds that did not run. */
  forget(step: Step): void {
    for (const ended of allSteps([step]))
      for (const check of this.checksOf(ended)) this.history.remove(check);
  }

  timelineEnded(): void {
    this.timelineEnd = {
      timeUs: this.context.timeline.now,
      actionCount: this.steps.actions.length,
    };
  }

  /** Adds a check that has just passed. */
  add(watchable: WatchableCheck, names: BoundNames, passed: PassedChecks): RecordedCheck {
    const { context } = this;
    const { check } = watchable;
    const lapse = passed.lapseOf?.(check);
    const recorded: RecordedCheck = {
      ...declarationOf(watchable, context),
      subjects: this.subjectsOf(watchable, passed),
      passedUs: lapse?.heldUs ?? context.timeline.now,
      stepEndedUs: context.timeline.now,
      actionCount: this.steps.actions.length,
      isFinal:
        this.timelineEnd !== undefined &&
        boundValuesKey(context, [check], context.names) !== undefined,
      isTransient: lapse?.wasTransient ?? passed.isTransient?.(check) ?? false,
      healthyByUs:
        check.kind === 'check' && check.expectation === 'cluster' ? passed.deadlineUs : undefined,
      awaitedFromUs: passed.awaitedFromUs,
      hasLapsed: lapse !== undefined,
      past: this.pastOf(watchable, names, passed),
      after: undefined,
      cluster: this.impairments.snapshot(),
    };
    this.checks.push(recorded);
    return recorded;
  }

  /** Prepares the recording of a check that has been added. Call its `start` next. @throws SelectionError */
  follow(
    { id, check }: WatchableCheck,
    passed: PassedChecks,
    listener: RecordingListener,
    { asksClients = false } = {},
  ): CheckRecording {
    const world = passed.viewOf(check);
    world.isQuiet = !asksClients;

    const lapse = passed.lapseOf?.(check);
    const recording = new CheckRecording(
      this.context,
      this.steps,
      check,
      world,
      lapse ? [lapse.end] : [],
      listener,
    );
    this.recordings.set(id, recording);
    return recording;
  }

  /** Adds a query that has just passed. Its past is known only if it had to be retried. */
  addQuery(step: Step, { mismatchedUs, statesResult }: RepeatableCommand): void {
    const { timeline } = this.context;
    const retried: Sample[] = [
      { time: mismatchedUs ?? 0, truth: false },
      { time: timeline.now, truth: true },
    ];

    this.checks.push({
      ...declarationOfQuery(step, this.commandIds.get(step)!),
      statesResult,
      subjects: [],
      passedUs: timeline.now,
      stepEndedUs: timeline.now,
      actionCount: this.steps.actions.length,
      isFinal: false,
      isTransient: false,
      hasLapsed: false,
      past: mismatchedUs === undefined ? [] : retried,
      after: undefined,
      cluster: this.impairments.snapshot(),
    });
  }

  /** Prepares the recording of a query that has been added. Call its `record` next. */
  followQuery(step: Step, command: RepeatableCommand): QueryRecording {
    const { context, steps } = this;
    const causes = new QueryCauses(context, steps, steps.actionOf(step)?.shown ?? []);
    const recording = new QueryRecording(context.timeline, steps, command, causes);
    this.recordings.set(this.commandIds.get(step)!, recording);
    return recording;
  }

  private pastOf(watchable: WatchableCheck, names: BoundNames, passed: PassedChecks): Sample[] {
    const { check, step } = watchable;
    const newLineLeaves = leavesNeedingNewLines([check], passed.viewOf(check));
    const isNewLine = newLineLeaves.length === leaves([check]).length;

    // The event for which a `wait` has waited had not occurred until now, and no old line counts as new.
    return step?.verb === 'wait' || isNewLine
      ? [{ time: 0, truth: false }]
      : this.history.pastOf(watchable, names);
  }

  private subjectsOf({ check }: WatchableCheck, passed: PassedChecks): RecordedSubject[] {
    const world = passed.viewOf(check);
    world.isQuiet = true;
    try {
      return subjectsOf(check, world, this.context.registry);
    } catch (error) {
      // A selector of `always` may find nothing at the moment.
      if (isStepError(error)) return [];
      throw error;
    }
  }
}

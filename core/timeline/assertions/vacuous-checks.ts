/**
 * Finds vacuous checks: those that have been true since before the last fault or command, and so prove
 * nothing about it. Each such action starts a recording of the checks that come next, without changing the trace.
 *
 * This is separate from the watch (`../watch`). It selects checks by their position in the timeline, because the notes
 * of the released strict levels 1 and 2 must not change.
 */

import type { PrecedingAction } from '../../rules/vacuous/held-check.ts';
import { findFixStep } from '../../scenario/exercise.ts';
import { allSteps, type Step } from '../../scenario/model.ts';
import type { Check } from '../../scenario/step-parts.ts';
import type { RunObserver } from '../observer.ts';
import type { RunContext } from '../run-context.ts';
import type { StepScope } from '../step-scope.ts';
import { isTrueUntil } from '../temporal/throughout.ts';
import type { BoundNames } from '../view/names.ts';
import { type ActionLog, isPassive } from './action-log.ts';
import { checksOf } from './check-needs.ts';
import type { CheckRun } from './check-run.ts';
import { boundValuesKey, type QuietChecks, recordQuietly } from './quiet-recording.ts';
import type { SignalRecording } from './signal-recording.ts';
import { isAction } from './step-order.ts';

/** The most steps whose checks are recorded after one action, since each recording costs time at every event. */
const MAX_MONITORED = 20;

/** A step, or a rule of `whenever`. */
type Owner = object;

/** A recording of an owner's checks that began at an action, before they were due. */
interface EarlyRecording {
  readonly recording: SignalRecording;
  readonly openedAt: number;
  /** The values of the names in the checks. */
  readonly names: string;
}

export class VacuousChecks implements RunObserver {
  /** `immediateChecks` before the run, as if every round of every loop ran. Strict level 1 fails only these. */
  private readonly writtenImmediateChecks: readonly Step[];
  private readonly faultHandles: ReadonlySet<string | undefined>;
  /** The names around each running group. The steps of a used file do not see them, but the steps after it do. */
  private readonly outerNames = new Map<Step, BoundNames>();
  /** The running steps that began, and the handles of the groups that ended, while the last action was a fault. */
  private readonly afterFault = new Set<Step | string>();
  private readonly earlyRecordings = new Map<Owner, EarlyRecording>();
  private readonly rules = new Map<Owner, QuietChecks>();
  /** A step's `as` name -> when the last action up to that step's end began. */
  private readonly actionAtOf = new Map<string, number | undefined>();

  constructor(
    private readonly context: RunContext,
    private readonly actions: ActionLog,
  ) {
    this.writtenImmediateChecks = this.immediateChecks;
    const faults = allSteps(context.scenario.timeline).filter(({ verb }) => verb === 'fault');
    this.faultHandles = new Set(faults.map(({ as }) => as));
  }

  /** The `expect` steps after the last fault, if none of them waits and the scenario has no `eventually`. */
  get immediateChecks(): readonly Step[] {
    return this.context.scenario.eventually.length === 0
      ? this.actions.order.immediateLastChecks()
      : [];
  }

  onStepBegin(step: Step, { names }: StepScope): void {
    if (!this.context.mode.findsVacuousChecks) return;

    const { timeline, exercise } = this.context.scenario;
    const isFixStep = exercise && step === timeline[findFixStep(timeline.map(({ as }) => as))];
    if (isFixStep) this.monitorGoals(names);

    if ('steps' in step) this.outerNames.set(step, names);
    if (this.actions.isLastActionFault) this.afterFault.add(step);
    if (!this.actions.order.has(step) || !isAction(step)) return;

    // Record each coming check with the innermost scope that binds all its names. Without one, it is not recorded.
    const scopes = [names, ...[...this.outerNames.values()].reverse()];
    for (const next of this.waitingAfter(step)) {
      const checks = checksOf(next);
      const bindingScope = scopes.find((candidate) =>
        boundValuesKey(this.context, checks, candidate),
      );
      if (bindingScope)
        this.monitor(next, { checks, names: bindingScope, isFromNow: !!next.within?.since });
    }
    for (const [rule, monitored] of this.rules) this.monitor(rule, monitored);
  }

  onStepPass(step: Step): void {
    if (step.as !== undefined) {
      this.actionAtOf.set(step.as, this.actions.beganUs);
      if ('steps' in step && this.actions.isLastActionFault) this.afterFault.add(step.as);
      else this.afterFault.delete(step.as);
    }
    this.afterFault.delete(step);
    this.outerNames.delete(step);
    // The rounds that did not run may have been watched too.
    for (const ended of allSteps([step])) this.forget(ended);
  }

  /** Watches the `then` of a rule anew at each action, until `forget`. */
  monitorRule(rule: Owner, checks: readonly Check[], names: BoundNames): void {
    this.rules.set(rule, { checks, names, isFromNow: true, follows: true });
  }

  forget(owner: Owner): void {
    this.earlyRecordings.get(owner)?.recording.close();
    this.earlyRecordings.delete(owner);
    this.rules.delete(owner);
  }

  /** Whether the checks of `run` were true from before the last action, or that of the step `since`, until `time`. */
  wasTrueThroughout(owner: Owner, run: CheckRun, time: number, since?: string): boolean {
    const earlier = this.earlyRecordings.get(owner);
    const actionAt = since === undefined ? this.actions.beganUs : this.actionAtOf.get(since);
    if (!earlier || actionAt === undefined || earlier.openedAt > actionAt) return false;
    const { world, checks } = earlier.recording.run;
    const hasSameSubjects =
      earlier.names === boundValuesKey(this.context, checks, run.world.names) &&
      world.selection === run.world.selection;
    return hasSameSubjects && isTrueUntil(earlier.recording.signal, time);
  }

  /** What a check with `within` is about: the step that its `since` names, or else the last one that is not passive. */
  actionBefore(step: Step<'expect'>, { position }: StepScope): PrecedingAction {
    const since = step.within?.since;
    if (since !== undefined) {
      if (this.faultHandles.has(since)) return 'fault';
      return this.afterFault.has(since) ? 'fault-across-lists' : 'other';
    }

    const before = position?.steps.slice(0, position.index) ?? [];
    const previous = before.findLast((earlier) => !isPassive(earlier));
    if (previous?.verb === 'fault') return 'fault';
    // If a command precedes the step in the same list, the check is about that command, and not about a parallel fault.
    if (previous && this.actions.order.has(previous)) return 'other';
    return this.afterFault.has(step) ? 'fault-across-lists' : 'other';
  }

  isImmediateAcrossLists(step: Step): boolean {
    return !this.writtenImmediateChecks.includes(step);
  }

  private waitingAfter(action: Step): Step<'expect'>[] {
    const { immediateChecks } = this;
    return this.actions.order
      .checksAfter(action)
      .filter((step) => step.within !== undefined || immediateChecks.includes(step))
      .slice(0, MAX_MONITORED);
  }

  /** Records the owner's checks from now on. An earlier recording that has always been true is kept instead. */
  private monitor(owner: Owner, monitored: QuietChecks): void {
    const previous = this.earlyRecordings.get(owner)?.recording;
    if (previous && !previous.hasFailed && previous.samples.every(({ truth }) => truth === true))
      return;
    previous?.close();
    const recording = recordQuietly(this.context, monitored, (holds) => !holds);
    const names = boundValuesKey(this.context, monitored.checks, monitored.names)!;
    if (recording)
      this.earlyRecordings.set(owner, { recording, names, openedAt: this.context.timeline.now });
  }

  /** Observes whether the goals of an exercise hold before the student's fix. */
  private monitorGoals(names: BoundNames): void {
    for (const { points, steps } of this.context.scenario.eventually) {
      const checks = steps.flatMap(checksOf);
      const hasOnlyChecks = steps.every((step) => checksOf(step).length > 0);
      if (points === 0 || !hasOnlyChecks || !boundValuesKey(this.context, checks, names)) continue;
      recordQuietly(this.context, { checks, names, isFromNow: false }, (holds) => {
        this.context.observe({ kind: 'goal-before-fix', holds }, steps[0]!, checks);
        return true;
      });
    }
  }
}

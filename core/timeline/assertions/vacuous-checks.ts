/**
 * Finds vacuous checks: those that have been true since before the last fault or command, and so prove
 * nothing about it. Each such action starts a recording of the checks that come next, without changing the trace.
 *
 * This is separate from the watch (`../watch`). It selects checks by their position in the timeline, because the notes
 * of the released strict levels 1 and 2 must not change.
 */

import { findFixStep } from '../../scenario/exercise.ts';
import { allSteps, type Step } from '../../scenario/model.ts';
import type { Check } from '../../scenario/step-parts.ts';
import type { StrictRule } from '../../scenario/strict-levels.ts';
import type { StepScope } from '../outcome.ts';
import type { RunContext } from '../run-context.ts';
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

interface Severity {
  readonly rule: StrictRule;
  readonly isMinor?: boolean;
}

const HELD: Severity = { rule: 'check/held-before-fault' };
const INFORMS: Severity = { ...HELD, isMinor: true };
/** For a check whose fault is in another list of steps, such as a group. This rule has its own strict level. */
const HELD_ACROSS_LISTS: Severity = { rule: 'check/held-before-fault:across-lists' };

/** A step, or a rule of `whenever`. */
type Owner = object;

/** A recording of an owner's checks that began at an action, before they were due. */
interface EarlyRecording {
  readonly recording: SignalRecording;
  readonly openedAt: number;
  /** The values of the names in the checks. */
  readonly names: string;
}

export class VacuousChecks {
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

  begins(step: Step, { names }: StepScope): void {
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

  ends(step: Step): void {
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

  /**
   * Rates a vacuous check with `within`. If all that it claims is a recovery from a fault, it has passed before the
   * fault took effect. After a command, or with `for`, `within` merely allows time that may not be needed.
   *
   * The check is about the step that its `since` names, or else about the last step before it in its list that is not
   * passive. If that is a fault, the note has its usual severity. If the check follows a fault only across the edge of
   * a group, it gets `HELD_ACROSS_LISTS`. Otherwise it only informs.
   */
  severityOfHeld(step: Step<'expect'>, { position }: StepScope): Severity {
    if (step.throughout !== undefined) return INFORMS;
    const since = step.within?.since;
    if (since !== undefined) {
      if (this.faultHandles.has(since)) return HELD;
      return this.afterFault.has(since) ? HELD_ACROSS_LISTS : INFORMS;
    }
    const before = position?.steps.slice(0, position.index) ?? [];
    const previous = before.findLast((earlier) => !isPassive(earlier));
    if (previous?.verb === 'fault') return HELD;
    // If a command precedes the step in the same list, the check is about that command, and not about a parallel fault.
    if (previous && this.actions.order.has(previous)) return INFORMS;
    return this.afterFault.has(step) ? HELD_ACROSS_LISTS : INFORMS;
  }

  ruleOfImmediate(step: Step): StrictRule {
    return this.writtenImmediateChecks.includes(step)
      ? 'check/too-soon'
      : 'check/too-soon:across-lists';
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

  /**
   * Notes the goals of an exercise that hold before the student's fix, since an empty submission would earn their
   * points.
   */
  private monitorGoals(names: BoundNames): void {
    for (const { points, steps } of this.context.scenario.eventually) {
      const checks = steps.flatMap(checksOf);
      const hasOnlyChecks = steps.every((step) => checksOf(step).length > 0);
      if (points === 0 || !hasOnlyChecks || !boundValuesKey(this.context, checks, names)) continue;
      recordQuietly(this.context, { checks, names, isFromNow: false }, (holds) => {
        if (holds) this.context.notes.add('check/goal-already-met', {}, steps[0]!, checks);
        return true;
      });
    }
  }
}

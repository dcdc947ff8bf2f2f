/** Checks made after the timeline: every fault trigger has fired, and `eventually` and `sometimes` hold. */

import { concat, messageAt, msg, render, type Text, term } from '../../base/errors/message.ts';
import { describeMatcher } from '../../plugin/matchers/match.ts';
import type { Sighting } from '../../result/result.ts';
import { SEEN_CALLS } from '../../rules/real-processes/real-disk.ts';
import { labelsOf } from '../../scenario/fails.ts';
import type { Goal, Step } from '../../scenario/model.ts';
import { GOALS_PATH } from '../../scenario/step-path.ts';
import { translatableTitle } from '../../scenario/step-title.ts';
import { EXAMINER_TERMINAL } from '../../simulator/host/control/control.ts';
import { type FailureDraft, isStepError, StepFailure } from '../failure-draft.ts';
import type { Observe } from '../observer.ts';
import type { StepScope } from '../step-scope.ts';
import { openGroup } from '../steps/group.ts';
import type { StepContext } from '../steps/step-context.ts';
import type { StepHandle } from '../view/names.ts';

/** Fails the run if a fault is still waiting for its trigger. `healed` limits this to the faults that a step ends. */
export function failOnUntriggeredFault(context: StepContext, healed?: readonly StepHandle[]): void {
  for (const { step, path, handle, isAtRealCall } of context.armed.values()) {
    if (healed && (step.orSkip || !healed.includes(handle))) continue;
    const place = describeTrigger(step);
    if (step.orSkip) {
      const why = `it never struck: ${place}`;
      context.timeline.lane.emitWorded('timeline/skipped', { fault: step.fault }, { why });
      continue;
    }
    const message = msg`[fault-had-no-effect] the fault \`${step.fault}\` had no effect: its trigger (${place}) never occurred`;
    const hint = isAtRealCall && { hint: SEEN_CALLS };
    context.failed(new StepFailure(message, { kind: 'fault', ...hint }), step.at, path);
    return;
  }
}

export function observeTriggerEnd(
  observe: Observe,
  step: Step<'fault'>,
  { hasFired }: { hasFired: boolean },
): void {
  const fault = {
    fault: step.fault,
    trigger: describeTrigger(step),
    isOptional: Boolean(step.orSkip),
  };
  observe({ kind: 'trigger-ended', ...fault, hasFired }, step);
}

function describeTrigger({ armed }: Step<'fault'>): Text {
  const { when, subject, nth, fields = {}, path, isAtCall } = armed!;
  const what =
    'call' in subject ? msg`[call] the call \`${subject.call}\`` : `\`${subject.event}\``;
  const moment = isAtCall ? what : concat`${term(when)} ${what}`;
  const filters = Object.entries(fields).map(
    ([name, matcher]) => `, ${name}: ${describeMatcher(matcher)}`,
  );
  if (path !== undefined) filters.push(`, path: ${path}`);
  return concat`${moment}${filters.join('')}${nth > 1 ? msg`[number] , number ${nth}` : ''}`;
}

/** The terminal for `eventually` goals. No step can name it, so a step's `cd` or alias cannot affect the goals. */
const TERMINAL = '_eventually';

interface FinalStep {
  readonly step: Step;
  readonly scope: StepScope;
  /** The names of the step, and of the groups and the goal around it. */
  readonly labels: readonly string[];
}

/**
 * Runs all steps of `eventually`, even after one has failed, and then throws the first failure. A failure that the
 * scenario's `fails` names is set aside, so that it cannot hide an unexpected one after it.
 */
export async function checkEventually(context: StepContext): Promise<void> {
  const errors: unknown[] = [];
  const check = async (finalStep: FinalStep) => {
    if (errors.length > 0) return checkAfterFailure(context, finalStep);
    try {
      await runFinalStep(context, finalStep, check, 'runStep');
    } catch (error) {
      context.failed(error, finalStep.step.at, GOALS_PATH);
      if (!context.setAsideIfKnown(finalStep.labels)) errors.push(error);
    }
  };

  for (const goal of context.scenario.eventually)
    for (const finalStep of stepsOfGoal(context, goal, { byHand: false })) await check(finalStep);
  if (errors.length > 0) throw errors[0];
}

/** These checks only add to the report. They are no steps of the result, which ends at its first failure. */
async function checkAfterFailure(context: StepContext, finalStep: FinalStep): Promise<void> {
  const { step } = finalStep;
  if (step.skip !== undefined || context.timeline.endedAt !== undefined) return;

  try {
    await runFinalStep(
      context,
      finalStep,
      (inner) => checkAfterFailure(context, inner),
      'runUnrecorded',
    );
  } catch (error) {
    if (!isStepError(error)) return context.timeline.end();

    const {
      expected,
      actual,
      matched,
      nearest = matched ?? actual,
      evidence = [],
      countedKinds = [],
    } = error instanceof StepFailure ? error.draft : {};
    const [title, message] = [translatableTitle(step), messageAt(error, 'message')];
    const failure = render({ title, at: step.at, message, expected, actual: nearest });
    context.otherFailures.push({ failure, evidence, countedKinds });

    const { fails } = context.scenario;
    const isAnyFailureExpected = fails?.by === 'expectation' && fails.step === undefined;
    context.observe({ kind: 'further-failure', check: title, isAnyFailureExpected }, step);
  }
}

export async function checkGoal(context: StepContext, goal: Goal, byHand = false): Promise<void> {
  const check = (finalStep: FinalStep): Promise<void> =>
    runFinalStep(context, finalStep, check, 'runStep');
  for (const finalStep of stepsOfGoal(context, goal, { byHand })) await check(finalStep);
}

function stepsOfGoal(
  context: StepContext,
  goal: Goal,
  { byHand }: { byHand: boolean },
): FinalStep[] {
  const scope = goalScope(context, byHand);
  return goal.steps.map((step) => ({ step, scope, labels: [goal, step].flatMap(labelsOf) }));
}

/** Hands each step of a group to `checkInner`, so that a failure in a shared file does not skip the rest of it. */
async function runFinalStep(
  context: StepContext,
  { step, scope, labels }: FinalStep,
  checkInner: (inner: FinalStep) => Promise<void>,
  run: 'runStep' | 'runUnrecorded',
): Promise<void> {
  if (step.verb !== 'steps' || step.skip !== undefined) {
    await context[run](step, scope);
    return;
  }

  const { steps, names } = openGroup({ context, step, scope });
  for (const inner of steps)
    await checkInner({
      step: inner,
      scope: { ...scope, names },
      labels: [...labels, ...labelsOf(inner)],
    });
  if (step.as !== undefined) scope.names.setHandle(step.as, { endedAt: context.timeline.now });
}

function goalScope({ names, scenario }: StepContext, byHand: boolean): StepScope {
  const terminal = scenario.exercise ? EXAMINER_TERMINAL : TERMINAL;
  return { names, path: GOALS_PATH, depth: 0, setup: false, byHand, terminal };
}

/** Returns a failure if a `sometimes` check never held. The failure is not recorded in the trace. */
export function sometimesFailure(
  sightings: readonly Sighting[],
  time: number,
): FailureDraft | undefined {
  const missed = sightings.find(({ seenMs }) => seenMs === undefined);
  if (!missed) return undefined;

  return {
    kind: 'sometimes',
    message: msg`[never-so] the check never passed: ${missed.check}`,
    at: missed.at,
    expected: msg`[failure-once] once: ${missed.check}`,
    actual: messageAt(missed, 'saw'),
    exit: 1,
    time,
  };
}

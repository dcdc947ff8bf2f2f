/** Changes one assertion of a scenario that has passed, so that the same run contradicts it. */

import type { StepResult } from '../../core/result/step.ts';
import { blankStep } from '../../core/scenario/blank.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import type { Check } from '../../core/scenario/step-parts.ts';

export interface Mutant<T> {
  readonly what: string;
  /** The line at which the run must fail. */
  readonly lines: readonly number[];
  readonly changed: T;
}

/** More than the round trips to the hosts that a step adds to the time that it observed. */
const JUST_US = 3_000;

export function mutantsOf(
  scenario: ScenarioModel,
  steps: readonly StepResult[],
): Mutant<ScenarioModel>[] {
  const results = new Map(
    steps.filter(({ setup }) => !setup).map((result) => [result.path, result]),
  );
  const goals = scenario.eventually.map((goal) =>
    inField(
      goal,
      'steps',
      inList(goal.steps, (step) => stepMutants(step, undefined)),
    ),
  );
  return [
    ...inField(scenario, 'timeline', listMutants(scenario.timeline, '', results)),
    ...inField(scenario, 'always', negations(scenario.always)),
    ...inField(scenario, 'never', negations(scenario.never)),
    ...inField(
      scenario,
      'eventually',
      inList(scenario.eventually, (_, at) => goals[at]!),
    ),
  ];
}

function listMutants(
  steps: readonly Step[],
  prefix: string,
  results: ReadonlyMap<string, StepResult>,
): Mutant<readonly Step[]>[] {
  return inList(steps, (step, at): Mutant<Step>[] => {
    const path = `${prefix}${at + 1}`;
    const result = results.get(path);
    if (!result || result.skipped !== undefined || step.orSkip) return [];
    if (step.verb === 'parallel')
      return inField(step, 'steps', listMutants(step.steps, `${path}.`, results));
    if (step.verb !== 'steps') return stepMutants(step, result);
    // The paths of a group with `choose`, or of a loop over a selector, do not tell which steps ran.
    const inner =
      step.choose === undefined && !step.over ? listMutants(step.steps, `${path}.`, results) : [];
    return [
      ...inField(step, 'steps', inner),
      ...inField(step, 'always', negations(step.always)),
      ...inField(step, 'never', negations(step.never)),
    ];
  });
}

function stepMutants(step: Step, result: StepResult | undefined): Mutant<Step>[] {
  const tighter = result ? tighterLimit(step, result) : [];
  if (step.verb !== 'expect' || step.screen) return tighter;
  const negated = inField(step, 'checks', negations(step.checks));
  if (!step.within) return negated;
  // Before a check becomes true, its negation holds. So ask for the negation at the moment when the step has passed.
  const afterwards = negated.map((mutant) => {
    const again = {
      ...mutant.changed,
      as: undefined,
      notBefore: undefined,
      within: undefined,
      throughout: undefined,
    };
    const group = { ...blankStep(step.at, 'steps'), always: [], never: [], names: 'open' } as const;
    return { ...mutant, changed: { ...group, verb: 'steps', steps: [step, again] } as Step };
  });
  return [...tighter, ...afterwards];
}

function tighterLimit(
  step: Step,
  { heldAfterMs, startMs, endMs, commands }: StepResult,
): Mutant<Step>[] {
  if (!('within' in step) || !step.within) return [];
  const lasted = step.verb === 'expect' ? (step.throughout ?? 0) : 0;
  const observed =
    heldAfterMs === undefined ? (endMs - startMs) * 1_000 - lasted : heldAfterMs * 1_000;
  // A repeated command is only known to have failed at its previous attempt.
  const { every } = step.within;
  const unseen = commands.map((one) =>
    one.attempts > 0 ? every + 2_000 * (one.endMs - one.startMs) : 0,
  );
  const max = Math.floor(observed - JUST_US - unseen.reduce((sum, time) => sum + time, 0));
  if (max <= 0) return [];
  const changed = { ...step, within: { ...step.within, min: 0, max } };
  const lines = [step.at, ...(step.verb === 'expect' ? step.checks.map(({ at }) => at) : [])];
  const printed =
    'result' in step ? step.result.at : step.verb === 'expect' ? step.screen?.result.at : undefined;
  return [
    {
      what: `${step.title}, within ${max} us`,
      lines: [...lines, printed ?? step.at].map(({ line }) => line),
      changed,
    },
  ];
}

function negations(checks: readonly Check[]): Mutant<readonly Check[]>[] {
  return inList(checks, (check): Mutant<Check>[] => {
    const { title, at } = check;
    return [
      {
        what: `not: ${title}`,
        lines: [at.line],
        changed: { kind: 'not', checks: [check], title, at },
      },
    ];
  });
}

function inList<T>(
  items: readonly T[],
  mutate: (item: T, at: number) => readonly Mutant<T>[],
): Mutant<readonly T[]>[] {
  return items.flatMap((item, at) =>
    mutate(item, at).map((mutant) => ({ ...mutant, changed: items.with(at, mutant.changed) })),
  );
}

function inField<T, K extends keyof T>(
  owner: T,
  key: K,
  mutants: readonly Mutant<T[K]>[],
): Mutant<T>[] {
  return mutants.map((mutant) => ({ ...mutant, changed: { ...owner, [key]: mutant.changed } }));
}

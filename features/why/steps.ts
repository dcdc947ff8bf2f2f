/** The steps, and the keys of `configure` steps, that an experiment can leave out. */

import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { MapNode, Span } from '../../core/plugin/values/source.ts';
import type { StepResult } from '../../core/result/step.ts';
import type { BegunStep } from '../../core/runner/collectors/progress.ts';
import { allSteps, type ScenarioModel, type Step } from '../../core/scenario/model.ts';
import type { StepSources } from '../../core/scenario/validate/scope-context.ts';
import { asList, entryOf } from '../../core/scenario/validate/shape.ts';

/** The steps that began in a run, in that order. One that was still running at the end has no result. */
export type StepsOfRun = ReadonlyMap<Step, StepResult | undefined>;

/** A line of the timeline. In a loop or a file of steps it runs in several rounds, each of which is a step. */
export interface StepCandidate {
  /** The steps that are left out together, and those of them that ran. */
  readonly steps: readonly Step[];
  readonly ran: readonly Step[];
  /** Set if only this key of a `configure` is left out. */
  readonly key?: string;
  readonly at: Span;
  /** Set if it is one of several rounds; the first is 1. */
  readonly round?: number;
  /** Each of its rounds alone, if there are several. */
  readonly rounds?: readonly StepCandidate[];
}

export function stepsOfRun(
  { timeline }: ScenarioModel,
  begun: readonly BegunStep[],
  results: readonly StepResult[],
): StepsOfRun {
  const steps = allSteps(timeline);
  const byPath = new Map(results.map((result) => [result.path, result]));
  return new Map(begun.map(({ path, index }) => [steps[index]!, byPath.get(path)]));
}

/** Lists the steps that act and have run. A check changes nothing, so leaving it out would show nothing. */
export function stepCandidates(
  { timeline }: ScenarioModel,
  sources: StepSources,
  run: StepsOfRun,
): StepCandidate[] {
  const actions = [...run.keys()].filter(isAction);
  const unfailedActions = actions.filter((step) => run.get(step)?.passed !== false);
  // Keep trailing waits. Without them, the check might pass just because it runs before the failure occurs.
  const lastNonWait = unfailedActions.findLastIndex(({ verb }) => verb !== 'wait');
  const removable = new Set(unfailedActions.slice(0, lastNonWait + 1));
  const byLine = new Map(
    groupBy(allSteps(timeline), placeOf).map((sameLine) => [placeOf(sameLine[0]!), sameLine]),
  );

  return groupBy(actions, placeOf).flatMap((begun) => {
    const ran = begun.filter((step) => removable.has(step));
    if (ran.length === 0) return [];

    // Remove all iterations of the line, since another run may reach different ones. If an iteration must stay, such as
    // the one that failed, remove only the chosen ones.
    const steps = ran.length < begun.length ? ran : byLine.get(placeOf(ran[0]!))!;
    const line = { steps, ran, at: ran[0]!.at };
    const keys = keysOf(line, sources);
    // Each key of a `configure` is a candidate. So is the whole line, unless that would only repeat its single key.
    return (keys.length === 1 ? keys : [...keys, line]).map((part) => withRounds(part, begun));
  });
}

function isAction(step: Step): boolean {
  if (step.verb === 'wait') return 'duration' in step.until;
  return !('steps' in step) && step.verb !== 'expect' && step.verb !== 'let';
}

/** Each key of a `configure`. */
function keysOf(line: StepCandidate, sources: StepSources): StepCandidate[] {
  const namesIn = (step: Step) =>
    step.verb === 'configure' ? [...Object.keys(step.set), ...step.unset] : [];
  return unique(line.ran.flatMap(namesIn)).map((key) => {
    const ran = line.ran.filter((step) => namesIn(step).includes(key));
    return { ...line, ran, key, at: placeOfKey(key, sources.get(ran[0]!)) ?? line.at };
  });
}

function placeOfKey(key: string, source: MapNode | undefined): Span | undefined {
  const [set, unset] = ['set', 'unset'].map((word) => source && entryOf(source, word)?.value);
  const removed = (unset ? asList(unset) : []).find(
    (node) => node.kind === 'scalar' && node.text === key,
  );
  return removed?.at ?? (set?.kind === 'map' ? entryOf(set, key)?.keyAt : undefined);
}

function withRounds(line: StepCandidate, begun: readonly Step[]): StepCandidate {
  if (begun.length === 1) return line;
  const rounds = line.ran.map((step) => ({
    ...line,
    steps: [step],
    ran: [step],
    round: begun.indexOf(step) + 1,
  }));
  return rounds.length === 1 ? { ...rounds[0]!, steps: line.steps } : { ...line, rounds };
}

/**
 * Replaces each step with a pause as long as it took in `run`, so that later steps keep their numbers and
 * roughly their times. Undefined if another step needs its output.
 *
 * An omitted `wait` becomes a pause of zero length, since its duration is its whole effect. A `heal` or `wait` that
 * refers to an omitted step's handle becomes a pause too. If a fault is omitted, any other `heal` may find nothing to
 * heal, so it is allowed to skip. The `heal` that has failed is not, since skipping it would count as a pass.
 */
export function withoutSteps(
  scenario: ScenarioModel,
  candidates: readonly StepCandidate[],
  run: StepsOfRun,
): ScenarioModel | undefined {
  const omittedSteps = candidates
    .filter(({ key }) => key === undefined)
    .flatMap(({ steps }) => steps);
  if (omittedSteps.some((step) => isOutputUsed(step, scenario))) return undefined;

  const leftOut = new Set(omittedSteps);
  const lacksFault = omittedSteps.some(({ verb }) => verb === 'fault');

  /** A name can be bound again, so this follows the steps in their order. */
  const lostHandles = new Set<string | undefined>();
  const rewrite = (step: Step): Step => {
    if ('steps' in step) return { ...step, steps: step.steps.map(rewrite) };
    if (leftOut.has(step)) {
      if (step.as !== undefined) lostHandles.add(step.as);
      return pauseFor(step, step.verb === 'wait' ? undefined : run.get(step));
    }
    if (lostHandles.has(awaitedHandle(step))) return pauseFor(step, run.get(step));

    lostHandles.delete(step.as);
    const hasFailed = run.get(step)?.passed === false;
    if (step.verb === 'heal' && lacksFault && !hasFailed) return { ...step, orSkip: true };
    return step.verb === 'configure' ? withoutKeys(step, candidates) : step;
  };

  return { ...scenario, timeline: scenario.timeline.map(rewrite) };
}

/** Whether a placeholder such as `${{ NAME.stdout }}` refers to the step's handle. */
function isOutputUsed({ verb, as }: Step, { timeline, eventually }: ScenarioModel): boolean {
  if (as === undefined || verb === 'fault') return false;
  return JSON.stringify([timeline, eventually]).replaceAll(' ', '').includes(`\${{${as}.`);
}

function awaitedHandle(step: Step): string | undefined {
  if (step.verb === 'heal' && step.word === undefined) return step.handle;
  return step.verb === 'wait' && 'handle' in step.until ? step.until.handle : undefined;
}

function pauseFor(step: Step, result: StepResult | undefined): Step<'wait'> {
  const duration = result ? Math.round(1_000 * (result.endMs - result.startMs)) : 0;
  // Change the title, or `FailedCheck` could mistake the pause for the failed step.
  return {
    ...step,
    verb: 'wait',
    title: 'left out',
    subject: undefined,
    until: { duration },
    within: undefined,
  };
}

function withoutKeys(step: Step<'configure'>, candidates: readonly StepCandidate[]): Step {
  const stepCandidates = candidates.filter(({ steps }) => steps.includes(step));
  const stays = (name: string) => !stepCandidates.some(({ key }) => key === name);
  const set = Object.fromEntries(Object.entries(step.set).filter(([key]) => stays(key)));
  return { ...step, set, unset: step.unset.filter(stays) };
}

function placeOf({ at }: Step): string {
  return `${at.file}:${at.line}:${at.column}`;
}

/** The steps of a timeline in the order in which they run, regardless of groups, shared files and loops. */

import { unique } from '../../base/util/lists.ts';
import { allSteps, type ScenarioModel, type Step } from '../../scenario/model.ts';

const SLEEP_COMMAND = /^\s*sleep +[\d.]+[smhd]?\s*$/;

const ACTIONS: readonly Step['verb'][] = [
  'fault',
  'heal',
  'accept-loss',
  'run',
  'type',
  'transcript',
  'write',
  'configure',
];

export function isAction({ verb }: Step): boolean {
  return ACTIONS.includes(verb);
}

/** Like `isAction`, except that a command line which only sleeps is a wait. */
export function changesCluster(step: Step): boolean {
  return isAction(step) && !(step.verb === 'run' && SLEEP_COMMAND.test(step.text));
}

/** The top-level steps of `timeline`, and then those of `eventually`. */
export function stepsAfterSetup({ timeline, eventually }: ScenarioModel): Step[] {
  return [...timeline, ...eventually.flatMap(({ steps }) => steps)];
}

export class StepOrder {
  private steps: readonly Step[] = [];
  private places: ReadonlyMap<Step, number> = new Map();
  /** The groups that have yet to select their steps (loops over a selector, and `choose`), each with its first step. */
  private readonly undecided = new Map<Step<'steps'>, Step | undefined>();
  /** The handle of each group that has one, with the steps of that group. */
  private readonly namedGroups: { readonly handle: string; readonly steps: Set<Step> }[] = [];

  constructor(timeline: readonly Step[]) {
    this.setSteps(flatten(timeline));
    for (const step of allSteps(timeline)) {
      if (step.verb === 'steps' && (step.over ?? step.choose) !== undefined)
        this.undecided.set(step, flatten(step.steps)[0]);
      if ('steps' in step && step.as !== undefined)
        this.namedGroups.push({ handle: step.as, steps: new Set(flatten(step.steps)) });
    }
  }

  has(step: Step): boolean {
    return this.places.has(step);
  }

  /** Replaces the steps that a group might run with those that it has selected. */
  select(group: Step<'steps'>, selected: readonly Step[]): void {
    const firstUndecided = this.undecided.get(group);
    const place = firstUndecided && this.places.get(firstUndecided);
    this.undecided.delete(group);
    if (place === undefined) return;
    const after = this.steps.slice(place + flatten(group.steps).length);
    this.setSteps([...this.steps.slice(0, place), ...flatten(selected), ...after]);
  }

  /** The steps after the last fault, if each of them is an `expect` without `within` or `for`. */
  immediateLastChecks(): Step[] {
    const isImmediate = (step: Step) =>
      step.verb === 'expect' && !step.screen && !step.within && step.throughout === undefined;
    const last = this.steps.findLastIndex((step) => !isImmediate(step));
    return this.steps[last]?.verb === 'fault' ? this.steps.slice(last + 1) : [];
  }

  /** This step and those after it, up to the first fault that follows a step other than an action. */
  untilNextFault(step: Step): Step[] {
    const remainingSteps = this.steps.slice(this.places.get(step));
    const end = remainingSteps.findIndex(
      ({ verb }, at) => verb === 'fault' && at > 0 && !changesCluster(remainingSteps[at - 1]!),
    );
    return end === -1 ? remainingSteps : remainingSteps.slice(0, end);
  }

  /**
   * Returns the `expect` steps that test this action. They lie between its series of consecutive actions and the next
   * action, or their `since` names a step in that range.
   *
   * In "kill A (as: hit), kill B, expect X, heal, expect Y since hit, expect Z", the first kill is tested by X and Y.
   * There, `afterActions` is the index of X, and `end` that of the heal.
   */
  checksAfter(action: Step): Step<'expect'>[] {
    const { steps } = this;
    const place = this.places.get(action)!;
    let afterActions = place;
    while (steps[afterActions] && isAction(steps[afterActions]!)) afterActions++;

    const followingSteps = untilAction(steps, afterActions);
    const end = afterActions + followingSteps.length;
    const handles = steps.slice(place, end).flatMap((step) => this.handlesOf(step));

    // `end + 1` includes the next action: if it opens a group, another round that starts with checks may run first.
    const adjacent = new Set([
      ...followingSteps,
      ...this.possibleStarts(steps.slice(place + 1, end + 1)),
    ]);
    const candidates = handles.length > 0 ? steps.slice(afterActions) : [];

    return unique([...adjacent, ...candidates]).filter((step): step is Step<'expect'> => {
      if (step.verb !== 'expect' || step.screen) return false;
      const since = step.within?.since;
      return since === undefined ? adjacent.has(step) : handles.includes(since);
    });
  }

  /**
   * For the groups that begin at one of `steps` and have yet to select their rounds: returns each round's steps before
   * its first action, since any round may come first.
   */
  private possibleStarts(steps: readonly Step[]): Step[] {
    return [...this.undecided]
      .filter(([, first]) => first && steps.includes(first))
      .flatMap(([group]) => group.steps.flatMap((round) => untilAction(flatten([round]), 0)));
  }

  private handlesOf(step: Step): string[] {
    const groupHandles = this.namedGroups.flatMap(({ handle, steps }) =>
      steps.has(step) ? handle : [],
    );
    return step.as === undefined ? groupHandles : [step.as, ...groupHandles];
  }

  private setSteps(steps: readonly Step[]): void {
    this.steps = steps;
    this.places = new Map(steps.map((step, at) => [step, at]));
  }
}

function flatten(steps: readonly Step[]): Step[] {
  return allSteps(steps).filter(
    (step) => !('steps' in step) && step.verb !== 'let' && step.skip === undefined,
  );
}

function untilAction(steps: readonly Step[], from: number): Step[] {
  let end = from;
  while (steps[end] && !isAction(steps[end]!)) end++;
  return steps.slice(from, end);
}

/** The verbs that type into a terminal. */
export const TYPING_VERBS: readonly Step['verb'][] = ['run', 'type', 'transcript'];

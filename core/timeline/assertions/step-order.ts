/** The steps of a timeline in the order in which they run, regardless of groups, shared files and loops. */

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

  constructor(timeline: readonly Step[]) {
    this.setSteps(flatten(timeline));
    for (const step of allSteps(timeline)) {
      if (step.verb === 'steps' && (step.over ?? step.choose) !== undefined)
        this.undecided.set(step, flatten(step.steps)[0]);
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

  /** This step and those after it, up to the first fault that follows a step other than an action. */
  untilNextFault(step: Step): Step[] {
    const remainingSteps = this.steps.slice(this.places.get(step));
    const end = remainingSteps.findIndex(
      ({ verb }, at) => verb === 'fault' && at > 0 && !changesCluster(remainingSteps[at - 1]!),
    );
    return end === -1 ? remainingSteps : remainingSteps.slice(0, end);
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

/** The verbs that type into a terminal. */
export const TYPING_VERBS: readonly Step['verb'][] = ['run', 'type', 'transcript'];

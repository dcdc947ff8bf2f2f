/** Edits of a storm's steps, from which the shrinker builds its candidates. */

import { createWaitAction, isHold, parseMicrosOrZero, type StormAction } from '../storm/storm.ts';
import type { Trial } from '../trial.ts';

export function isFault({ kind }: StormAction): boolean {
  return kind !== undefined;
}

/** Whether the step holds a call for as long as its caller is paused. The failure may need only that. */
export function isLongHold(action: StormAction): boolean {
  return isHold(action) && action.step.for === undefined;
}

export function withOnlyHold(
  actions: readonly StormAction[],
  link: StormAction['link'],
): StormAction[] {
  return actions
    .filter((action) => action.link !== link || !isFault(action))
    .map((action) =>
      action.link === link && isLongHold(action) ? { ...action, kind: 'hold-call' } : action,
    );
}

/**
 * Removes a step with its dependants. Removing a fault also removes the steps that time and heal it. Removing one
 * timing step removes the other timing steps of that link.
 */
export function withoutStep(actions: readonly StormAction[], droppedIndex: number): StormAction[] {
  const { link, step, kind } = actions[droppedIndex]!;
  const isOfLink = (action: StormAction) =>
    link !== undefined && action.link === link && (kind !== undefined || !isFault(action));
  const heals = (action: StormAction) => step.as !== undefined && action.step.heal === step.as;
  return actions
    .filter((action, at) => at !== droppedIndex && !isOfLink(action) && !heals(action))
    .map((action) => (link && action.link === link ? { ...action, link: undefined } : action));
}

export function withoutKey(action: StormAction, key: string): StormAction {
  const { [key]: _, ...step } = action.step;
  return key in action.step && !action.isOwn ? { ...action, step } : action;
}

export function withJoinedWaits(actions: readonly StormAction[]): StormAction[] {
  const plainWaitMs = (action: StormAction | undefined) =>
    action && Object.keys(action.step).length === 1
      ? parseMicrosOrZero(action.step.wait) / 1_000
      : 0;
  return actions.reduce<StormAction[]>((joined, action) => {
    const [previousWaitMs, waitMs] = [plainWaitMs(joined.at(-1)), plainWaitMs(action)];
    return previousWaitMs > 0 && waitMs > 0
      ? joined.with(-1, createWaitAction(previousWaitMs + waitMs))
      : joined.concat(action);
  }, []);
}

/** Removes steps that were skipped or come after the failure. A wait that timed out becomes a fixed delay. */
export function stepsThatRan({ storm, result }: Trial): StormAction[] {
  return storm.actions.flatMap((action, at) => {
    const stepResult = result.steps.find(({ path }) => path === `${at + 1}`);
    const hasPreviousStepRun = result.steps.some(({ path }) => path === `${at}`);
    if (!stepResult) return at === 0 || hasPreviousStepRun ? action : [];
    if (stepResult.skipped === undefined) return action;
    return 'wait' in action.step
      ? createWaitAction(parseMicrosOrZero(action.step.within) / 1_000)
      : [];
  });
}

/** Removes the steps after the moment of the failure. They can have run, because a history is checked only at the end. */
export function stepsUntilFailure({ storm, result }: Trial): StormAction[] {
  const { atMs } = result.failure!;
  const ended = result.steps.filter(({ setup, endMs }) => !setup && endMs <= atMs);
  const lastEndedStep = Math.max(0, ...ended.map(({ path }) => Number.parseInt(path, 10)));
  return storm.actions.filter((action, at) => action.isOwn || at <= lastEndedStep);
}

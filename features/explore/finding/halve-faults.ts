/**
 * Removes many faults of a storm at once. A run costs about as much as its storm is long, so faults go with their waits.
 *
 * An "episode" is a fault with the steps that time it, and the waits, restarts and checks up to the next episode.
 */

import { halves, unique } from '../../../core/base/util/lists.ts';
import {
  drawnFaults,
  pacedWaitsOf,
  type Storm,
  type StormAction,
  withoutActions,
} from '../storm/storm.ts';
import { withRotatedHosts } from './host-sets.ts';
import { pinRandomSelectors } from './pin-selectors.ts';
import type { SmallestStorm } from './smallest-storm.ts';
import { isFault, stepsUntilFailure } from './step-edits.ts';

type Episode = readonly StormAction[];

/** Up to this many faults, it is cheaper to remove them one by one. */
const FEW_FAULTS = 4;
/** When the harmless start of a storm is cut, its last episodes stay, since they may prepare the failure. */
const OVERLAP_EPISODES = 2;

/** Whether this is a paced storm with more faults than a bug usually needs. */
export function hasManyFaults(storm: Storm): boolean {
  return pacedWaitsOf(storm) !== undefined && drawnFaults(storm).length > FEW_FAULTS;
}

/** Makes the few cuts that remove the most faults per run. */
export async function narrowToFailure(best: SmallestStorm): Promise<void> {
  await cutEnds(best);
  await dropKinds(best);
}

/**
 * Bisects for the last fault that matters. A prefix repeats the run exactly, so this works however much the failure
 * depends on timing. If a prefix passes, the storm is also tried without it, until that proves to be too much.
 */
async function cutEnds(best: SmallestStorm): Promise<void> {
  const countUntilFailure = () => episodesOf(stepsUntilFailure(best.trial)).length;

  let harmlessCount = 0;
  let mayCutStart = true;
  while (countUntilFailure() - harmlessCount > FEW_FAULTS) {
    const count = countUntilFailure();
    const middle = Math.floor((harmlessCount + count) / 2);
    if (await best.tryChange(keepEpisodes(best, 0, middle))) continue;

    const start = middle - OVERLAP_EPISODES;
    mayCutStart &&= start > 0 && (await best.tryChange(keepEpisodes(best, start, count)));
    harmlessCount = mayCutStart ? OVERLAP_EPISODES : middle;
  }
  await best.tryChange(keepEpisodes(best, 0, countUntilFailure()));
}

/** A bug seldom needs every kind of fault in its storm. The waits stay, so that the other faults keep their times. */
async function dropKinds(best: SmallestStorm): Promise<void> {
  for (const kind of unique(drawnFaults(best.storm).map((fault) => fault.kind))) {
    const storm = pinnedStorm(best);
    const faults = drawnFaults(storm);
    const dropped = faults.filter((fault) => fault.kind === kind && !fault.link);
    if (dropped.length > 1 && dropped.length < faults.length)
      await best.tryChange(withoutFaults(storm, dropped));
  }
}

/** The first of several faults may only have made another host the leader. Then the others do, on other hosts. */
export async function dropChangeOfLeader(best: SmallestStorm): Promise<void> {
  if (drawnFaults(best.storm).length <= 2) return;
  await best.tryAny(withRotatedHosts(keepEpisodes(best, 1), best.subject));
}

/** A random selector depends on the position of its step, so it is pinned before an earlier step goes. */
function pinnedStorm({ trial: { storm, coverage } }: SmallestStorm): Storm {
  return coverage ? pinRandomSelectors(storm, coverage) : storm;
}

function keepEpisodes(best: SmallestStorm, start: number, end?: number): Storm {
  const storm = start === 0 ? best.storm : pinnedStorm(best);
  const episodes = episodesOf(storm.actions);
  const kept = episodes.slice(start, end);
  return withoutFaults(storm, episodes.filter((episode) => !kept.includes(episode)).flat());
}

/** Delta debugging: removes halves, quarters and then single episodes. */
export async function dropRanges(best: SmallestStorm): Promise<void> {
  const dropHalves = async (episodes: readonly Episode[]): Promise<void> => {
    for (const half of halves(episodes))
      if (!(await best.tryChange(withoutEpisodes(best.storm, half)))) await dropHalves(half);
  };
  await dropHalves(episodesOf(best.storm.actions));
}

/** One `heal` of each kind stays if there are earlier faults, since it may end those too. */
function withoutEpisodes(storm: Storm, episodes: readonly Episode[]): Storm {
  const actions = episodes.flat();
  const isAtStart = actions.includes(drawnFaults(storm)[0]!);
  const stays = (action: StormAction) =>
    !isAtStart &&
    action.step.heal !== undefined &&
    action === actions.find(({ step }) => step.heal === action.step.heal);
  return withoutFaults(
    storm,
    actions.filter((action) => !stays(action)),
  );
}

/** Removes these actions, and the steps that heal them by name. */
export function withoutFaults(storm: Storm, actions: readonly StormAction[]): Storm {
  const handles = actions.flatMap(({ step }) => step.as ?? []);
  return withoutActions(
    storm,
    (action) => actions.includes(action) || handles.includes(action.step.heal ?? ''),
  );
}

/** The user's steps, and those before the first fault, belong to no episode. */
function episodesOf(actions: readonly StormAction[]): Episode[] {
  const episodes: StormAction[][] = [[]];
  for (const action of actions.filter(({ isOwn }) => !isOwn)) {
    const current = episodes.at(-1)!;
    if (isFault(action)) {
      const timingIndex = current.findLastIndex((earlier) => !timesFault(earlier, action)) + 1;
      episodes.push([...current.splice(timingIndex), action]);
    } else current.push(action);
  }
  return episodes.slice(1);
}

function timesFault(action: StormAction, fault: StormAction): boolean {
  if (isFault(action) || action.isWarmUp) return false;
  return action.link ? action.link === fault.link : typeof action.step.wait === 'object';
}

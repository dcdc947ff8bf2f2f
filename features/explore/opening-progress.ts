/** Finds how much of the opening a search has left untried. */

import { unique } from '../../core/base/util/lists.ts';
import type { Coverage, Exploration, UnfinishedOpening } from './exploration.ts';
import type { OpeningStorm } from './storm/storm.ts';

/** The keys of `coverage.opening` that these storms cover. */
export function openingCases(storms: readonly OpeningStorm[]): string[] {
  return unique(storms.flatMap((storm) => storm.items ?? storm).map(({ opening }) => opening));
}

/**
 * A storm that has run counts even if its fault did not strike, since a longer search would not run it again.
 *
 * @param share the storms of the opening that this shard has to run
 * @param ranStorms the names of those that have run
 */
export function findUnfinishedOpening(
  share: readonly OpeningStorm[],
  ranStorms: ReadonlySet<string>,
): UnfinishedOpening | undefined {
  const total = openingCases(share).length;
  const untried = openingCases(share).filter((name) => !ranStorms.has(name)).length;
  if (untried === 0) return undefined;

  return { untried, total, progress: (total - untried) / total };
}

export function mergeUnfinishedOpenings(
  shards: readonly Exploration[],
  { opening = {} }: Coverage,
): UnfinishedOpening | undefined {
  const parts = shards.flatMap(({ unfinishedOpening }) => unfinishedOpening ?? []);
  if (parts.length === 0) return undefined;

  return {
    untried: parts.reduce((sum, { untried }) => sum + untried, 0),
    total: Object.keys(opening).length,
    progress: Math.min(...parts.map(({ progress }) => progress)),
  };
}

/** `--shard`: one machine's part of the plays, and the id by which `merge-reports` knows the sweep. */

import { createHash } from 'node:crypto';
import { wordsOf } from '../../../pool/play.ts';
import type { Shard } from '../../../report/reporter.ts';
import type { Selection } from '../../selection/selection.ts';

/** Deals the plays in turn, so that each shard gets some of each scenario. */
export function shardOf(
  whole: Selection,
  { index, count }: Shard,
  sources: ReadonlyMap<string, string>,
): Selection {
  const plays = whole.plays.filter((_, at) => at % count === index - 1);
  const note = `shard ${index} of ${count}: ${plays.length} of ${whole.plays.length} plays`;
  const hash = createHash('sha256');
  for (const play of whole.plays) hash.update(JSON.stringify([play.scenario.name, wordsOf(play)]));
  // A checkout on Windows may have other line ends.
  const texts = [...sources.values()].map((text) => text.replaceAll('\r\n', '\n'));
  for (const text of texts.sort()) hash.update(text);
  return {
    ...whole,
    plays,
    notes: [...whole.notes, note],
    sweepId: hash.digest('hex').slice(0, 16),
  };
}

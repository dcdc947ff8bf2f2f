/** `--shard`: selects one machine's share of the runs, and computes the sweep id for `merge-reports`. */

import { createHash } from 'node:crypto';
import { replayArguments } from '../../../pool/planned-run.ts';
import type { Shard } from '../../../report/reporter.ts';
import type { Selection } from '../../selection/selection.ts';

/** Splits the runs round-robin, so that each shard gets some of each scenario. */
export function selectShard(
  whole: Selection,
  { index, count }: Shard,
  sources: ReadonlyMap<string, string>,
): Selection {
  const runs = whole.runs.filter((_, at) => at % count === index - 1);
  const note = `shard ${index} of ${count}: ${runs.length} of ${whole.runs.length} runs`;
  const hash = createHash('sha256');
  for (const run of whole.runs)
    hash.update(JSON.stringify([run.scenario.name, replayArguments(run)]));
  // Normalize line endings, so that a Windows checkout gives the same hash.
  const texts = [...sources.values()].map((text) => text.replaceAll('\r\n', '\n'));
  for (const text of texts.sort()) hash.update(text);
  const sweepId = hash.digest('hex').slice(0, 16);
  return { ...whole, runs, notes: [...whole.notes, note], sweepId };
}

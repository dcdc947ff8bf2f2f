/** `--shard`: selects one machine's share of the runs, and computes the fingerprints that `merge-reports` compares. */

import { type PlannedRun, replayArguments } from '../../../core/runner/planned-run.ts';
import { InputFingerprints } from '../../../core/scenario/fingerprint/inputs.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { Shard } from '../../../report/reporter.ts';
import type { Selection } from '../../selection/selection.ts';

/** Splits the runs round-robin, so that each shard gets some of each scenario. */
export function selectShard(
  whole: Selection,
  { index, count }: Shard,
  loaded: LoadedFiles,
): Selection {
  const runs = whole.runs.filter((_, at) => at % count === index - 1);
  const note = `shard ${index} of ${count}: ${runs.length} of ${whole.runs.length} runs`;
  const commands = whole.runs.map((run) =>
    JSON.stringify([run.scenario.name, replayArguments(run)]),
  );
  const sweepId = new InputFingerprints().ofShards(loaded, commands);
  return { ...whole, runs, notes: [...whole.notes, note], sweepId };
}

/** Reports without `--shard` may have different scenarios, so each scenario gets its own fingerprint. */
export function fingerprintScenarios(runs: readonly PlannedRun[]): Record<string, string> {
  const { ofScenario } = new InputFingerprints();
  return Object.fromEntries(
    runs.map(({ scenario }) => [`${scenario.file}: ${scenario.name}`, ofScenario(scenario)]),
  );
}

/** Merges the explorations of several shards, for `merge-reports`. */

import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import { noteFields, notesOf } from '../trials/diagnostic.ts';
import { harmId } from '../trials/harm.ts';
import { addCoverage, untestedScenario } from './coverage.ts';
import type { Exploration, StormFinding } from './exploration.ts';

export function combineShardExplorations(shards: readonly Exploration[]): Exploration {
  const sum = (value: (exploration: Exploration) => number) =>
    shards.reduce((all, shard) => all + value(shard), 0);

  // For each cause, keep the finding with the fewest steps, or the earliest on a tie, and add up the storms.
  const byCause = new Map<string, StormFinding>();
  const found = shards.flatMap(({ findings }) => findings);
  for (const finding of found.toSorted((a, b) => a.first - b.first)) {
    const known = byCause.get(finding.cause);
    const isSmaller = (finding.scenario?.steps ?? 0) < (known?.scenario?.steps ?? 0);
    const storms = finding.storms + (known?.storms ?? 0);
    byCause.set(finding.cause, { ...(known && !isSmaller ? known : finding), storms });
  }

  const listed = shards.flatMap(({ otherHarms = [] }) => otherHarms);
  const otherHarms = groupBy(listed, harmId).map((group) => ({
    ...group.reduce((most, harm) => (harm.amount > most.amount ? harm : most)),
    runs: group.reduce((all, { runs }) => all + runs, 0),
  }));
  const coverage = shards.map((shard) => shard.coverage).reduce(addCoverage);
  const unreached = untestedScenario(coverage);
  const inconclusive = sum((shard) => shard.inconclusive ?? 0);

  return {
    ...shards[0]!,
    shard: undefined,
    passed: shards.every(({ passed }) => passed) && !unreached,
    untested: shards.find(({ untested }) => untested)?.untested ?? unreached,
    interrupted: shards.some(({ interrupted }) => interrupted),
    storms: sum(({ storms }) => storms),
    failed: sum(({ failed }) => failed),
    ...(inconclusive > 0 && { inconclusive }),
    wallTimeMs: Math.max(...shards.map(({ wallTimeMs }) => wallTimeMs)),
    longestFaultMs: maxBy(shards, ({ longestFaultMs = 0 }) => longestFaultMs)!.longestFaultMs,
    findings: [...byCause.values()],
    ...(otherHarms.length > 0 && { otherHarms }),
    coverage,
    ...noteFields(shards.flatMap(notesOf)),
  };
}

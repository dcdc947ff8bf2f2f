/** Merges the explorations of several shards, for `merge-reports`. */

import { groupBy, maxBy } from '../../core/base/util/lists.ts';
import { noteFields, notesOf } from '../trials/diagnostic.ts';
import { harmId } from '../trials/harm.ts';
import type { OtherHarm } from '../trials/verdict.ts';
import { addCoverage, untestedScenario } from './coverage.ts';
import type { Exploration, StormFinding } from './exploration.ts';
import { mergeUnfinishedOpenings } from './opening-progress.ts';

export function combineShardExplorations(shards: readonly Exploration[]): Exploration {
  const otherHarms = mergeOtherHarms(shards);
  const coverage = shards.map((shard) => shard.coverage).reduce(addCoverage);
  const unreached = untestedScenario(coverage);
  const inconclusive = totalOf(shards, 'inconclusive');

  return {
    ...shards[0]!,
    shard: undefined,
    passed: shards.every(({ passed }) => passed) && !unreached,
    untested: shards.find(({ untested }) => untested)?.untested ?? unreached,
    unfinishedOpening: mergeUnfinishedOpenings(shards, coverage),
    interrupted: shards.some(({ interrupted }) => interrupted),
    storms: totalOf(shards, 'storms'),
    failed: totalOf(shards, 'failed'),
    ...(inconclusive > 0 && { inconclusive }),
    wallTimeMs: Math.max(...shards.map(({ wallTimeMs }) => wallTimeMs)),
    longestFaultMs: maxBy(shards, ({ longestFaultMs = 0 }) => longestFaultMs)!.longestFaultMs,
    findings: mergeFindings(shards),
    ...(otherHarms.length > 0 && { otherHarms }),
    coverage,
    ...noteFields(shards.flatMap(notesOf)),
  };
}

/** For each cause, keeps the finding with the fewest steps, or the earliest on a tie, and adds up the storms. */
function mergeFindings(shards: readonly Exploration[]): StormFinding[] {
  const findings = shards.flatMap((shard) => shard.findings).sort((a, b) => a.first - b.first);

  return groupBy(findings, ({ cause }) => cause).map((group) => {
    const shortest = maxBy(group, ({ scenario }) => -(scenario?.steps ?? 0))!;
    return { ...shortest, storms: totalOf(group, 'storms') };
  });
}

function mergeOtherHarms(shards: readonly Exploration[]): OtherHarm[] {
  const harms = shards.flatMap(({ otherHarms = [] }) => otherHarms);

  return groupBy(harms, harmId).map((group) => {
    const largest = maxBy(group, ({ amount }) => amount)!;
    return { ...largest, runs: totalOf(group, 'runs') };
  });
}

function totalOf<Key extends string>(
  items: readonly Partial<Record<Key, number | undefined>>[],
  key: Key,
): number {
  return items.reduce((total, item) => total + (item[key] ?? 0), 0);
}

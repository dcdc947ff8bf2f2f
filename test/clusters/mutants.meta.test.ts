/**
 * No assertion of a shipped scenario is idle: the scenario fails if a `within` is set just below the time that was
 * observed, or if a check is negated. `EVERY_SCENARIO=1` also tries the slow scenarios, and all cells of a matrix.
 */

import { expect, test } from 'vitest';
import { play } from '../support/ways.ts';
import { mutantsOf } from './mutants.ts';
import { scenarios } from './scenarios.ts';

/** Runs of Hadoop cost twenty times as much, so these stand for the others. */
const OF_HADOOP = /(ha-hdfs\/failover|resourcemanager-killed|master-stopped)\.yaml$/;
/** Each of its mutants takes a second. Other scenarios have the same workload and measures. */
const SLOW = 'clusters/zk-ensemble/counters.yaml';

const chosen = scenarios.filter(({ file, cluster, exercise, fails, tags }, at) => {
  if (exercise || fails) return false;
  if (process.env.EVERY_SCENARIO) return true;
  // The cells of a matrix share their assertions.
  const before = scenarios[at - 1];
  if (file === SLOW || (before?.file === file && !before.fails)) return false;
  return (
    OF_HADOOP.test(file) || !(cluster.plugins.includes('hadoop-common') || tags.includes('long'))
  );
});

for (const scenario of chosen) {
  test(`${scenario.file}: ${scenario.name}`, { timeout: 3_600_000 }, async () => {
    const { result } = await play(scenario, scenario.seed);
    expect(result.failure?.message).toBeUndefined();
    const survivors = [];
    for (const { what, lines, changed } of mutantsOf(scenario, result.steps)) {
      const { failure } = (await play(changed, scenario.seed)).result;
      const isCaught = failure?.exit === 1 && lines.includes(failure.at.line);
      if (!isCaught) survivors.push(`line ${lines[0]}, ${what}: ${failure?.message ?? 'passed'}`);
    }
    expect(survivors).toEqual([]);
  });
}

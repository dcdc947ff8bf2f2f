/** The wall time of one failover of each system, simulated and on the real software, from `quorate compare`. */

import { spawnSync } from 'node:child_process';
import type { ScenarioComparison } from '../cli/commands/compare/comparison.ts';
import type { TimesBeside } from './beside-turmoil.ts';
import { CLI, SOURCES } from './places.ts';

/** The scenarios below `clusters/`. */
const COMPARED = [
  'zk-ensemble/leader-killed.yaml',
  'ha-hdfs/failover.yaml',
  'yarn-ha/resourcemanager-killed.yaml',
  'hbase/regionserver-killed.yaml',
];

/** @throws Error if a scenario cannot run on the real software, or fails on either side */
export function* besideSoftware(): Generator<TimesBeside> {
  for (const name of COMPARED) {
    const words = [CLI, 'compare', `clusters/${name}`, '--json'];
    const options = { cwd: SOURCES, encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
    const { stdout, stderr } = spawnSync(process.execPath, words, options);
    const [{ real, simulated, why } = {}]: Partial<ScenarioComparison>[] = JSON.parse(
      stdout || '[]',
    );
    if (!real?.outcome.passed || !simulated?.passed)
      throw new Error(`${name} did not pass on both sides. ${why ?? stderr}`);
    yield { name, oursMs: real.simulationMs, theirsMs: real.outcome.wallTimeMs };
  }
}

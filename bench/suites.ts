/** Inputs for the benchmarks of whole suites and of `merge-reports`. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packRuns } from '../report/reporters/blob.ts';
import type { JsonReport } from '../report/reporters/json.ts';
import { CLI, SOURCES, temporaryDirectory } from './places.ts';
import { run } from './processes.ts';

const SUITE = {
  'zk-ensemble': ['lab', 'leader-killed', 'leader-paused', 'majority-lost', 'power-cut'],
  'ha-hdfs': [
    'failover',
    'graceful-failover',
    'namenode-dies',
    'both-namenodes-die',
    'zkfc-killed',
  ],
  'yarn-ha': [
    'applicationmaster-killed',
    'nodemanager-lost',
    'resourcemanager-killed',
    'resourcemanager-paused',
    'zookeeper-lost',
  ],
  hbase: [
    'machine-lost',
    'master-killed',
    'master-paused',
    'regionserver-killed',
    'regionserver-paused',
  ],
};
const SHARDS = 8;
const REAL_SEEDS = 8;

/** Five failure scenarios for each system. */
export function mixedSuite(clusters: string): string[] {
  return Object.entries(SUITE).flatMap(([system, names]) =>
    names.map((name) => join(clusters, system, `${name}.yaml`)),
  );
}

/** The arguments of `quorate` in a new project's test script. */
export function testScriptWords(): string[] {
  const { scripts } = JSON.parse(
    readFileSync(join(SOURCES, 'templates/project/package.json'), 'utf8'),
  );
  return scripts.test.split(' ').slice(1);
}

export function writerExample(): string {
  return /```yaml writer.yaml\n(.*?)```/s.exec(
    readFileSync(join(SOURCES, 'docs/examples.md'), 'utf8'),
  )![1]!;
}

/** Returns a directory with the shard reports of a sweep. A few real results stand in for all seeds. */
export function shardReports(scenario: string, seeds: number, format: 'json' | 'blob'): string {
  const directory = temporaryDirectory();
  const fileOf = (index: number) => join(directory, `${index}.json`);
  const sweep = ['--seeds', `1..${REAL_SEEDS}`, '--shard', '1/1'];
  run(process.execPath, [CLI, 'run', scenario, ...sweep, '--reporter', `json=${fileOf(1)}`]);
  const { scenarios: real, ...header }: JsonReport = JSON.parse(readFileSync(fileOf(1), 'utf8'));
  for (let index = 1; index <= SHARDS; index++) {
    const scenarios = Array.from({ length: seeds / SHARDS }, (_, at) => ({
      ...real[at % REAL_SEEDS]!,
      seed: at * SHARDS + index,
    }));
    const runs = format === 'blob' ? { blob: packRuns(scenarios) } : { scenarios };
    writeFileSync(
      fileOf(index),
      JSON.stringify({ ...header, shard: { index, count: SHARDS }, ...runs }),
    );
  }
  return directory;
}

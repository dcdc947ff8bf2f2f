/** Times `quorate run --why` on failures whose cause is known. */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadScenarios } from '../core/scenario/load-scenarios.ts';
import { addToHadoopXml } from '../core/stdlib/formats/hadoop-xml.ts';
import type { JsonReport } from '../report/reporters/json.ts';
import { CLI } from './places.ts';
import { CLUSTERS, fileOf } from './play.ts';

const CAUSE = 'dfs.namenode.fs-limits.max-component-length';
const CHECK = '{ host: m1, run: hdfs dfs -mkdir /a-name-that-is-too-long }';
const KEY_COUNT = 100;

export async function whyWithTenSteps(): Promise<number> {
  return timeWhy(
    fileOf(`cluster: quorate/hdfs-ha-tuned
timeline:
  - { host: c1, run: hdfs dfs -mkdir /a }
  - { host: c1, run: hdfs dfs -put /etc/hosts /hosts }
  - { configure: hdfs-site.xml, host: [m1, m2], set: { ${CAUSE}: 20 } }
  - { host: standby NameNode, run: hdfs --daemon stop namenode; hdfs --daemon start namenode }
  - { wait: 40s }
  - { fault: kill, process: DataNode, host: m4 }
  - { host: c1, run: hdfs dfsadmin -report }
  - { fault: kill, process: active NameNode }
  - { wait: 20s }
  - ${CHECK}
`),
  );
}

/** The files of `clusters/ha-hdfs`, filled up with keys that the simulation reads, at their defaults. */
export async function whyWithHundredKeys(): Promise<number> {
  const { registries } = await loadScenarios([join(CLUSTERS, 'ha-hdfs/cluster.yaml')]);
  const [cluster, registry] = [...registries][0]!;
  const files = Object.values(cluster.hosts[0]!.conf);
  const present = files.flatMap(({ keys }) => Object.keys(keys));
  const declared = registry.configurationFiles.get('hdfs-site.xml')!.definition.keys;
  const added = Object.entries(declared)
    .filter(
      ([key, type]) => !type.inert && !key.includes('*') && ![...present, CAUSE].includes(key),
    )
    .map(([key, type]): [string, string] => [key, type.default ?? ''])
    .filter(([, value]) => /^(\d+|true|false)$/.test(value))
    // Leave room for `CAUSE`, which is inserted a third of the way into the list.
    .slice(0, KEY_COUNT - present.length - 1);
  const keys = new Map(added.toSpliced(added.length / 3, 0, [CAUSE, '20']));
  const file = fileOf(`cluster: { hosts: [m1, m2, m3], plugins: [hdfs-ha], conf: . }
timeline: [${CHECK}]
`);
  for (const { name, text } of files) {
    const filled = name === 'hdfs-site.xml' ? addToHadoopXml(text, keys) : text;
    writeFileSync(join(dirname(file), name), filled);
  }
  return timeWhy(file);
}

function timeWhy(file: string): number {
  const started = performance.now();
  const words = [CLI, 'run', file, '--why', '--reporter', 'json'];
  const { stdout } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  const [run] = (JSON.parse(stdout) as JsonReport).scenarios;
  if (run?.failure?.passesWithout?.[0]?.key !== CAUSE)
    throw new Error(`--why did not find the cause in ${file}`);
  return performance.now() - started;
}

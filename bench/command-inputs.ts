/** The small and the large input of each command in commands.ts. */

import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readmeScenario } from './everyday.ts';
import { execute } from './measure.ts';
import { BUILD, SOURCES, temporaryDirectory } from './places.ts';

const SUITE_FILES = 100;
const LOG_MEGABYTES = 34;

const crashOf = (process: string) => `timeline:
  - { fault: kill, process: ${process} }
  - { expect: { cluster: serving }, within: 3m }
`;

const SMALL_SCENARIO = `name: three ZooKeeper servers lose their leader
cluster: ./small-cluster.yaml
${crashOf('leader QuorumPeerMain')}`;

const LARGE_SCENARIO = `name: HDFS on 12 hosts loses its active NameNode under load
cluster: ./large-cluster.yaml
workloads:
  names: { workload: hdfs-ha/names, host: c1 }
${crashOf('active NameNode')}`;

const REDIS_SCENARIO = `name: Redis keeps an acknowledged write through a power cut
cluster:
  programs:
    Redis:
      command: redis-server --dir \${{ data }} --appendonly yes --appendfsync always
      states: { ready: Ready to accept connections }
    Cli: { command: redis-cli }
  hosts: { r1: { roles: Redis } }
timeline:
  - { host: r1, run: Cli set colour blue, expect: OK }
  - { fault: power-off, host: r1 }
  - { heal: everything }
  - { host: r1, run: Cli get colour, expect: blue, within: 10s }
`;

const FAILING_SCENARIO = `name: ZooKeeper elects a leader within 20 s
cluster:
  extends: quorate/zookeeper
  conf: { zoo.cfg: { syncLimit: 60 } }
timeline:
  - { fault: power-off, host: leader QuorumPeerMain }
  - { expect: { cluster: led }, within: 20s }
`;

const fullStackWith = (workers: number) => `extends: quorate/full-stack
hosts:
  w[1:${workers}]: { roles: [DataNode, NodeManager] }
`;

let directory: string | undefined;

/** Returns the path of an input. The first call writes them all, for both builds. */
export function inputPath(name = ''): string {
  directory ??= writeInputs();
  return join(directory, name);
}

function writeInputs(): string {
  const cwd = temporaryDirectory();
  const files: Record<string, string> = {
    'small-cluster.yaml': 'extends: quorate/zookeeper\n',
    'large-cluster.yaml':
      'extends: quorate/hdfs-ha-tuned\nhosts:\n  w[1:7]: { roles: [DataNode] }\n',
    'stack-50.yaml': fullStackWith(45),
    'stack-205.yaml': fullStackWith(200),
    'imported-50.yaml': 'source: ./conf-50\n',
    'imported-205.yaml': 'source: ./conf-205\n',
    'small.yaml': SMALL_SCENARIO,
    'large.yaml': LARGE_SCENARIO,
    'small-failure.yaml': FAILING_SCENARIO,
    'large-failure.yaml': readmeScenario(),
    'redis.yaml': REDIS_SCENARIO,
    'namenode.log': logOf(LOG_MEGABYTES),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);

  mkdirSync(join(cwd, 'suite'));
  for (let number = 1; number <= SUITE_FILES; number++) {
    const text = `name: crash ${number}\ncluster: ../stack-205.yaml\n${crashOf('active NameNode')}`;
    writeFileSync(join(cwd, 'suite', `crash-${number}.yaml`), text);
  }

  const quorate = (line: string) => execute({ build: BUILD, cwd, words: line.split(' ') });
  for (const hosts of [50, 205]) quorate(`conf export stack-${hosts}.yaml conf-${hosts}`);
  quorate('run small.yaml --seeds 1..1 --shard 1/1 --reporter json=1-run.json');
  quorate('run small.yaml --seeds 1..40 --shard 1/1 --reporter json=40-runs.json');
  for (const template of ['plugin', 'service']) copyTemplate(template, join(cwd, template));
  return cwd;
}

/** Copies the plugin and the scenarios of a template of `init --plugin`, without its settings. */
export function copyTemplate(template: string, target: string): void {
  const filter = (path: string) => !/(package\.json|quorate\.config\.yaml)$/.test(path);
  cpSync(join(SOURCES, 'templates', template), target, { recursive: true, filter });
}

/** Ordinary lines of a NameNode, and then a known trouble. */
export function logOf(megabytes: number): string {
  const line =
    '2026-01-01 10:00:00,000 INFO org.apache.hadoop.hdfs.StateChange: BLOCK* allocate blk_1 for /data/1\n';
  return `${line.repeat((megabytes * 2 ** 20) / line.length)}NameNode is not formatted.\n`;
}

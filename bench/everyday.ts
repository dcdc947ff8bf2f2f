/** What users run most: the README's scenario, a short one that passes, and a dozen short scenarios in a new project. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tunedName } from '../core/scenario/named-clusters.ts';
import { execute, type Launch } from './measure.ts';
import { SOURCES, temporaryDirectory } from './places.ts';

/** The README's first scenario. It fails, so its time includes the second run and the diagnosis. */
export function readmeScenario(): string {
  const readme = readFileSync(join(SOURCES, 'README.md'), 'utf8');
  return /^```yaml.*?\n(.*?)^```/ms.exec(readme)![1]!;
}

export const PASSING_SCENARIO = `name: a file survives a crash of the active NameNode
cluster: quorate/hdfs-ha-tuned
timeline:
  - { host: c1, run: echo hello | hdfs dfs -put - /greeting }
  - { fault: kill, process: active NameNode }
  - { host: c1, run: hdfs dfs -cat /greeting, expect: hello }
`;

const SYSTEMS = [
  {
    cluster: 'zookeeper',
    role: 'QuorumPeerMain',
    leading: 'leader',
    command: 'zkCli.sh -server m1,m2,m3 create /a',
  },
  { cluster: 'hdfs-ha', role: 'NameNode', leading: 'active', command: 'hdfs dfs -mkdir /a' },
  { cluster: 'yarn-ha', role: 'ResourceManager', leading: 'active', command: 'yarn node -list' },
  { cluster: 'hbase', role: 'HMaster', leading: 'active', command: 'echo list | hbase shell -n' },
];

/** Three common claims about each system: it fails over, it recovers, and it tolerates the loss of a host. */
export const ORDINARY_SCENARIOS = SYSTEMS.flatMap(({ cluster, role, leading, command }) => {
  const scenario = (title: string, ...steps: string[]) => `name: ${cluster} ${title}
cluster: ${tunedName(`quorate/${cluster}`)}
let: { old: ${leading} ${role} }
timeline:
${steps.map((step) => `  - { ${step} }\n`).join('')}`;
  const takeover = `expect: { count: ${leading} ${role}, except: old, is: 1 }, within: 3m`;
  return [
    scenario(
      'fails over after a crash',
      `fault: kill, process: ${role}, host: old`,
      takeover,
      `host: c1, run: "${command}"`,
    ),
    scenario(
      'recovers from a power failure',
      'fault: power-off, host: old',
      takeover,
      'heal: all',
      'wait: 30s',
      'heal: daemons',
      'expect: { cluster: whole }, within: 5m',
    ),
    scenario(
      'has a leader without m3',
      'fault: power-off, host: m3',
      'wait: 30s',
      `expect: { count: ${leading} ${role}, is: 1 }`,
    ),
  ];
});

/** Puts the scenarios in a project from the build's own `init`, and returns its test script for them. */
export function launchInNewProject(build: string, scenarios: readonly string[]): Launch {
  const cwd = temporaryDirectory();
  execute({ build, cwd, words: ['init'] });
  const files = new Map(scenarios.map((text, at) => [`scenario-${at + 1}.yaml`, text]));
  for (const [name, text] of files) writeFileSync(join(cwd, name), text);
  const { scripts } = JSON.parse(readFileSync(join(cwd, 'package.json'), 'utf8'));
  const [, ...words] = scripts.test.split(' ');
  // With more jobs, timing would decide which thread loads and optimizes which plugin.
  return { build, cwd, words: [...words, '--jobs', '1', ...files.keys()] };
}

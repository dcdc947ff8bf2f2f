/**
 * Looks for false greens by machine. `npm run damages -- ROUND` draws 30 small damages to working
 * clusters, and writes a scenario for each, which claims that a failover still works. It compares them with
 * the real software, and prints the score. Outcomes that are saved already are not played again.
 */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import type { Comparison } from '../core/cli/commands/compare/comparison.ts';
import { RandomStream } from '../core/kernel/random.ts';
import { IMPORTED } from '../core/plugin/loader.ts';
import { savedFileOf } from '../core/real/compare/saved.ts';
import { loadScenarios } from '../core/scenario/load-scenarios.ts';
import { registryOf } from '../core/scenario/run/machines.ts';

interface System {
  readonly name: string;
  /** How many damages of a round it gets. */
  readonly share: number;
  /** A scenario on its working cluster. */
  readonly sample: string;
  readonly role: string;
  readonly states: { readonly leads: string; readonly waits: string };
  /** With `%` for `start` or `stop`. */
  readonly script: string;
  readonly refresh?: string;
  /** Long enough for a failover. */
  readonly within: string;
  readonly conf: string;
  /** The keys that this role reads. */
  readonly keys: RegExp;
  readonly files: readonly string[];
  readonly znodes: readonly string[];
}

const inFolder = (folder: string, ...names: string[]) => names.map((name) => join(folder, name));

const SYSTEMS: readonly System[] = [
  {
    ...{ name: 'zookeeper', share: 9, sample: 'clusters/zk-ensemble/leader-killed.yaml' },
    ...{ role: 'QuorumPeerMain', states: { leads: 'leader', waits: 'follower' } },
    ...{ script: 'zkServer.sh %', within: '15s', conf: 'zoo.cfg', keys: /./, znodes: [] },
    files: inFolder(
      '/root/zookeeper-3.8.4/data',
      'myid',
      'version-2',
      'version-2/*Epoch',
      'version-2/currentEpoch',
      'version-2/acceptedEpoch',
      'version-2/snapshot.*',
    ),
  },
  {
    ...{ name: 'hdfs', share: 7, sample: 'clusters/ha-hdfs/failover.yaml' },
    ...{ role: 'NameNode', states: { leads: 'active', waits: 'standby' } },
    ...{
      script: 'hdfs --daemon % namenode',
      refresh: 'hdfs dfsadmin -refreshNodes',
      within: '30s',
    },
    ...{ conf: 'hdfs-site.xml', keys: /^dfs\.(namenode|ha|qjournal|nameservices|replication)/ },
    files: inFolder(
      '/root/hdfs/namenode/current',
      '',
      'VERSION',
      'seen_txid',
      'fsimage_*[0-9]',
      '*.md5',
    ),
    znodes: inFolder('/hadoop-ha', '', 'hdfs-cluster', 'hdfs-cluster/ActiveBreadCrumb'),
  },
  {
    ...{ name: 'yarn', share: 8, sample: 'clusters/yarn-ha/resourcemanager-killed.yaml' },
    ...{ role: 'ResourceManager', states: { leads: 'active', waits: 'standby' } },
    ...{ script: 'yarn --daemon % resourcemanager', refresh: 'yarn rmadmin -refreshQueues' },
    ...{
      within: '30s',
      conf: 'yarn-site.xml',
      keys: /^(yarn\.(resourcemanager|scheduler)|hadoop\.zk)/,
    },
    files: inFolder(
      '/root/hadoop-3.3.6/etc/hadoop',
      'capacity-scheduler.xml',
      'core-site.xml',
      'yarn-site.xml',
    ),
    znodes: [
      '/yarn-leader-election',
      ...inFolder('/rmstore/ZKRMStateRoot', '', 'RMAppRoot', 'RMVersionNode', 'EpochNode'),
    ],
  },
  {
    ...{ name: 'hbase', share: 6, sample: 'clusters/hbase/master-killed.yaml' },
    ...{ role: 'HMaster', states: { leads: 'active', waits: 'backup' } },
    ...{ script: 'hbase-daemon.sh % master', within: '70s' },
    ...{ conf: 'hbase-site.xml', keys: /^(hbase\.(master|rootdir|cluster|zookeeper)|zookeeper)/ },
    files: inFolder('/root/hbase-2.5.13/conf', 'hbase-site.xml', 'hbase-env.sh'),
    znodes: inFolder(
      '/hbase',
      'rs',
      'running',
      'hbaseid',
      'meta-region-server',
      'backup-masters',
      'table',
    ),
  },
];

interface Damage {
  readonly what: string;
  readonly run: string;
  /** A znode is one for all hosts. */
  readonly isShared?: boolean;
}

const round = Number(process.argv[2]);
if (!Number.isInteger(round) || round < 1) throw new Error('Usage: npm run damages -- ROUND');
const folder = `test/real/damages/round-${round}`;
const random = new RandomStream(round, 'damages');
const pick = <T>(some: readonly T[]): T => some[random.int(0, some.length - 1)]!;

/** A round that exists stays as it is, although the keys to draw from change. */
if (!existsSync(folder)) for (const system of SYSTEMS) await writeScenarios(system);
if (!process.argv.includes('--write-only')) await printScore();

async function writeScenarios(system: System): Promise<void> {
  const [sample] = (await loadScenarios([system.sample])).scenarios;
  const kinds = (await damagesOf(system, sample!)).filter((some) => some.length > 0);
  const cluster = relative(folder, sample!.cluster.file);
  const drawn = new Set<Damage>();
  while (drawn.size < system.share) drawn.add(pick(pick(kinds)));
  mkdirSync(folder, { recursive: true });
  for (const [at, damage] of [...drawn].entries()) {
    const text = stringify(scenarioOf(system, damage, cluster), { lineWidth: 0 });
    writeFileSync(
      join(folder, `${system.name}-${at + 1}.yaml`),
      `# Written by tools/damages.ts.\n${text}`,
    );
  }
}

/** By kind, so that the many keys do not crowd out the few files. */
async function damagesOf(
  system: System,
  sample: Parameters<typeof registryOf>[0],
): Promise<Damage[][]> {
  const { path, keys, text } = sample.cluster.hosts[0]!.conf[system.conf]!;
  const declared = (await registryOf(sample, IMPORTED)).configurationFiles.get(
    system.conf,
  )!.definition;
  const isXml = declared.format === 'hadoop-xml';
  const numbers = Object.entries(declared.keys).filter(
    ([key, type]) => system.keys.test(key) && !key.includes('*') && /^\d/.test(type.default ?? ''),
  );
  const written = Object.keys(keys).filter((key) => system.keys.test(key) && text.includes(key));
  const removed = written.map((key) => ({
    what: `${key} is removed`,
    run: `sed -i '${isXml ? `s/<name>${key}</<name>removed</` : `/^${key}=/d`}' ${path}`,
  }));
  const outOfRange = numbers.flatMap(([key]) =>
    ['0', '-1'].map((value) => {
      const property = `<property><name>${key}</name><value>${value}</value></property>`;
      const run = isXml
        ? `sed -i 's#</configuration>#${property}&#' ${path}`
        : `echo ${key}=${value} >> ${path}`;
      return { what: `${key} is ${value}`, run };
    }),
  );
  const files = system.files.flatMap((file) => [
    { what: `${file} is removed`, run: `rm -r ${file}` },
    { what: `${file} is emptied`, run: `for file in $(find ${file} -type f); do : > $file; done` },
  ]);
  const znodes = system.znodes.map((znode) => ({
    ...{ what: `the znode ${znode} is removed`, isShared: true },
    run: `zkCli.sh deleteall ${znode} >/dev/null 2>&1`,
  }));
  return [removed, outOfRange, files, znodes];
}

function scenarioOf(system: System, { what, run, isShared }: Damage, cluster: string): unknown {
  const { role, states, script, refresh, within } = system;
  const moment = pick(['start', 'start', 'failover', ...(refresh ? ['refresh'] : [])]);
  const isEverywhere = !isShared && random.chance(300_000);
  const damage = { host: isEverywhere ? 'all' : 'heir', run: `${run}; true` };
  const before = {
    start: [
      { host: 'heir', run: script.replace('%', 'stop') },
      damage,
      // How soon a daemon gives up decides this exit code, and the next step judges that.
      { host: 'heir', run: `${script.replace('%', 'start')} >/dev/null 2>&1; true` },
      { expect: { role, host: 'heir', is: states.waits }, within: '20s' },
    ],
    refresh: [damage, { host: 'heir', run: refresh }],
    failover: [damage, { wait: '3s' }],
  }[moment]!;
  const where = isShared ? '' : isEverywhere ? ' on all hosts' : ` on a ${states.waits}`;
  return {
    name: `${system.name}: ${what}${where}, before a ${moment}`,
    cluster,
    let: { old: `${states.leads} ${role}`, heir: `any ${states.waits} ${role}` },
    timeline: [
      ...before,
      { fault: 'kill', process: role, host: 'old' },
      { expect: { count: `${states.leads} ${role}`, is: 1 }, within },
      { expect: { count: `${states.leads} ${role}`, is: 1 }, for: '10s' },
    ],
  };
}

async function printScore(): Promise<void> {
  const compare = (...words: string[]) =>
    spawnSync(process.execPath, ['dist/core/cli/main.js', 'compare', ...words], {
      ...{ encoding: 'utf8', maxBuffer: 1e8 },
      stdio: ['ignore', 'pipe', 'inherit'],
    }).stdout;
  for (const scenario of (await loadScenarios([folder])).scenarios) {
    if (!existsSync(savedFileOf(scenario))) process.stdout.write(compare(scenario.file, '--save'));
  }
  const all = JSON.parse(compare(folder, '--saved', '--json')) as Comparison[];
  for (const score of new Set(all.map(scoreOf).sort())) {
    const some = all.filter((one) => scoreOf(one) === score);
    const lines = some.map(({ name, file }) => `  ${name}   ${file}\n`);
    process.stdout.write(`${score}: ${some.length}\n${lines.join('')}`);
  }
}

function scoreOf({ verdict, simulated, real }: Comparison): string {
  if (!simulated || !real) return 'not compared';
  if (simulated.passed !== real.outcome.passed)
    return simulated.passed ? 'false green' : 'false red';
  return `both ${simulated.passed ? 'pass' : 'fail'}${verdict === 'same' ? '' : ', with differences'}`;
}

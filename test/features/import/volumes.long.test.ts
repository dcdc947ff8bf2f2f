/**
 * Holds the import's answer against a simulated replacement, for generated placements of folders and volumes.
 * The replacement does not use that answer: a script deletes each file that the daemon wrote outside the volumes.
 */

import { expect, test } from 'vitest';
import { boot, loadInMemory } from '../../../cli/first-boot.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { listFolderRisks } from '../../../features/import/index.ts';
import { imported, site, type Texts } from './support.ts';

const CASES = 100;
const ROOTS = ['/srv', '/data', '/data2'];
const PATHS = [...ROOTS, '/srv/a', '/srv/ab', '/srv/a/b', '/data/a', '/data2/a'];
const KINDS = ['named', 'named', 'bind', 'tmpfs', 'image'] as const;

interface Volume {
  readonly path: string;
  readonly kind: (typeof KINDS)[number];
}

interface Daemon {
  readonly command: string;
  readonly stop: string;
  readonly start: string;
  readonly write: string;
  readonly read: string;
  /** The files for two different folders, and the other services. */
  project(first: string, second: string, random: RandomStream): { files: Texts; others: string };
}

const HDFS = {
  write: 'echo tea | hdfs dfs -put - /order',
  read: 'timeout 20 hdfs dfs -cat /order',
};

function hdfsProject(nameNode: string, core: Texts, hdfs: Texts, otherCommand: string) {
  return {
    files: {
      'conf/core-site.xml': site({ 'fs.defaultFS': `hdfs://${nameNode}:8020`, ...core }),
      'conf/hdfs-site.xml': site({ 'dfs.replication': '1', ...hdfs }),
    },
    others: `other: { image: apache/hadoop, command: ${otherCommand}, volumes: [./conf:/etc/hadoop] }`,
  };
}

const DAEMONS: readonly Daemon[] = [
  {
    ...HDFS,
    command: 'hdfs datanode',
    stop: 'hdfs --daemon stop datanode',
    start: 'hdfs --daemon start datanode',
    project: (first, _, random) =>
      random.int(0, 1) === 0
        ? hdfsProject('other', { 'hadoop.tmp.dir': first }, {}, 'hdfs namenode')
        : hdfsProject(
            'other',
            {},
            { 'dfs.datanode.data.dir': `file://${first}/` },
            'hdfs namenode',
          ),
  },
  {
    ...HDFS,
    command: 'hdfs namenode',
    stop: 'hdfs --daemon stop namenode',
    start: 'hdfs --daemon start namenode',
    project(first, second, random) {
      const edits = random.int(0, 1) === 0 && { 'dfs.namenode.edits.dir': `${second}/edits` };
      const hdfs = { 'dfs.namenode.name.dir': `${first}/name`, ...edits };
      return hdfsProject('it', {}, hdfs, 'hdfs datanode');
    },
  },
  {
    command: 'zkServer.sh start-foreground',
    stop: 'zkServer.sh stop',
    start: 'zkServer.sh start',
    write: 'zkCli.sh -server it create /order tea',
    read: 'timeout 20 zkCli.sh -server it get /order',
    project(first, second, random) {
      const log = random.int(0, 1) === 0 ? `dataLogDir=${second}/log\n` : '';
      return { files: { 'conf/zoo.cfg': `clientPort=2181\ndataDir=${first}\n${log}` }, others: '' };
    },
  },
];

function generate(seed: number) {
  const random = new RandomStream(seed, 'placement');
  const pick = <T>(items: readonly T[]) => items[random.int(0, items.length - 1)]!;
  const daemon = pick(DAEMONS);
  const volumes = PATHS.filter(() => random.int(0, 2) === 0).map(
    (path): Volume => ({ path, kind: pick(KINDS) }),
  );
  const { files, others } = daemon.project(pick(PATHS), pick(PATHS), random);

  const pathsOf = (kind: Volume['kind']) => volumes.flatMap((v) => (v.kind === kind ? v.path : []));
  const mounts = [
    './conf:/etc/hadoop',
    ...pathsOf('named').map((path, at) => `v${at}:${path}`),
    ...pathsOf('bind').map((path, at) => `./host${at}:${path}/`),
  ];
  const service = { build: '.', command: daemon.command, volumes: mounts, tmpfs: pathsOf('tmpfs') };
  const declared = pathsOf('image').map((path) => `VOLUME ${path}\n`);
  const texts = {
    ...files,
    Dockerfile: `FROM debian:12\n${declared.join('')}`,
    'compose.yaml': `services:\n  it: ${JSON.stringify(service)}\n  ${others}\n`,
  };
  return { daemon, volumes, texts };
}

/** The longest path comes first in the `case`, since an inner mount hides an outer one. */
function replacementScript(volumes: readonly Volume[]): string {
  const branches = volumes
    .toSorted((a, b) => b.path.length - a.path.length)
    .map(({ path, kind }) => `${path}/*) ${kind === 'tmpfs' ? 'rm $file' : ':'};;`);
  const files = `$(find ${ROOTS.join(' ')} -type f 2>/dev/null)`;
  return `for file in ${files}; do case $file in ${branches.join(' ')} *) rm $file;; esac; done`;
}

test('the first answer agrees with a simulated replacement of the container', async () => {
  let losses = 0;
  for (let seed = 1; seed <= CASES; seed++) {
    const { daemon, volumes, texts } = generate(seed);
    const cluster = await imported(texts);
    const isLossPredicted = listFolderRisks(cluster.pods).some(
      ({ hosts, folder }) => hosts.includes('it') && folder.fate === 'lost',
    );

    const timeline = [
      { host: 'it', run: daemon.write },
      { host: 'it', run: daemon.stop },
      { host: 'it', run: replacementScript(volumes) },
      { host: 'it', run: daemon.start, exit: 'any' },
      { wait: '1m' },
      { host: 'it', run: daemon.read, expect: { contains: 'tea' } },
    ];
    const text = JSON.stringify({ cluster: './cluster.yaml', timeline });
    const { failure } = await boot((await loadInMemory(cluster, text)).scenario!);

    const placement = `seed ${seed}: ${JSON.stringify(texts, undefined, 1)} ${failure?.message}`;
    expect(failure?.step, placement).toBe(isLossPredicted ? String(timeline.length) : undefined);
    losses += Number(isLossPredicted);
  }

  expect(losses).toBeGreaterThan(CASES / 4);
  expect(losses).toBeLessThan((3 * CASES) / 4);
});

/**
 * Whatever stands in the files of Hadoop, a scenario is refused at that place, or played: its daemons
 * may fail as the real ones do, and Quorate itself never does.
 */

import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type PlayedRun, WrongScenario } from '../../../features/test-api/index.ts';
import { play } from '../../support/play.ts';

const CLUSTER = resolve('clusters/ha-hdfs/cluster.yaml');

const KEYS = {
  'core-site.xml': ['fs.defaultFS', 'ha.zookeeper.quorum', 'ha.zookeeper.parent-znode', 'port'],
  'hdfs-site.xml': [
    'dfs.nameservices',
    'dfs.nameservice.id',
    'dfs.ha.namenodes.hdfs-cluster',
    'dfs.ha.namenode.id',
    'dfs.namenode.rpc-address.hdfs-cluster.nn1',
    'dfs.namenode.servicerpc-address.hdfs-cluster.nn1',
    'dfs.namenode.lifeline.rpc-address.hdfs-cluster.nn1',
    'dfs.namenode.http-address.hdfs-cluster.nn1',
    'dfs.namenode.rpc-bind-host',
    'dfs.namenode.shared.edits.dir',
    'dfs.namenode.name.dir',
    'dfs.journalnode.rpc-address',
    'dfs.journalnode.http-address',
    'dfs.datanode.address',
    'dfs.datanode.ipc.address',
    'dfs.datanode.http.address',
    'dfs.ha.zkfc.port',
    'dfs.ha.fencing.methods',
  ],
} as const;

const part = (...texts: string[]) => fc.constantFrom(...texts);
const value = fc.oneof(
  fc
    .tuple(
      part('', '', '', 'hdfs://', 'qjournal://', 'file://', '://'),
      part('m1', 'm2', 'localhost', '0.0.0.0', '', ' ', 'my_host', '${host}', '${', 'm1;m2', 'm9'),
      part('', ':', ':9000', ':0', ':90000', ':abc', ':${port}', ':${port', ':-1', ':9000:1'),
      part('', '', '', '/', '/a', ',m2:9000', ';m3:8485/a', ' '),
    )
    .map((parts) => parts.join('')),
  fc.string({ maxLength: 12 }),
);
const written = fc.constantFrom(...Object.entries(KEYS)).chain(([file, keys]) =>
  fc.dictionary(fc.constantFrom(...keys), value, { minKeys: 1, maxKeys: 3 }).map((given) => ({
    [file]: given,
  })),
);

const daemon = (name: string) => ({
  host: ['m1', 'm2'],
  run: `hdfs --daemon start ${name}`,
  exit: 'any',
});

/** Undefined when it is refused. */
async function played(conf: Readonly<Record<string, unknown>>): Promise<PlayedRun | undefined> {
  const cluster = { extends: CLUSTER, conf };
  const timeline = [...['journalnode', 'namenode', 'datanode', 'zkfc'].map(daemon), { wait: '5s' }];
  try {
    return await play({ cluster, start: 'configured', timeline });
  } catch (error) {
    if (!(error instanceof WrongScenario)) throw error;
    for (const { at } of error.problems) expect(at.line).toBeGreaterThan(0);
    return undefined;
  }
}

test('no value of a configuration file makes Quorate itself fail', async () => {
  const property = fc.asyncProperty(written, async (conf) => {
    const failure = (await played(conf))?.failure;
    expect(failure?.detail ?? failure?.message).toBeUndefined();
  });
  await fc.assert(property, { seed: 11, numRuns: 25 });
});

const ADDRESS = 'dfs.namenode.rpc-address.hdfs-cluster.nn1';

test.each(['m1:${port}', 'm1:90000', 'm1:abc', ' ', 'm1:${port'])(
  'an address that is none, %j, is refused at its place',
  async (text) => {
    const cluster = `{ extends: ${CLUSTER}, conf: { hdfs-site.xml: { ${ADDRESS}: '${text}' } } }`;
    const played = play(`cluster: ${cluster}\ntimeline: [{ host: m1, run: hostname }]`);
    const column = `cluster: ${cluster}`.indexOf(ADDRESS) + 1;
    await expect(played).rejects.toMatchObject({
      problems: [{ code: 'cluster/conf-value', at: { line: 1, column } }],
    });
  },
);

test('an address may have its port from another key', async () => {
  const conf = {
    'core-site.xml': { port: 9000 },
    'hdfs-site.xml': { [ADDRESS]: 'm1:${port}' },
  };
  const run = await play({
    cluster: { extends: CLUSTER, conf },
    timeline: [
      { host: 'm3', run: 'hdfs haadmin -getServiceState nn1', expect: '<active|standby>' },
    ],
  });
  run.expectPassed();
});

/** Checks and invariants follow an HBase that was wiped or moved, and still notice closed regions and lost rows. */

import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { failureText } from '../../support/failure-text.ts';
import { play } from '../../support/play.ts';

const scenarioOf = (...steps: string[]) => `
cluster:
  hosts: { m1: { roles: [QuorumPeerMain, NameNode, HMaster] }, w1: { roles: [DataNode, HRegionServer] } }
  conf: { hdfs-site.xml: { dfs.replication: 1 } }
timeline: [${steps.join(', ')}]`;
const failureOf = (...steps: string[]) => failureText(scenarioOf(...steps));

const run = (line: string, host = 'm1') => `{ host: ${host}, run: "${line}" }`;
const set = (key: string, value: string) =>
  `{ configure: hbase-site.xml, host: all, set: { ${key}: "${value}" } }`;
const root = (path: string) => set('hbase.rootdir', `hdfs://m1:8020${path}`);
const parent = (path: string) => set('zookeeper.znode.parent', path);
const restart = (...steps: string[]) =>
  [run('stop-hbase.sh'), ...steps, run('start-hbase.sh'), '{ wait: 1m }'].join(', ');

const WRITE = `{ host: m1, run: hbase shell -n, stdin: "create 't', 'f'; put 't', 'r', 'f:q', 'v'" }`;
const SERVING = '{ expect: { cluster: serving } }';
const NO_ZNODES = run('zkCli.sh deleteall /hbase');
const wipe = (path: string) => `${run(`hdfs dfs -rm -r ${path}`)}, ${NO_ZNODES}`;
const ACCEPT = '{ accept-loss: HRegionServer }';
const moveTo = (path: string, ...steps: string[]) => restart(root(path), parent(path), ...steps);
const DAMAGE = run(
  'echo junk | hdfs dfs -put -f - $(hdfs dfs -ls -C /hbase/data/default/t/*/f | head -1)',
);

test.each(
  Object.entries({
    'a wipe': [WRITE, restart(wipe('/hbase'))],
    'a new parent znode': [WRITE, restart(parent('/second'))],
    'a new root and parent znode, and a rollback': [
      WRITE,
      moveTo('/second', ACCEPT),
      SERVING,
      moveTo('/hbase'),
    ],
    'a new root before the first table, and its wipe': [
      restart(root('/second'), NO_ZNODES),
      WRITE,
      restart(wipe('/second')),
    ],
    'a correct move': [WRITE, moveTo('/new', run('hdfs dfs -mv /hbase /new'))],
    'a wipe with a new root': [WRITE, restart(wipe('/hbase'), root('/second'))],
    'a second master and RegionServer': [
      WRITE,
      run('rm /tmp/hbase-*.pid', '[m1, w1]'),
      run('start-hbase.sh; sleep 60; start-hbase.sh; sleep 60'),
    ],
  }),
)('serves after %s', async (_, steps) => {
  expect(await failureOf(...steps, SERVING)).toBeUndefined();
});

test.each(
  Object.entries({
    'a new cluster id': [restart(DAMAGE, wipe('/hbase/hbase.id'))],
    'a rollback': [moveTo('/second', ACCEPT), DAMAGE, moveTo('/hbase')],
  }),
)('misses a region that does not open after %s', async (_, steps) => {
  expect(await failureOf(WRITE, ...steps, SERVING)).toMatch(/a region of t is not open/);
});

test.each(
  Object.entries({
    'a copy to the wrong depth': moveTo(
      '/new',
      run('hdfs dfs -mkdir /new; hdfs dfs -cp /hbase /new'),
    ),
    'a move to the wrong depth': restart(
      run('hdfs dfs -mkdir /new; hdfs dfs -mv /hbase /new'),
      NO_ZNODES,
      root('/new'),
    ),
    'a partial wipe': restart(wipe('/hbase/hbase.id /hbase/data/hbase /hbase/MasterData')),
  }),
)('reports the table that is left behind by %s', async (_, step) => {
  const run = await play(parse(scenarioOf(WRITE, step)), { executor: 'inline' });
  run.expectPassed();
  expect(JSON.stringify(run.result.vacuous)).toContain('without table t');
});

test('rows that stay in the old root are a loss, which a scenario can accept', async () => {
  const move = [root('/second'), NO_ZNODES];
  expect(await failureOf(WRITE, restart(...move))).toMatch(/from \/hbase to \/second/);
  expect(await failureOf(WRITE, restart(...move, ACCEPT), SERVING)).toBeUndefined();
});

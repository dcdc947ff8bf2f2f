/** A verdict names an unconfirmed release, and is UNKNOWN until the cluster accepts it by name. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { formatReleaseRemarks } from '../../../../report/summary/release-remarks.ts';
import { play, playAll } from '../../../support/play.ts';

const CODE = 'check/unconfirmed-release';
const timeline = [{ host: 'm1', run: 'true' }];

function scenarioWith(changes: object) {
  const hosts = { m1: { roles: ['QuorumPeerMain'] } };
  const cluster = { hosts, software: { zookeeper: '3.7.2' }, ...changes };
  return { cluster, start: 'configured', timeline };
}

test.each([
  [{}, CODE],
  [{ 'accepted-releases': 'zookeeper=3.7.2' }, undefined],
  [{ 'accepted-releases': ['zookeeper=3.7', 'zookeeper=CDH-7.9.9'] }, CODE],
  [{ without: { warning: CODE, because: 'any release will do' } }, undefined],
] as const)('with %j, the run fails with %s', async (changes, by) => {
  const run = await play(scenarioWith(changes), { strict: true });
  expect(run.failure?.by).toBe(by);
});

test.each([
  ['zookeper=3.7.1', 'mean `zookeeper`'],
  ['zookeeper-3.7.1', 'mean `zookeeper=3.7.1`'],
  ['3.7.1', 'PRODUCT=VERSION'],
  ['zookeeper=3', 'not a valid version'],
])('the entry %s is an input error', async (entry, text) => {
  await expect(play(scenarioWith({ 'accepted-releases': entry }))).rejects.toThrow(text);
});

test('a result without an unconfirmed release lacks the field', async () => {
  const { result } = await play(scenarioWith({ software: { zookeeper: '3.8.4' } }));
  expect(result).not.toHaveProperty('unconfirmedReleases');
});

test('each cell of a matrix needs its own release accepted', async () => {
  const scenario = scenarioWith({
    software: { zookeeper: '${{ matrix.version }}' },
    'accepted-releases': ['zookeeper=3.7.1'],
  });
  const matrix = { version: ['3.7.1', '3.7.2', '3.9.2'] };

  const runs = await playAll({ ...scenario, matrix }, { strict: true });

  expect(runs.map(({ failure }) => failure?.by)).toEqual([undefined, CODE, undefined]);
  expect(runs[1]!.failure?.hint).toContain('accepted-releases: [zookeeper=3.7.2]');
});

function storePlugin(claims: { comparedLines?: readonly string[] }) {
  const versions = { modelled: '2.0.0', covered: ['1.0.3', '2.0.0'], oldest: '1.0' };
  const product = { name: 'store', title: 'Store', minimumJava: [], distributions: {} };
  return definePlugin({
    name: 'store',
    summary: 'A product with two release lines',
    releases: { product: { ...product, ...versions, ...claims }, differences: [] },
    roles: { Store: { summary: 'Exits at once', states: [], async main() {} } },
  });
}

test.each([
  [{ comparedLines: ['2.0'] }, 'Store', ['Store 1.0.3 never compared with the real software']],
  [{ comparedLines: ['2.0'] }, 'true', []],
  [{ comparedLines: ['1.0', '2.0'] }, 'Store', []],
  [{}, 'Store', []],
])('with %j, a timeline that runs `%s` gets the remarks %j', async (claims, command, remarks) => {
  const scenario = {
    cluster: { hosts: ['m1'], software: { store: '1.0' }, 'accepted-releases': 'store=1.0' },
    timeline: [{ host: 'm1', run: command }],
  };

  const run = await play(scenario, { plugins: [storePlugin(claims)], strict: true });

  run.expectPassed();
  expect(formatReleaseRemarks([run.result])).toEqual(remarks);
});

test.each([
  ['2.5.10-hadoop3', ["HBase's client of Hadoop 3.2.4 simulated as 3.1.4"]],
  ['2.5.11-hadoop3', []],
])('the bundled clients of HBase %s get the remarks %j', async (hbase, remarks) => {
  const roles = ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'];
  const run = await play(scenarioWith({ hosts: { m1: { roles } }, software: { hbase } }));
  const { unconfirmedReleases = [] } = run.result;
  expect(formatReleaseRemarks([{ unconfirmedReleases }])).toEqual(remarks);
});

test.each([
  ['3.4.6', ['ZooKeeper 3.4.6 simulated as 3.4.14']],
  ['3.4.6.2.6.4.0-91', ['ZooKeeper 3.4.6.2.6.4.0-91 simulated as 3.4.14']],
  ['3.4.14', []],
  ['3.4', []],
])('the patch release %s passes with the remarks %j', async (zookeeper, remarks) => {
  const run = await play(scenarioWith({ software: { zookeeper } }), { strict: true });

  run.expectPassed();
  expect(formatReleaseRemarks([run.result])).toEqual(remarks);
  expect(run.result).not.toHaveProperty('unconfirmedReleases');
});

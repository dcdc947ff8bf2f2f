/** What the master and the RegionServers take from znodes, beyond the deletions of test/real/znodes. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  hosts: {
    m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] },
    'r[1:2]': { roles: ['HRegionServer'] },
  },
};
const R2 = "$(zkCli.sh ls /hbase/rs | grep -o 'r2,[0-9]*,[0-9]*')";
const typed = (run: string, more = {}) => ({ host: 'm1', run, ...more });
const shell = (stdin: string, more = {}) => typed('hbase shell -n', { stdin, ...more });
const prints = (...contains: string[]) => ({ expect: { stdout: { contains } } });
const NEW_MASTER = [
  { fault: 'restart', process: 'HMaster' },
  { expect: { role: 'HMaster', host: 'm1', is: 'active' }, within: '2m' },
];

async function passes(...timeline: object[]) {
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  return run.result;
}

test('a new master finds the whole configuration of a peer in its znode', () =>
  passes(
    shell(`add_peer '1', CLUSTER_KEY => 'm1:2181:/far', TABLE_CFS => { 'shop:t' => ['f'] }, NAMESPACES => ['logs']
      disable_peer '1'`),
    ...NEW_MASTER,
    shell('list_peers', prints('m1:2181:/far', 'DISABLED', 'shop.t:f', 'logs')),
  ));

test('a peer whose znode is deleted cannot be changed, but removed and added again', async () => {
  const add = "add_peer '1', CLUSTER_KEY => 'm1:2181:/far'";
  const { caveats } = await passes(
    shell(`${add}; create 't', { NAME => 'f', REPLICATION_SCOPE => 1 }; put 't', 'r', 'f:q', 'v'`),
    typed('zkCli.sh deleteall /hbase/replication/peers/1'),
    shell("disable_peer '1'", { exit: 1 }),
    shell(`remove_peer '1'; ${add}; disable_peer '1'`),
  );
  expect(caveats?.map(({ name }) => name)).toEqual([
    'the change of a peer whose znode is deleted',
    'the replication of edits that precede a peer',
  ]);
});

test('no master starts with a peer that has no configuration', () =>
  passes(
    shell("add_peer '1', CLUSTER_KEY => 'm1:2181:/far'"),
    typed('zkCli.sh create /hbase/replication/peers/2'),
    { fault: 'restart', process: 'HMaster' },
    {
      expect: { log: 'HMaster', host: 'm1', contains: "shouldn't be empty, peerId=2" },
      within: '1m',
    },
    { expect: { count: 'HMaster', is: 0 }, within: '5s' },
  ));

test('the znode of a draining server ends with that server', () =>
  passes(
    typed(`zkCli.sh create /hbase/draining/${R2}`),
    shell('list_decommissioned_regionservers', prints('r2,16020')),
    { fault: 'stop', process: 'HRegionServer', host: 'r2' },
    typed('zkCli.sh ls /hbase/draining', { ...prints('[]'), within: '10s' }),
  ));

test('a draining znode with only the name of a host drains nothing, and stops the next master', () =>
  passes(
    typed('zkCli.sh create /hbase/draining/r2'),
    shell("create 't', 'f', SPLITS => ['b', 'c', 'd']"),
    { expect: { event: 'hbase/region-opened', table: 't', host: 'r2' } },
    { fault: 'restart', process: 'HMaster' },
    {
      expect: { log: 'HMaster', host: 'm1', contains: 'StringIndexOutOfBoundsException' },
      within: '1m',
    },
    { expect: { count: 'HMaster', is: 0 }, within: '5s' },
  ));

test('a switch with data that cannot be parsed is off', () =>
  passes(
    shell('balancer_enabled', prints('=> true')),
    typed('zkCli.sh create /hbase/balancer true'),
    shell('balancer_enabled', prints('=> false')),
  ));

test('snapshots and flushes work again when the RegionServers have restarted', () =>
  passes(
    shell("create 't', 'f'"),
    typed('zkCli.sh deleteall /hbase/online-snapshot; zkCli.sh deleteall /hbase/flush-table-proc'),
    ...NEW_MASTER,
    shell("snapshot 't', 's'", { exit: 1 }),
    { fault: 'restart', process: 'each HRegionServer' },
    { wait: '30s' },
    shell("snapshot 't', 's'; flush 't'"),
  ));

/** Daemons that join or leave during a run, as `restart`, `heal`, `each` and `cluster` see them. */

import { expect, test } from 'vitest';
import { playSteps } from '../../support/play-text.ts';

const WHOLE = '{ expect: { cluster: whole }, within: 1m }';
const NOT_WHOLE = '{ expect: { not: { cluster: whole } }, for: 5s }';
const kill = (role: string, host: string) => `{ fault: kill, process: ${role}, host: ${host} }`;

async function passes(cluster: string, ...steps: string[]) {
  const { failure } = await playSteps(cluster, ...steps);
  expect(failure && `${failure.step}: ${failure.message} ${failure.actual}`).toBeUndefined();
}

const HDFS = `{ hosts: { nn: { roles: NameNode }, d1: { roles: DataNode }, d2: {} }, conf: { hdfs-site.xml: { dfs.hosts.exclude: /x }, /x: '' } }`;

test('a DataNode that joined later can be restarted, reported missing and healed', () =>
  passes(
    HDFS,
    '{ host: d2, run: hdfs --daemon start datanode }',
    WHOLE,
    `{ each: { h: each DataNode }, steps: [{ fault: restart, process: DataNode, host: h }, ${WHOLE}] }`,
    'expect: { event: process/exited, host: d2, program: DataNode, times: 1 }',
    kill('DataNode', 'd2'),
    NOT_WHOLE,
    'heal: daemons',
    WHOLE,
  ));

test('a tool, or a daemon that fails to start, does not become a member', () =>
  passes(
    HDFS,
    '{ host: d2, run: hdfs namenode -format -force, exit: any }',
    '{ host: d1, run: hdfs namenode, exit: nonzero }',
    'expect: { cluster: whole }',
  ));

test('a decommissioned DataNode is not reported missing until it is recommissioned', () =>
  passes(
    HDFS,
    '{ host: nn, run: echo d1 > /x; hdfs dfsadmin -refreshNodes }',
    'wait: 1m',
    kill('DataNode', 'd1'),
    'heal: everything',
    '{ expect: [{ cluster: whole }, { count: DataNode, is: 0 }], for: 20s }',
    '{ host: nn, run: echo > /x; hdfs dfsadmin -refreshNodes }',
    NOT_WHOLE,
    'heal: daemons',
    WHOLE,
  ));

test('a DataNode that is still decommissioning is reported missing', () =>
  passes(
    HDFS,
    '{ host: nn, run: echo a | hdfs dfs -put - /a; echo d1 > /x; hdfs dfsadmin -refreshNodes }',
    'wait: 1m',
    kill('DataNode', 'd1'),
    NOT_WHOLE,
  ));

test('a decommissioned NodeManager is not reported missing until it registers again', () =>
  passes(
    `{ hosts: { m: { roles: [NameNode, DataNode, ResourceManager] }, n: { roles: NodeManager } }, conf: { yarn-site.xml: { yarn.resourcemanager.nodes.exclude-path: /x }, /x: '' } }`,
    '{ host: m, run: echo n > /x; yarn rmadmin -refreshNodes }',
    '{ expect: [{ cluster: whole }, { count: NodeManager, is: 0 }], within: 20s }',
    '{ host: m, run: echo > /x; yarn rmadmin -refreshNodes }',
    'heal: daemons',
    '{ expect: { count: registered NodeManager, is: 1 }, within: 20s }',
    kill('NodeManager', 'n'),
    NOT_WHOLE,
  ));

test('a decommissioned RegionServer is not reported missing until it restarts', () =>
  passes(
    'quorate/hbase-tuned',
    `{ host: c1, run: "echo \\"decommission_regionservers 'm4', true\\" | hbase shell -n" }`,
    kill('HRegionServer', 'm4'),
    WHOLE,
    'heal: daemons',
    '{ expect: { count: online HRegionServer, is: 4 }, within: 1m }',
    kill('HRegionServer', 'm4'),
    NOT_WHOLE,
  ));

test('a dead ZooKeeper server is reported missing until reconfig removes it', () =>
  passes(
    './clusters/zk-reconfig/cluster.yaml',
    kill('QuorumPeerMain', 'm3'),
    NOT_WHOLE,
    '{ host: m1, run: zkCli.sh reconfig -remove 3 }',
    WHOLE,
    kill('QuorumPeerMain', 'm1'),
    NOT_WHOLE,
  ));

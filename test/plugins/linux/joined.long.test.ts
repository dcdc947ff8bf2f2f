/** `cluster: whole` believes the current master, and not a worker's last state. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const ZK = 'QuorumPeerMain';
const WHOLE = { expect: { cluster: 'whole' } };
const NOT_WHOLE = { expect: { not: { cluster: 'whole' } } };
const BECOMES_WHOLE = { ...WHOLE, within: '5m' };
const CUT = { fault: 'partition', between: ['w1', 'rest'] };

const withWorkers = (master: string[], worker: string, conf: object = {}) => ({
  hosts: { m1: { roles: master }, 'w[1:2]': { roles: [worker] }, c1: {} },
  conf,
});
const HDFS = withWorkers(['NameNode'], 'DataNode', {
  'hdfs-site.xml': { 'dfs.namenode.heartbeat.recheck-interval': 20_000 },
});
const YARN = withWorkers(['ResourceManager'], 'NodeManager', {
  'yarn-site.xml': { 'yarn.nm.liveness-monitor.expiry-interval-ms': 15_000 },
});
const HBASE = withWorkers([ZK, 'NameNode', 'DataNode', 'HMaster'], 'HRegionServer', {
  'hdfs-site.xml': { 'dfs.replication': 1 },
});

const prints = (run: string, contains: string) => ({ host: 'c1', run, expect: { contains } });

async function expectToPass(cluster: object | string, timeline: object[]): Promise<void> {
  (await play({ cluster, timeline })).expectPassed();
}

test('a DataNode is out exactly while the NameNode reports it as dead', async () => {
  await expectToPass(HDFS, [
    CUT,
    { wait: '60s' },
    WHOLE,
    { expect: { datanode: 'w1', is: 'dead' }, within: '1m' },
    NOT_WHOLE,
    prints('hdfs dfsadmin -report', 'Dead datanodes (1)'),
    { heal: 'all' },
    BECOMES_WHOLE,
    prints('hdfs dfsadmin -report', 'Live datanodes (2)'),
  ]);
});

test('a NodeManager is out while it is LOST', async () => {
  await expectToPass(YARN, [
    CUT,
    { ...prints('yarn node -list -all', 'LOST'), within: '1m' },
    NOT_WHOLE,
    { heal: 'all' },
    { ...WHOLE, within: '20m' },
    prints('yarn node -list', 'Total Nodes:2'),
  ]);
});

test('a RegionServer is out once the master has expired it', async () => {
  await expectToPass(HBASE, [
    { fault: 'pause', process: 'HRegionServer', host: 'w1' },
    { wait: { event: 'hbase/server-expired' } },
    { fault: 'partition', between: ['w1', 'rest'] },
    { host: 'w1', run: 'pkill -CONT java' },
    { expect: { role: 'HRegionServer', host: 'w1', is: 'online', ready: false } },
  ]);
});

test.each([
  ['NameNode', HDFS, prints('hdfs dfsadmin -report', 'Live datanodes (2)')],
  ['ResourceManager', YARN, prints('yarn node -list', 'Total Nodes:2')],
])(
  'a restarted %s counts its workers only once they have registered',
  async (process, cluster, report) => {
    await expectToPass(cluster, [{ fault: 'restart', process }, NOT_WHOLE, BECOMES_WHOLE, report]);
  },
);

test('a NameNode that listens only on the loopback address never gets its DataNodes', async () => {
  const timeline = [
    { configure: 'hdfs-site.xml', host: 'm1', set: { 'dfs.namenode.rpc-bind-host': '127.0.0.1' } },
    { fault: 'restart', process: 'NameNode' },
    { ...WHOLE, within: '1m' },
  ];
  const { failure } = await play({ cluster: HDFS, timeline });
  expect(failure?.actual).toContain('DataNode on w1 is not a live member for the NameNode on m1');
});

test('a follower that has missed an election is out until it has the new epoch', async () => {
  await expectToPass('quorate/zookeeper', [
    { let: { behind: `any follower ${ZK}`, boss: `leader ${ZK}` } },
    { fault: 'partition', between: ['behind', 'rest'] },
    { fault: 'restart', process: ZK, host: 'boss' },
    { expect: { count: `leader ${ZK}`, is: 1 }, within: '8s' },
    { host: `leader ${ZK}`, run: 'zkCli.sh create /after' },
    { heal: 'all' },
    NOT_WHOLE,
    BECOMES_WHOLE,
    { expect: { znode: '/after', 'seen-from': 'behind' } },
  ]);
});

const makePool =
  (declaresMaster: boolean, master = 'Boss') =>
  () =>
    definePlugin({
      name: 'pool',
      summary: 'A master that counts only its first worker',
      roles: {
        Boss: {
          summary: 'Leads',
          states: ['leading'],
          standing: { leading: 'leads' },
          async main(sys) {
            sys.state('leading');
            sys.reportMember?.({ role: 'Hand', host: 'w1', id: 'old', isLive: true });
            sys.reportMember?.({ role: 'Hand', host: 'w1', id: 'new', isLive: true });
            sys.reportMember?.({ role: 'Hand', host: 'w1', id: 'old', isLive: false });
            return sys.forever();
          },
        },
        Hand: {
          summary: 'Works',
          states: ['working'],
          ...(declaresMaster && { joins: { master } }),
          main(sys) {
            sys.state('working');
            return sys.forever();
          },
        },
      },
    });

test.each([
  [true, 'Hand on w2 is not a live member for the Boss on m1'],
  [false, undefined],
])(
  "a plugin's role is judged by its master only if it declares one (%s)",
  async (declares, seen) => {
    const scenario = { cluster: withWorkers(['Boss'], 'Hand'), timeline: [WHOLE] };
    const { failure } = await play(scenario, { plugins: [makePool(declares)] });
    expect(failure?.actual).toBe(seen);
  },
);

test('a misspelt master is rejected, with the nearest role', async () => {
  const scenario = { cluster: withWorkers(['Boss'], 'Hand'), timeline: [WHOLE] };
  await expect(play(scenario, { plugins: [makePool(true, 'Bos')] })).rejects.toThrow(
    /its role `Hand` joins `Bos`, which no loaded plugin declares[\s\S]*did you mean `Boss`\?/,
  );
});

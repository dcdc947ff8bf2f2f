/** `cluster: serving`, and the selectors for holders, which need the same clusters. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const serving = { expect: { cluster: 'serving' } };
const servingAgain = { ...serving, within: '2m' };
const notServing = { expect: { not: { cluster: 'serving' } } };
const led = { expect: { cluster: 'led' } };

test('ZooKeeper serves while a client reaches a server of a quorum', async () => {
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [
      { fault: 'kill', process: 'any follower QuorumPeerMain' },
      serving,
      { fault: 'partition', between: ['c1', 'rest'], as: 'cut' },
      led,
      notServing,
      { heal: 'cut' },
      serving,
      { fault: 'pause', process: 'follower QuorumPeerMain' },
      notServing,
    ],
  });
  run.expectPassed();
});

test('clients decide whether a hung disk matters', async () => {
  const run = await play({
    cluster: 'quorate/zookeeper',
    timeline: [
      { fault: 'disk', is: 'hung', host: 'any follower QuorumPeerMain' },
      serving,
      { fault: 'disk', is: 'hung', host: 'leader QuorumPeerMain' },
      notServing,
    ],
  });
  run.expectPassed();
});

test('it is unknown for a plugin that cannot tell', async () => {
  const run = await play({
    cluster: {
      plugins: ['recipes'],
      hosts: { m1: { roles: ['QuorumPeerMain', 'master-candidate'] } },
    },
    timeline: [{ expect: { any: [serving.expect, notServing.expect] } }],
  });
  expect(run.report()).toContain('the plugin `recipes` cannot tell');
});

test('HDFS needs a DataNode and no safe mode, and YARN a NodeManager', async () => {
  const worker = { roles: ['DataNode', 'NodeManager'] };
  const run = await play({
    cluster: { hosts: { m1: { roles: ['NameNode', 'ResourceManager'] }, w1: worker, w2: worker } },
    timeline: [
      servingAgain,
      { host: 'm1', run: 'hdfs dfsadmin -safemode enter' },
      { expect: { cluster: 'whole' } },
      notServing,
      { host: 'm1', run: 'hdfs dfsadmin -safemode leave' },
      { host: 'w2', run: 'hdfs dfs -D dfs.replication=1 -put /etc/hosts /one' },
      { fault: 'kill', process: 'any DataNode of /one' },
      { expect: { process: 'DataNode', host: 'w2', is: 'gone' } },
      serving,
      { fault: 'pause', process: 'DataNode', host: 'w1', as: 'paused' },
      notServing,
      { heal: 'paused' },
      serving,
      { fault: 'kill', process: 'each NodeManager' },
      led,
      notServing,
      { fault: 'kill', process: 'any DataNode of /missing' },
    ],
  });
  expect(run.failure?.message).toContain('/missing is not a file');
});

test('YARN needs a queue that is not stopped', async () => {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['ResourceManager', 'NodeManager'] } },
      conf: {
        'capacity-scheduler.xml': { 'yarn.scheduler.capacity.root.default.state': 'STOPPED' },
      },
    },
    timeline: [{ ...serving, within: '10s' }],
  });
  expect(run.report()).toContain('is STOPPED');
});

test('HBase needs the region of hbase:meta, but no master', async () => {
  const master = { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster'] };
  const run = await play({
    cluster: { hosts: { m1: master, 'r[1:2]': { roles: ['HRegionServer'] } } },
    let: { old: 'HRegionServer of hbase:meta' },
    always: { count: 'HRegionServer of hbase:meta', is: 'at most 1' },
    timeline: [
      serving,
      { expect: { event: 'hbase/region-opened', table: 'hbase:meta', times: 0 } },
      { fault: 'kill', process: 'HRegionServer of hbase:meta' },
      { expect: { process: 'HRegionServer', host: 'old', is: 'gone' } },
      led,
      notServing,
      servingAgain,
      { expect: { count: 'HRegionServer of hbase:meta', except: 'old', is: 1 } },
      { fault: 'kill', process: 'HMaster' },
      serving,
    ],
  });
  run.expectPassed();
});

test('a role that holds no files is refused with the one that does', async () => {
  const timeline = [{ fault: 'kill', process: 'NameNode of /a' }];
  await expect(play({ cluster: 'quorate/hdfs-ha-tuned', timeline })).rejects.toThrow(
    'DataNode of /a',
  );
});

/** `hbase master stop` and `hbase master clear` connect to ZooKeeper in different ways. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const SHUTDOWN = 'hbase master stop --shutDownCluster';
const CLEANUP = { contains: 'clean znode for master' };

test('only `clear` logs a cleanup, and a shutdown needs a master', async () => {
  const cluster = {
    hosts: {
      m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'] },
    },
    conf: { 'hdfs-site.xml': { 'dfs.replication': 1 } },
  };
  const timeline = [
    { host: 'm1', run: SHUTDOWN, expect: { output: { not: CLEANUP } } },
    { expect: { process: 'HMaster', host: 'm1', is: 'gone' }, within: '10s' },
    { host: 'm1', run: SHUTDOWN, exit: 1, expect: { output: { contains: 'there is none' } } },
    { host: 'm1', run: 'hbase master clear', expect: { output: CLEANUP } },
    { fault: 'kill', process: 'QuorumPeerMain', host: 'm1' },
    {
      host: 'm1',
      run: SHUTDOWN,
      exit: 1,
      expect: { output: { contains: 'Failed to stop master' } },
    },
  ];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

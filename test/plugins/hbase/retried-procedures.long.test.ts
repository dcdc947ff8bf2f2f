/** A change to a table that has begun is not rolled back: the master tries a failed step again. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const shell = (lines: string) => `echo "${lines}" | hbase shell -n`;
const TABLES = '/hbase/data/default';

test('create, alter, truncate and clone_snapshot finish when HDFS lets them', async () => {
  const blocked = (line: string, what: string) => [
    { host: 'm1', run: `hdfs dfsadmin -setQuota 1 ${TABLES}; ${shell(line)} > out 2>&1 &` },
    {
      expect: { log: 'HMaster', host: 'm1', contains: `Retriable error trying to ${what}` },
      within: '1m',
    },
    { host: 'm1', run: `hdfs dfsadmin -clrQuota ${TABLES}; wait; ! grep ERROR out` },
  ];
  const played = await play(
    {
      cluster: {
        plugins: ['zookeeper', 'hdfs-ha', 'hbase'],
        hosts: {
          m1: { roles: ['QuorumPeerMain', 'NameNode', 'DataNode', 'HMaster', 'HRegionServer'] },
        },
        conf: {
          workers: 'm1\n',
          regionservers: 'm1\n',
          'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
          'hdfs-site.xml': { 'dfs.replication': 1 },
          'hbase-site.xml': {
            'hbase.cluster.distributed': true,
            'hbase.rootdir': 'hdfs://m1:9000/hbase',
            'hbase.zookeeper.quorum': 'm1',
          },
        },
      },
      timeline: [
        ...blocked("create 't','f'", 'create table=t'),
        ...blocked("alter 't','g'", 'modify table=t'),
        { host: 'm1', run: shell("snapshot 't','s'") },
        ...blocked("clone_snapshot 's','c'", 'clone snapshot=s'),
        { host: 'm1', run: shell("disable 't'") },
        ...blocked("truncate 't'", 'truncate table=t'),
        { expect: ['t', 'c'].map((regions) => ({ regions, open: 1 })) },
        // The client gives up after ten minutes, and the master does not.
        {
          host: 'm1',
          run: `hdfs dfsadmin -setQuota 1 ${TABLES}; ! ${shell("create 'u','f'")} 2>&1`,
          expect: { contains: 'is still running' },
        },
        { host: 'm1', run: `hdfs dfsadmin -clrQuota ${TABLES}` },
        { expect: { regions: 'u', open: 1 }, within: '11m' },
      ],
    },
    { executor: 'inline' },
  );
  played.expectPassed();
});

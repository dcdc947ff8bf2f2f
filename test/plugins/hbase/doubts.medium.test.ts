/** Runs that must not simply pass, because the real HBase replicates more or finds more. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { passes, run, shell, smallCluster, wait } from './small-cluster.ts';

test('a peer that is added after replicated edits is in doubt', async () => {
  const table = "create 't', { NAME => 'f', REPLICATION_SCOPE => 1 }; put 't', 'a', 'f:q', '1'";
  const timeline = [shell(`${table}; add_peer '1', CLUSTER_KEY => 'm1:2181:/other'`), wait(1)];
  const { result } = await play({ cluster: smallCluster(), timeline }, { executor: 'inline' });
  expect(result.caveats).toMatchObject([
    { name: 'the replication of edits that precede a peer', doubt: 'behaviour' },
  ]);
});

test('hbck finds the regions of a table that only HDFS has', () =>
  passes([
    shell("create 't', 'f'; disable 't'"),
    run('hdfs dfs -cp /hbase/data/default/t /backup'),
    shell("drop 't'"),
    run('hdfs dfs -mv /backup /hbase/data/default/t'),
    wait(61),
    run('hbase hbck other'),
    {
      ...run('hbase hbck'),
      exit: 1,
      expect: { stdout: { contains: 'on HDFS, but not listed in hbase:meta' } },
    },
  ]));

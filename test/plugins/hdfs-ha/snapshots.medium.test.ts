/**
 * Snapshots, as administrators used them on a cluster of Hadoop 3.3.6 and use them on a simulated one.
 */

import { test } from 'vitest';
import { expectAsRecorded } from './recorded.ts';

test('snapshots read as on the real one', async () => {
  const first = {
    host: 'm1',
    run: 'echo hello > a.txt; echo two > b.txt; hdfs dfs -mkdir /tmp; hdfs dfs -chmod 1777 /tmp',
  };
  const counted = {
    host: 'm1',
    run: `hdfs dfs -mkdir /m; hdfs dfsadmin -allowSnapshot /m; hdfs dfs -createSnapshot /m one
      curl -s http://m1:50070/jmx | grep '"Snapshots\\|CreateSnapshotOps'
      hdfs dfs -deleteSnapshot /m one; hdfs dfsadmin -disallowSnapshot /m; hdfs dfs -rm -r /m`,
    expect: { stdout: { contains: ['"Snapshots" : 1,', '"CreateSnapshotOps" : 1,'] } },
  };
  const typed = {
    host: 'm1',
    run: `hdfs dfs -mkdir -p rel; hdfs dfsadmin -allowSnapshot rel/; hdfs dfs -createSnapshot rel one
      hdfs snapshotDiff hdfs://hdfs-cluster/user/root/rel one .
      hdfs dfs -renameSnapshot rel one a/b || hdfs dfs -createSnapshot rel .snapshot || true
      hdfs dfs -deleteSnapshot rel one; hdfs dfsadmin -disallowSnapshot rel; hdfs dfs -rm -r /user`,
    expect: {
      stderr: {
        contains: [
          'renameSnapshot: Snapshot name cannot contain "/"',
          'createSnapshot: ".snapshot" is a reserved name.',
        ],
      },
      stdout: {
        contains: [
          'Allowing snapshot on rel/ succeeded',
          'Difference between snapshot one and current directory under directory /user/root/rel:',
        ],
      },
    },
  };
  await expectAsRecorded('snapshots', [first, counted, typed], { hdfs: { 'dfs.replication': 3 } });
});

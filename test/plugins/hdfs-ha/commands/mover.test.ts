/** `hdfs mover` on a DataNode with a disk and an archive. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

const sh = (run: string) => ({ host: 'm1', run });
const isStoredOn = (path: string, type: string) =>
  sh(`hdfs fsck ${path} -files -blocks -locations | grep ,${type}]`);

test('`-p` moves only the named paths, and without it all are moved', async () => {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
      conf: {
        'hdfs-site.xml': {
          'dfs.replication': 1,
          'dfs.datanode.data.dir': '[DISK]/hot,[ARCHIVE]/cold',
        },
      },
    },
    timeline: [
      sh('hdfs dfs -put /etc/hosts /a && hdfs dfs -put /etc/hosts /b'),
      sh('hdfs storagepolicies -setStoragePolicy -path / -policy COLD'),
      sh('hdfs mover -p /a'),
      isStoredOn('/a', 'ARCHIVE'),
      isStoredOn('/b', 'DISK'),
      sh('hdfs mover'),
      isStoredOn('/b', 'ARCHIVE'),
    ],
  });
  run.expectPassed();
});

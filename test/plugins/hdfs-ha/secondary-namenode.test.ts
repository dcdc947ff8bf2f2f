/** The SecondaryNameNode, as it was recorded on Hadoop 3.3.6, and commands that old books type. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const ONE_HOST = {
  plugins: ['hdfs-ha'],
  hosts: ['m1'],
  conf: {
    'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
    'hdfs-site.xml': {
      'dfs.replication': 1,
      'dfs.namenode.checkpoint.txns': 2,
      'dfs.namenode.checkpoint.check.period': 5,
    },
  },
};
const LOG = '/root/hadoop-3.3.6/logs/hadoop-root-secondarynamenode-m1.log';

const DONE = ': Checkpoint done. New Image Size: <int>\n';
const CHANGED = ': Image has changed. Downloading updated image from NN.\n';
const SAME = ': Image has not changed. Will not download image.\n';
const SEEN = [CHANGED, SAME, CHANGED, SAME].map((image) => image + DONE).join('');

test('makes checkpoints from its own image, until the NameNode has another one', async () => {
  const timeline = [
    { host: 'm1', run: 'hdfs --daemon start secondarynamenode; hdfs dfs -mkdir -p /a/b' },
    { wait: '7s' },
    { host: 'm1', run: 'hdfs dfs -mkdir -p /c/d' },
    { wait: '7s' },
    {
      host: 'm1',
      run: 'hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace && hdfs dfsadmin -safemode leave && hdfs dfs -rmr /a/b /c',
      expect: { stderr: "rmr: DEPRECATED: Please use '-rm -r' instead." },
    },
    { wait: '7s' },
    {
      host: 'm1',
      run: `grep -o ': \\(Image has\\|Checkpoint done\\|Exception\\).*' ${LOG}`,
      expect: SEEN,
    },
    { host: 'm1', run: 'hdfs --daemon stop namenode && hdfs --daemon start namenode' },
    {
      host: 'm1',
      run: 'hdfs dfs -lsr /',
      expect: { stdout: 'drwxr-xr-x   - root supergroup          0 <...> /a' },
      within: '30s',
    },
  ];
  (await play({ cluster: ONE_HOST, timeline })).expectPassed();
});

test('does not run where a standby makes the checkpoints', async () => {
  const timeline = [
    {
      host: 'm1',
      run: 'hdfs secondarynamenode',
      exit: 1,
      expect: {
        output: {
          contains: [
            'ERROR namenode.SecondaryNameNode: Failed to start secondary namenode',
            'java.io.IOException: Cannot use SecondaryNameNode in an HA cluster. The Standby Namenode will perform checkpointing.',
          ],
        },
      },
    },
  ];
  const cluster = { extends: 'clusters/ha-hdfs/cluster.yaml' };
  (await play({ cluster, start: 'configured', timeline })).expectPassed();
});

/** Daemons of jobs that run as their own users. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

test.each(['hdfs', 'root'])(
  'the server keeps the history of a job as `mapred`, if HDFS belongs to %s',
  async (superuser) => {
    const run = await play(`
      cluster:
        hosts:
          m1: { roles: [NameNode, DataNode, ResourceManager, NodeManager, JobHistoryServer] }
        conf:
          hadoop-env.sh: |
            export HDFS_NAMENODE_USER=${superuser} MAPRED_HISTORYSERVER_USER=mapred
          hdfs-site.xml:
            dfs.namenode.name.dir: /data/name
            dfs.datanode.data.dir: /data/blocks
          mapred-site.xml:
            mapreduce.jobhistory.done-dir: /history/done
            mapreduce.jobhistory.intermediate-done-dir: /history/new
            mapreduce.jobhistory.move.interval-ms: 5000
      timeline:
        - host: m1
          run: |
            export HADOOP_USER_NAME=${superuser}
            yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar pi 1 1
        - { host: m1, run: hdfs dfs -ls -R /history/done, expect: { contains: .jhist }, within: 30s }
    `);
    run.expectPassed();
  },
);

test('a NodeManager shares hadoop.tmp.dir with a DataNode of another user', async () => {
  const run = await play(`
    cluster:
      hosts:
        m1: { roles: [NameNode, DataNode, ResourceManager, NodeManager] }
      conf:
        hadoop-env.sh: |
          export HDFS_NAMENODE_USER=hdfs HDFS_DATANODE_USER=hdfs
        yarn-env.sh: |
          export YARN_RESOURCEMANAGER_USER=yarn YARN_NODEMANAGER_USER=yarn
        core-site.xml: { hadoop.tmp.dir: /data/hadoop }
        yarn-site.xml:
          yarn.nodemanager.recovery.enabled: true
          yarn.nodemanager.address: 0.0.0.0:45454
    timeline:
      - { host: m1, run: yarn node -list, expect: { contains: RUNNING } }
  `);
  run.expectPassed();
});

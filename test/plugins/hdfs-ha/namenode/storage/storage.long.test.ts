/** Storage policies and erasure coding, as administrators used them on a cluster of Hadoop 3.3.6. */

import { test } from 'vitest';
import { on, onPair } from '../../pair.ts';
import { expectAsRecorded } from '../../recorded.ts';

const ARCHIVE = { conf: { 'hdfs-site.xml': { 'dfs.datanode.data.dir': '[ARCHIVE] /archive' } } };

test.each([
  ['storage-policies', { m4: ARCHIVE, m5: {}, m6: {} }],
  ['erasure-coding', { m4: {}, m5: {}, m6: {} }],
])('%s read as on the real one', async (name, hosts) => {
  await expectAsRecorded(name, [], { hosts });
});

test('a DataNode with a type that does not exist ends, and scripts reach the others', async () => {
  const played = await onPair(
    [
      on('m3', 'hdfs --daemon start datanode', { exit: 1 }),
      on('m3', 'grep -A1 secureMain hadoop-3.3.6/logs/hadoop-root-datanode-m3.log', {
        stdout: { contains: 'No enum constant org.apache.hadoop.fs.StorageType.SDD' },
      }),
      on('m1', 'workers.sh jps', { stdout: { contains: ['m1: <pid> NameNode', 'm2: <pid>'] } }),
      on('m1', 'start-balancer.sh'),
      { wait: '3s' },
      on('m1', 'grep balanced hadoop-3.3.6/logs/hadoop-root-balancer-m1.out'),
      on('m1', 'refresh-namenodes.sh', { stdout: { contains: 'Refresh of namenodes done.' } }),
    ],
    {
      workers: 'm1\nm2\n',
      hosts: { m3: { conf: { 'hdfs-site.xml': { 'dfs.datanode.data.dir': '[SDD]/fast' } } } },
    },
  );
  played.expectPassed();
});

test('an erasure-coded file survives a failover and a corrupt internal block', async () => {
  const cat = on('m3', 'hdfs dfs -cat /ec/f 2> /dev/null', { lines: ['1', '2'] });
  const blocks = "find /root/hdfs/datanode -name 'blk_*' -not -name '*.meta'";
  const played = await onPair(
    [
      on('m1', 'hdfs ec -enablePolicy -policy RS-3-2-1024k'),
      on('m1', 'hdfs dfs -mkdir /ec && hdfs ec -setPolicy -path /ec -policy RS-3-2-1024k'),
      on('m1', 'seq 2 | hdfs dfs -put - /ec/f'),
      on('m1', 'hdfs haadmin -failover nn1 nn2'),
      cat,
      on('m1', `echo bad > $(${blocks})`),
      cat,
      { wait: '20s' },
      on('m1', 'hdfs fsck /ec -files -blocks', { stdout: { contains: 'len=4 Live_repl=3' } }),
    ],
    { hosts: { m4: {}, m5: {}, m6: {} } },
  );
  played.expectPassed();
});

/** What operators type after a loss: `hdfs debug`, as recorded from Hadoop 3.3.6, and `hdfs fsck`. */

import { test } from 'vitest';
import { on, onPair } from './pair.ts';
import { expectAsRecorded } from './recorded.ts';

test('hdfs debug recovers leases and checks files of replicas as the real one', async () => {
  const files = {
    host: 'm1',
    run: `echo hello | hdfs dfs -put - /a/all
      block=$(find /root/hdfs/datanode -name 'blk_*[0-9]'); meta=$(echo $block*.meta)
      hdfs debug verifyMeta -meta $meta -block $block | sed 's/file .*/file/'
      hdfs debug computeMeta -block $block -out new.meta; diff new.meta $meta
      echo broken > broken; hdfs debug verifyMeta -meta $meta -block broken || echo $?`,
    expect: {
      stdout: {
        contains: [
          'Checksum verification succeeded on block file\n',
          'saved metadata to meta file new.meta\n',
          'for file broken at position 0: expected=353DD8BE but computed=17B2C323, algorithm=CRC32C',
        ],
      },
    },
  };
  const dead = {
    host: 'm2',
    run: `(echo line; sleep 100) | hdfs dfs -appendToFile - /open & sleep 5; pkill -9 -f FsShell
      hdfs debug recoverLease -path /open -retries 3`,
    expect: { stdout: { contains: 'recoverLease SUCCEEDED on /open' } },
  };
  const before = [{ host: 'm1', run: 'hdfs dfs -mkdir /a' }, files, dead];
  await expectAsRecorded('debug', before, { hdfs: { 'dfs.replication': 1 } });
});

test('fsck finds the file of a block, and saves and deletes what is damaged', async () => {
  const played = await onPair(
    [
      on(
        'm1',
        'seq 1 5000 | hdfs dfs -put - /a; echo 1 | hdfs dfs -put - /b; hdfs fsck /a -blocks',
      ),
      on('m1', 'hdfs fsck -blockId blk_1073741826 blk_99 xyz', {
        stdout: {
          contains: [
            'Block belongs to: /a\nNo. of Expected Replica: 1\nNo. of live Replica: 1\n',
            'Block replica on datanode/rack: m1/default-rack is HEALTHY\n\nBlock blk_99 does not exist\n',
            'Incorrect blockId format: xyz\n',
          ],
        },
      }),
      on(
        'm1',
        `hdfs --daemon stop datanode; rm $(find /root/hdfs/datanode -name 'blk_1073741826*')
        hdfs --daemon start datanode; sleep 8; hdfs fsck / -move -delete || true
        hdfs fsck / -files -blocks -replicaDetails; hdfs dfs -ls -R / | cut -c1-10,59-`,
        {
          stdout: {
            contains: [
              '/a: MISSING 1 blocks of total size 8192 B.',
              ',DISK](LIVE)]\n',
              `drwxr-xr-x /lost+found
drw-r--r-- /lost+found/a
-rw-r--r-- /lost+found/a/0
-rw-r--r-- /lost+found/a/1
`,
            ],
          },
        },
      ),
    ],
    {
      hdfs: {
        'dfs.replication': 1,
        'dfs.blocksize': 8192,
        'dfs.namenode.fs-limits.min-block-size': 8192,
      },
    },
  );
  played.expectPassed();
});

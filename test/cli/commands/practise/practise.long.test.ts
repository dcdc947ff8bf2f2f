/** `quorate practise` and `quorate troubles`. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { allTroubles } from '../../../../cli/commands/troubles/log-lines.ts';
import { searchTroubles } from '../../../../cli/commands/troubles/search.ts';
import { quorate } from '../../../support/cli.ts';

const KNOWN = allTroubles();
const folder = mkdtempSync(join(tmpdir(), 'quorate-practise-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** What people paste: a line of a log, other paths and hosts, a few words, another case. */
test.each([
  [
    '2024-03-05 10:11:12,345 WARN common.Storage: java.io.IOException: Incompatible clusterIDs in /data/dn: namenode clusterID = CID-7; datanode clusterID = CID-9',
    'hdfs-incompatible-cluster-ids',
  ],
  ['java_home is not set', 'hdfs-java-home'],
  ['error contacting service', 'zk-not-running'],
  ['There are 0 datanode(s) running and no node(s) are excluded', 'hdfs-no-datanodes'],
  ['KeeperErrorCode = ConnectionLoss for /app', 'zk-connection-loss'],
  ['KeeperErrorCode = ConnectionLoss for /hbase', 'hbase-connection-loss'],
  ['PleaseHold', 'hbase-master-initializing'],
  ['My id 7 not in the peer list', 'zk-wrong-myid'],
  ['Cannot open channel to 3 at election address zk3/10.0.0.3:3888', 'zk-election-address'],
  ['mkdir: Cannot create directory /user/a. Name node is in safe mode.', 'hdfs-safe-mode'],
  [
    'Problem binding to [nn:8020] java.net.BindException: Address already in use',
    'hdfs-address-in-use',
  ],
  ['Operation category WRITE is not supported in state standby', 'hdfs-state-standby'],
  ['Output directory hdfs://localhost:9000/user/hadoop/out already exists', 'yarn-output-exists'],
  ['Input path does not exist: hdfs://master:9000/user/hadoop/in.txt', 'yarn-input-missing'],
  [
    'InvalidAuxServiceException: The auxService:mapreduce_shuffle does not exist',
    'yarn-no-shuffle-service',
  ],
  ['ERROR: but there is no YARN_RESOURCEMANAGER_USER defined.', 'yarn-user-not-defined'],
  [
    '错误: 找不到或无法加载主类 org.apache.hadoop.mapreduce.v2.app.MRAppMaster',
    'yarn-no-mrappmaster',
  ],
  [
    'java.io.IOException: Got too many exceptions to achieve quorum size 3/5. 3 exceptions thrown:',
    'hdfs-journal-quorum-lost',
  ],
  ['Unable to fence NameNode at nn1/10.0.0.1:8020', 'hdfs-fencing-failed'],
  ['Retrying connect to server: 0.0.0.0/0.0.0.0:8032. Already tried 3 time(s)', 'yarn-rm-address'],
])('finds %s', (text, name) => {
  expect(searchTroubles(text, KNOWN)[0]?.name).toBe(`troubles/${name}`);
});

/** Other troubles with the same usual words. */
test.each([
  'java.io.IOException: Connection reset by peer',
  'KeeperErrorCode = NoAuth for /hadoop-ha',

  'org.apache.hadoop.hbase.NotServingRegionException',

  '端口被占用',
  '???',
])('finds nothing for %s', (text) => {
  expect(searchTroubles(text, KNOWN)).toEqual([]);
});

test('finds nothing for an unknown message', async () => {
  expect(searchTroubles('the quick brown fox')).toEqual([]);
  const { code, stdout } = await quorate(['troubles', 'the quick brown fox']);
  expect([code, stdout]).toEqual([1, expect.stringContaining('`quorate troubles` lists all')]);
});

test('an exercise needs a step where the student takes over, and a goal', async () => {
  const file = join(folder, 'wrong.yaml');
  const wrong = (more: string) => {
    const cluster = 'cluster: { hosts: [m1], plugins: [] }';
    writeFileSync(
      file,
      `exercise: { task: Mend it }\n${cluster}\ntimeline: [{ wait: 1s }]\n${more}`,
    );
    return quorate(['validate', file]);
  };
  const { stdout: told } = await wrong('');
  expect(told).toContain('the timeline of an exercise is missing `as: fix`');
  expect(told).toContain('Add `{ as: fix, host: m3, run: jps }`.');
  expect(told).toContain('an exercise is missing `eventually`');
  const { code, stdout } = await quorate(['practise', 'zk-myid-mising']);
  expect([code, stdout]).toEqual([2, '']);
});

test('a partial name finds an exercise, also with the alias `practice`', async () => {
  const { code, stderr } = await quorate(['practice', 'safe-mode']);
  expect([code, stderr]).toEqual([2, expect.stringContaining('Did you mean `hdfs-safe-mode`?')]);
});

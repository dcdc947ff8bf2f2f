/** Defaults that changed in Hadoop 3.4 through new properties. Each case has a twin with 3.3. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

async function expectPass(hadoop: string, hdfsSite: object, step: object): Promise<void> {
  const cluster = {
    extends: 'quorate/hdfs-ha-tuned',
    software: { hadoop },
    disk: { capacity: '1000MB' },
    conf: { 'hdfs-site.xml': hdfsSite },
  };
  (await play({ cluster, timeline: [step] }, { executor: 'inline' })).expectPassed();
}

const BY_SPACE =
  'org.apache.hadoop.hdfs.server.datanode.fsdataset.AvailableSpaceVolumeChoosingPolicy';

test.each([
  ['3.3.6', {}, 0],
  ['3.4.0', {}, 1],
  ['3.4.0', { 'dfs.datanode.round-robin-volume-choosing-policy.additional-available-space': 0 }, 0],
  ['3.4.0', { 'dfs.datanode.fsdataset.volume.choosing.policy': BY_SPACE }, 0],
])('%s with %j: a write to nearly full disks exits with %i', async (hadoop, hdfsSite, exit) => {
  await expectPass(hadoop, hdfsSite, { host: 'c1', run: 'hdfs dfs -put /etc/hosts /a', exit });
});

test.each([
  ['3.3.6', {}, 1_048_576],
  ['3.4.0', {}, 2_147_483_647],
  ['3.4.0', { 'dfs.journalnode.edit-cache-size.bytes': 1_048_576 }, 1_048_576],
  ['3.5.0', { 'dfs.journalnode.edit-cache-size.bytes': 2 ** 32 }, 2 ** 32],
])('%s with %j: a JournalNode caches %i bytes of edits', async (hadoop, hdfsSite, bytes) => {
  const run = `grep -r 'capacity of bytes: ${bytes}' /root/hadoop-3.3.6/logs`;
  await expectPass(
    hadoop,
    { 'dfs.ha.tail-edits.in-progress': true, ...hdfsSite },
    { host: 'm1', run },
  );
});

test('before 3.5, a JournalNode cannot read a cache size of 4 GiB', async () => {
  const site = {
    'dfs.ha.tail-edits.in-progress': true,
    'dfs.journalnode.edit-cache-size.bytes': 2 ** 32,
  };
  await expect(expectPass('3.4.0', site, { wait: '1s' })).rejects.toThrow('For input string');
});

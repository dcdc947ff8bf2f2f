/** Where a real cluster breaks by memory, slow input or damaged files, a run breaks too or has a note. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function notesOf(...commands: string[]): Promise<string[]> {
  const played = await play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml' },
    timeline: commands.map((run) => ({ host: 'm1', run })),
  });
  played.expectPassed();
  return (played.result.caveats ?? []).map(({ name }) => name);
}

test('a small heap gets a note, and a usual one none', async () => {
  const restart = (daemon: string, size: string) =>
    `hdfs --daemon stop ${daemon}; HADOOP_HEAPSIZE_MAX=${size} hdfs --daemon start ${daemon}`;
  const notes = await notesOf(restart('namenode', '24m'), restart('datanode', '1g'));
  expect(notes).toEqual(['-Xmx24m']);
});

test('a region with a damaged store file does not open', async () => {
  const shell = { host: 'm1', run: 'timeout 20 hbase shell -n' };
  const file = "$(hdfs dfs -ls -C '/hbase/data/default/teas/*/f')";
  const logs = 'for host in m1 m2 m3; do ssh $host "cat $HBASE_HOME/logs/*.log"; done';
  const played = await play({
    cluster: { extends: 'clusters/hbase/cluster.yaml' },
    without: { invariant: 'hbase/acknowledged-survive', because: 'the file is overwritten' },
    timeline: [
      { ...shell, stdin: "create 'teas', 'f'; put 'teas', 'r', 'f:a', '1'; disable 'teas'" },
      { host: 'm1', run: `echo no cells | hdfs dfs -put -f - ${file}` },
      { ...shell, stdin: "enable 'teas'", exit: 'nonzero' },
      { host: 'm1', run: logs, expect: { contains: 'CorruptHFileException' } },
    ],
  });
  played.expectPassed();
});

test('the wait for a silent task names its key', async () => {
  const conf = { 'mapred-site.xml': { 'mapreduce.task.timeout': 60_000 } };
  const { result } = await play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml', conf },
    workloads: { jobs: { workload: 'yarn-ha/jobs', host: 'm1', every: '10s' } },
    timeline: [
      { expect: { count: 'YarnChild', is: 1 }, within: '1m' },
      { fault: 'pause', process: 'YarnChild' },
      { wait: '2m' },
    ],
    eventually: [{ measure: 'jobs.longest-outage', is: 'at most 30s' }],
  });
  const keys = result.failure?.outages?.[0]?.spent.map(({ key }) => key);
  expect(keys).toContain('mapreduce.task.timeout');
});

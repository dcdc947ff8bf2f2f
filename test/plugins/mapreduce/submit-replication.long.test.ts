/** The NameNode's limits on replication also apply to the files of a job. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

function playJob(mapredSite: Record<string, number>) {
  const conf = { 'hdfs-site.xml': { 'dfs.replication.max': 3 }, 'mapred-site.xml': mapredSite };
  const jar = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar';
  return play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml', conf },
    timeline: [{ host: 'm1', run: `hadoop jar ${jar} pi 1 1` }],
  });
}

test('a submission fails above `dfs.replication.max`, and a warning explains it', async () => {
  const failure = (await playJob({})).expectFailed();
  expect(JSON.stringify(failure)).toContain('replication factor of 10 exceeds maximum of 3');
  expect(failure.warning?.code).toBe('yarn-ha/submit-replication');
});

test('a submission succeeds at the maximum', async () => {
  (await playJob({ 'mapreduce.client.submit.file.replication': 3 })).expectPassed();
});

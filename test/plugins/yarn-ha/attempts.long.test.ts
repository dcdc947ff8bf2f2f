/** `attempts` of the `application` check counts ApplicationMasters, also across a failover. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

test('a job whose ApplicationMaster was killed has two attempts, and the next job has one', async () => {
  const run = await play(`cluster: quorate/yarn-ha-tuned
timeline:
  - { host: c1, run: hdfs dfs -put /etc/hosts /in }
  - { host: c1, run: "${wordCount('/first')} &" }
  - { expect: { application: word count, is: RUNNING, attempts: 1 }, within: 1m }
  - { fault: kill, process: MRAppMaster }
  - { expect: { application: word count, status: SUCCEEDED, attempts: 2 }, within: 5m }
  - { fault: kill, process: active ResourceManager }
  - { expect: { application: word count, attempts: 2 }, within: 1m }
  - { host: c1, run: "${wordCount('/second')}" }
  - { expect: { application: word count, status: SUCCEEDED, attempts: 1 }, within: 1m }
  - { expect: { application: word count, status: SUCCEEDED, attempts: at least 2 } }
`);
  expect(run.expectFailed()).toMatchObject({
    step: '10',
    actual: expect.stringContaining('SUCCEEDED, in attempt 1'),
  });
});

function wordCount(output: string): string {
  return `yarn jar $HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar wordcount /in ${output}`;
}

/** The check `application`: states, and the final status of a job that has failed. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { play } from '../../support/play.ts';

const CLUSTER =
  'cluster: { hosts: { m1: { roles: [NameNode, DataNode, ResourceManager, NodeManager] } } }';
const job = (name: string, mapper: string) =>
  `  - { host: m1, exit: any, run: mapred streaming -D mapreduce.job.name=${name} -input /in -output /${name} -mapper ${mapper} -numReduceTasks 0 }`;

test('a job that fails is FINISHED, and only its status tells', async () => {
  const { result } = await play(`${CLUSTER}
timeline:
  - { host: m1, run: hdfs dfs -put /etc/hosts /in }
${job('good', 'cat')}
${job('bad', 'false')}
  - expect:
      - { application: good, status: SUCCEEDED }
      - { application: good, is: SUCCEEDED }
      - { application: bad, is: FINISHED, status: FAILED }
      - { not: { application: bad, is: SUCCEEDED } }
  - { expect: { application: good, is: FINISHED } }
  - { expect: { application: bad, is: FINISHED } }
never: { application: bad, is: FAILED }`);
  const notes = result.vacuous.filter(({ code }) => code === 'check/job-failed');
  expect(notes.map(({ at }) => at?.line).sort()).toEqual([12, 13]);
});

test.each(['is: FAILD', 'status: FINISHED', 'is: { not: DONE }', ''])(
  '`%s` is refused',
  async (words) => {
    const text = `${CLUSTER}\ntimeline: []\nnever: { application: a, ${words} }`;
    const { problems } = await loadScenarios(['a.yaml'], { texts: new Map([['a.yaml', text]]) });
    expect(problems).toHaveLength(1);
  },
);

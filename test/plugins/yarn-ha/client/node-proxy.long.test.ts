/** The limits of calls to a NodeManager are checked when the first call is made. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

test.each(['max-wait-ms', 'retry-interval-ms'])('no job starts if %s is 0', async (name) => {
  const key = `yarn.client.nodemanager-connect.${name}`;
  const jar = 'hadoop-3.3.6/share/hadoop/mapreduce/hadoop-mapreduce-examples-3.3.6.jar';
  const { result } = await play({
    cluster: { extends: 'clusters/yarn-ha/one-host.yaml', conf: { 'yarn-site.xml': { [key]: 0 } } },
    timeline: [
      { host: 'm1', run: `yarn jar ${jar} pi 1 1`, exit: 'any' },
      { expect: { log: 'ResourceManager', host: 'm1', contains: `Invalid Configuration. ${key}` } },
    ],
  });
  expect(result.failure).toBeUndefined();
});

/** `testingonly.initialZxid` brings the end of an epoch's counter within reach. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

function playWith(initialZxid: string, elections: number | string) {
  const scenario = {
    cluster: {
      extends: 'quorate/zookeeper',
      conf: { 'zoo.cfg': { 'testingonly.initialZxid': initialZxid } },
    },
    workloads: { counting: { workload: 'zookeeper/counters', host: 'm1', every: '50ms' } },
    timeline: [{ wait: '3s' }, { expect: { event: 'zookeeper/established', times: elections } }],
    eventually: [{ measure: 'counting.lost', is: 0 }],
  };
  return play(scenario, { executor: 'inline' });
}

test('each leader steps down at the last zxid of its epoch, and no write is lost', async () => {
  const run = await playWith(`${0xffffffff - 20}`, 'at least 3');
  run.expectPassed();
  expect(run.result.caveats ?? []).toEqual([]);
});

test.each(['0xfffffff0', '-5', '4294967295'])(
  'the value %s is noted and ignored',
  async (value) => {
    const run = await playWith(value, 0);
    run.expectPassed();
    expect(run.result.caveats?.map(({ name }) => name)).toEqual([
      `testingonly.initialZxid=${value}`,
    ]);
  },
);

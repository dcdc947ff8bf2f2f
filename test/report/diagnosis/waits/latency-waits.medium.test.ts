/** The `waited` section of a failed latency check. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function outagesOf(period: object) {
  const run = await play(
    {
      cluster: 'quorate/zookeeper',
      workloads: { writer: { workload: 'zookeeper/counters', host: 'c1', every: '1s' } },
      timeline: [
        { wait: '3s' },
        { fault: 'pause', process: 'leader QuorumPeerMain' },
        { wait: '40s' },
        { wait: '5s', as: 'calm' },
        { expect: { measure: 'writer.p99', is: 'at most 0ms', ...period } },
      ],
    },
    { executor: 'inline' },
  );
  return run.expectFailed().outages;
}

test('a failed p99 names the timeouts of the longest wait in its period', async () => {
  expect((await outagesOf({}))?.[0]?.spent[0]?.ms).toBeGreaterThan(5_000);
  expect(await outagesOf({ since: 'calm' })).toBeUndefined();
});

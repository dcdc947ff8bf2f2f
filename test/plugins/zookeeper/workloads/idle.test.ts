/** Idle sessions, and how trials read them. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import {
  describeExpiry,
  failedByExpiry,
  readSessions,
  worstSessions,
} from '../../../../features/trials/sessions.ts';
import { play } from '../../../support/play.ts';

async function cutOffFor(time: string, ending: readonly object[] = [{ wait: 'cut' }]) {
  const { result } = await play({
    cluster: { extends: resolve('clusters/zk-ensemble/cluster.yaml'), hosts: { c1: {} } },
    workloads: { 'session-60000ms': { workload: 'zookeeper/idle', host: 'c1', timeout: '60s' } },
    timeline: [
      { wait: '5s' },
      { fault: 'partition', between: ['c1', 'rest'], for: time, as: 'cut' },
      ...ending,
    ],
    eventually: { measure: 'session-60000ms.expired', is: 0 },
  });
  return { result, session: readSessions(result, [60_000])[0]! };
}

test('a session gets at most 20 ticks, and survives a shorter partition', async () => {
  const { result, session } = await cutOffFor('25s');
  expect([result.passed, session.grantedMs, session.expired]).toEqual([true, 40_000, false]);
});

test('a session expires in a longer one, also if the run ends before its client has heard of it', async () => {
  const { result, session } = await cutOffFor('50s');
  expect([result.passed, session.expired]).toEqual([false, true]);
  expect(session.disconnectedMs).toBeGreaterThan(20_000);
  expect(failedByExpiry(result, [60_000])).toBe(true);
  expect(describeExpiry(session)).toMatch(/of 40.* expires .*asked for (60|1 min)/);
});

test('nothing is known of a session whose run fails while it is cut off', async () => {
  const { result, session } = await cutOffFor('5m', [
    { wait: '60s' },
    { host: 'c1', run: 'false' },
  ]);
  expect([session.expired, failedByExpiry(result, [60_000])]).toEqual(['unknown', false]);
  const survived = { ...session, disconnectedMs: 1, expired: false };
  expect(worstSessions([survived, session])).toEqual([session]);
});

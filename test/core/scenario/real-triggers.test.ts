/** Which triggers at a call `validate` accepts in a cluster with real processes. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';

async function problemsOf(step: object, more: object = {}): Promise<string[]> {
  const cluster = {
    programs: { Member: { command: 'sleep 600' } },
    hosts: { 's[1:2]': { roles: 'Member' }, z1: { roles: 'QuorumPeerMain' } },
    ...more,
  };
  const texts = new Map([['s.yaml', JSON.stringify({ cluster, timeline: [step] })]]);
  const { problems } = await loadScenarios(['s.yaml'], { texts });
  return problems.map(({ code }) => code);
}

const KILL = { fault: 'kill', process: 'Member', host: 's1' };
const KILL_SIMULATED = { fault: 'kill', process: 'QuorumPeerMain' };

test.each([
  { ...KILL, before: { call: 'unlink', path: 'wal/*.log', nth: 2 } },
  { fault: 'power-off', host: 's1', after: { call: 'fsync' } },
  { ...KILL_SIMULATED, after: { call: 'send' } },
  { fault: 'power-off', host: 'z1', after: { call: 'send' } },
])('accepts %j', async (step) => {
  expect(await problemsOf(step)).toEqual([]);
});

test.each([
  [{ ...KILL, after: { call: 'send' } }, 'cluster/unseen-call'],
  [{ ...KILL, after: { call: 'exit' }, 'if possible': true }, 'cluster/unseen-call'],
  [{ fault: 'power-off', host: 'any Member', after: { call: 'mkdir' } }, 'cluster/unseen-call'],
  [{ fault: 'partition', between: ['s1', 's2'], after: { call: 'send' } }, 'cluster/unseen-call'],
  [{ ...KILL, after: { call: 'write', path: '/tmp/log' } }, 'cluster/path-outside-disk'],
  [{ ...KILL, after: { call: 'write', path: '../log' } }, 'cluster/path-outside-disk'],
  [{ ...KILL_SIMULATED, after: { call: 'write', path: 'log' } }, 'cluster/path-of-simulated-call'],
  [{ ...KILL, after: { event: 'node/printed', path: 'log' } }, 'language/unknown-key'],
])('rejects %j', async (step, code) => {
  expect(await problemsOf(step)).toEqual([code]);
});

test('rejects a call on a disk that is not isolated', async () => {
  const step = { ...KILL, after: { call: 'fsync' } };
  const problems = await problemsOf(step, { disk: { isolated: false } });
  expect(problems).toEqual(['cluster/call-without-disk']);
});

/** A strict run fails a check that becomes false in a replay that waits there, whatever the timeline's shape. */

import { expect, test } from 'vitest';
import { playAll } from '../../../support/play.ts';

const cluster = { hosts: { 'm[1:3]': { roles: ['QuorumPeerMain'] } } };
const followers = { count: 'follower QuorumPeerMain', is: 2 };
const check = { expect: followers };
const CUT = { fault: 'partition', between: ['victim', 'rest'] };
const DELAY = { fault: 'delay', between: ['victim', 'rest'], by: '5ms' };
const UNAME = { host: 'm1', run: 'uname' };

const FALLS = ['check/did-not-last', 'check/false-later'];

async function verdicts(scenario: object, strict = true): Promise<string[]> {
  const named = { cluster, let: { victim: 'any follower QuorumPeerMain' }, ...scenario };
  const runs = await playAll(named, { strict });
  return runs.map(({ failure }) =>
    FALLS.includes(failure?.by) ? 'fell' : (failure?.by ?? 'passed'),
  );
}

const SHAPES: Record<string, (fault: object) => object> = {
  'before an `eventually`': (fault) => ({
    timeline: [fault, check],
    eventually: { process: 'QuorumPeerMain', host: 'm1', is: 'running' },
  }),
  'before a heal': (fault) => ({ timeline: [fault, check, { heal: 'everything' }] }),
  'inside `eventually`': (fault) => ({ timeline: [fault], eventually: followers }),
  'inside `always`': (fault) => ({ timeline: [fault], always: followers }),
  'inside `never`': (fault) => ({ timeline: [fault], never: { not: followers } }),
  'after a short wait': (fault) => ({ timeline: [fault, { wait: '1s' }, check] }),
  'after a command': (fault) => ({ timeline: [fault, UNAME, { ...check, within: '1m' }] }),
  'with a name that is bound later': (fault) => ({
    timeline: [
      fault,
      { let: { other: 'victim' } },
      { expect: { role: 'QuorumPeerMain', host: 'other', is: 'follower' } },
    ],
  }),
  'in a parallel branch': (fault) => ({
    timeline: [{ parallel: [{ steps: [{ wait: '2s' }, check] }, fault] }, UNAME],
  }),
  'beside a check that has seen the fault': (fault) => ({
    timeline: [
      { host: 'm1', run: 'nohup sh -c "sleep 1; touch /f" >/dev/null 2>&1 &' },
      fault,
      { expect: [{ file: '/f', host: 'm1' }, followers], within: '1m' },
    ],
  }),
};

test.each(Object.entries(SHAPES))('only a strict run fails an early check %s', async (_, shape) => {
  expect(await verdicts(shape(CUT), false)).toEqual(['passed']);
  expect(await verdicts(shape(CUT))).toEqual(['fell']);
});

test('one matrix cell does not excuse an early check in another, and a harmless fault passes', async () => {
  const restart = { fault: 'restart', process: 'QuorumPeerMain', host: 'victim' };
  const timeline = ['${{ matrix.hit }}', { ...check, within: '1m' }];
  const scenario = { matrix: { hit: [restart, CUT, DELAY] }, timeline };
  expect(await verdicts(scenario)).toEqual(['passed', 'fell', 'passed']);
});

test('one loop iteration does not excuse an early check in another', async () => {
  const kill = { fault: 'restart', process: 'QuorumPeerMain', host: 'victim' };
  const steps = ['${{ hit }}', { ...check, within: '1m' }];
  const scenario = { timeline: [{ each: { hit: [kill, CUT] }, steps }] };
  expect(await verdicts(scenario, false)).toEqual(['passed']);
  expect(await verdicts(scenario)).toEqual(['fell']);
});

test('a command that pauses a daemon counts as a fault', async () => {
  const pause = { host: 'leader QuorumPeerMain', run: 'pkill -STOP -f QuorumPeerMain' };
  expect(await verdicts({ timeline: [pause, check] })).toEqual(['fell']);
});

const workloads = {
  users: { workload: 'zookeeper/counters', host: 'm1', clients: 1, every: '2s' },
};

test('a final check is watched while the workloads still run', async () => {
  const hang = { fault: 'disk', host: 'each follower QuorumPeerMain', is: 'hung' };
  const scenario = { workloads, timeline: [{ wait: '3s' }, hang], eventually: { cluster: 'led' } };
  expect(await verdicts(scenario)).toEqual(['fell']);
});

test('a gap caused only by the slower workloads in the replay is not a failure', async () => {
  const eventually = { measure: 'users.longest-gap', is: 'at most 3500ms' };
  const scenario = { workloads, timeline: [{ wait: '3s' }, DELAY], eventually };
  expect(await verdicts(scenario)).toEqual(['passed']);
});

const EXCUSE = { warning: 'check/false-later', because: 'nobody has noticed yet' };

test.each(
  Object.entries({
    'a fault that ends before it is noticed': [{ ...CUT, for: '1s' }, check, UNAME],
    'a check with `for`': [CUT, { ...check, for: '1s' }],
    'a check that has seen the fault': [
      { ...CUT, for: '1m' },
      { expect: { ...followers, is: 1 }, within: '1m' },
    ],
    'a check with an excuse': [CUT, { expect: { ...followers, without: EXCUSE } }, UNAME],
  }),
)('passes %s', async (_, timeline) => {
  expect(await verdicts({ timeline })).toEqual(['passed']);
});

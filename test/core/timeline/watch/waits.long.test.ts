/** What counts as a wait between a disruption and a check, which the timeline then repairs in time. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const ZK = 'QuorumPeerMain';
const ENSEMBLE = { cluster: 'quorate/zookeeper', uptime: '0s', let: { f: `any follower ${ZK}` } };
const CUT = { fault: 'partition', between: ['f', 'rest'] };
const FOLLOWS = { expect: { role: ZK, host: 'f', is: 'follower' } };

async function passes(timeline: readonly object[]) {
  const { failure } = await play({ ...ENSEMBLE, timeline }, { strict: true });
  expect(failure?.by ?? 'check/false-later', failure?.message).toBe('check/false-later');
  return !failure;
}

test('the end of a fault is a wait', async () => {
  const lag = { fault: 'delay', between: ['c1', 'm1'], by: '5ms', for: '3s', as: 'lag' };
  const timeline = [CUT, lag, { wait: 'lag' }, FOLLOWS, { heal: 'all' }];
  expect(await passes(timeline)).toBe(true);
});

test('a quick command is a wait, and gets a note', async () => {
  const codesAfter = async (step: object) => {
    const timeline = [CUT, step, FOLLOWS, { heal: 'all' }];
    const run = await play({ ...ENSEMBLE, timeline }, { strict: true });
    run.expectPassed();
    return run.result.vacuous.map(({ code }) => code);
  };

  expect(await codesAfter({ host: 'f', run: 'jps' })).toContain('check/brief-outage');
  expect(await codesAfter({ wait: '1s' })).not.toContain('check/brief-outage');
});

test('a millisecond is no wait', async () => {
  const timeline = [CUT, { wait: '1ms' }, FOLLOWS, { heal: 'all' }];
  expect(await passes(timeline)).toBe(false);
});

test.each([
  ['pkill -STOP -f ZooKeeperMain', false],
  ['pkill -STOP -f ZooKeeperMain; ping -c 2 m1', true],
  // The time that the disruptive program itself takes is no wait.
  ['bash -c "pkill -STOP java; ping -c 2 m1"', false],
])('after `%s`, the timeline has waited: %s', async (run, hasWaited) => {
  const timeline = [
    { terminal: 'holder', host: 'c1', run: 'zkCli.sh -timeout 40000 -server m1' },
    { terminal: 'holder', type: 'create -e /lock', expect: { contains: 'Created' } },
    { host: 'c1', run },
    { expect: { znode: '/lock', exists: true } },
    { host: 'c1', run: 'pkill -CONT -f ZooKeeperMain' },
  ];
  expect(await passes(timeline)).toBe(hasWaited);
});

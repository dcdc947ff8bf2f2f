/** Scenarios whose steps all succeed, and whose claim is false or unproved for a reason that is easy to miss. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const ZK = 'QuorumPeerMain';
const ENSEMBLE = { extends: 'quorate/zookeeper', hosts: { x1: {}, x2: {} } };
const RESTARTING = { ...ENSEMBLE, systemd: {} };

const soon = (check: object) => ({ expect: check, within: '1m' });
const inBackground = (host: string, line: string) => ({ host, run: `(${line}) >/dev/null 2>&1 &` });
const running = { process: ZK, host: 'f' };
const gone = { ...running, is: 'gone' };
const follows = { role: ZK, host: 'f', is: 'follower' };
const hostsFile = { file: '/etc/hosts', host: 'x1' };
const KILL = { fault: 'kill', ...running };
const CUT = { fault: 'partition', between: ['f', 'rest'] };
const DELAY = { fault: 'delay', between: ['x1', 'x2'], by: '1ms', for: '1s' };
const FILL_DISK = { fault: 'disk', host: 'f', is: 'full', free: '40KB' };
const counters = { workload: 'zookeeper/counters', host: 'c1', clients: 1 };
const SMALL_LOGS = {
  cluster: { ...ENSEMBLE, conf: { 'zoo.cfg': { preAllocSize: 1 } } },
  workloads: { users: { ...counters, every: '100ms' } },
};

const DID_NOT_LAST = 'check/did-not-last';
const FALSE_LATER = 'check/false-later';

const CASES: Record<string, readonly [rule: string, scenario: object]> = {
  'a missing optional tool': [
    'check/script-incomplete',
    { timeline: [{ host: 'm1', run: 'ncat -z m2 2181 || nc -z m2 2181' }] },
  ],
  'an option without effect': [
    'check/misplaced-option',
    { timeline: [{ ...CUT, from: 'f' }, soon({ not: follows })] },
  ],
  'the result of one of several hosts': [
    'check/some-hosts',
    {
      timeline: [
        { host: ['m1', 'm2'], run: 'hostname', as: 'names' },
        { host: 'm1', run: 'echo ${{ names.stdout }} > /tmp/last' },
      ],
    },
  ],
  'losses that nothing counts': [
    'check/no-operations',
    {
      without: { invariant: 'zookeeper/agreement', because: 'a test' },
      workloads: { users: { workload: 'zookeeper/sessions', host: 'c1' } },
      timeline: [{ wait: '1s' }],
      eventually: { measure: 'users.lost', is: 0 },
    },
  ],
  'a limit on a total that the workloads go on raising': [
    DID_NOT_LAST,
    {
      workloads: { users: { ...counters, every: '1s' } },
      timeline: [{ host: 'x1', run: 'date' }, { wait: '3s' }],
      eventually: [{ expect: { measure: 'users.acknowledged', is: 'at most 10' }, for: '20s' }],
    },
  ],
  'a state that ends while an unrelated step waits': [
    DID_NOT_LAST,
    {
      cluster: RESTARTING,
      timeline: [
        inBackground('x1', 'sleep 20; touch /late'),
        KILL,
        { expect: gone },
        soon({ file: '/late', host: 'x1' }),
      ],
    },
  ],
  'a state that ends after an unrelated fault has expired': [
    DID_NOT_LAST,
    {
      cluster: RESTARTING,
      timeline: [DELAY, KILL, { expect: gone }, { wait: '20s' }],
    },
  ],
  'a state that ends after a fault would have expired, had it not been healed': [
    DID_NOT_LAST,
    {
      cluster: RESTARTING,
      timeline: [
        { ...DELAY, for: '3s' },
        KILL,
        { wait: '2s' },
        { expect: gone },
        { heal: 'all' },
        { wait: '20s' },
      ],
    },
  ],
  'a daemon that a job kills during a `sleep`': [
    DID_NOT_LAST,
    {
      timeline: [
        inBackground('f', 'sleep 12; pkill -9 java'),
        { expect: running },
        { host: 'x1', run: 'sleep 15' },
      ],
    },
  ],
  'a znode that was unknown during an election': [
    FALSE_LATER,
    {
      timeline: [
        { terminal: 'holder', host: 'boss', run: 'zkCli.sh -timeout 40000' },
        { terminal: 'holder', type: 'create -e /lock', expect: { contains: 'Created' } },
        { fault: 'power-off', host: 'boss' },
        soon({ count: `leader ${ZK}`, is: 1 }),
        soon({ znode: '/lock', exists: true }),
      ],
    },
  ],
  'a check that falls long after a repair': [
    FALSE_LATER,
    {
      timeline: [
        inBackground('f', 'sleep 100; pkill -9 java'),
        CUT,
        { wait: '2s' },
        { expect: follows },
        { heal: 'all' },
        { wait: '1m' },
        { wait: '1m' },
      ],
    },
  ],
  'a group that ends with a check that need not wait': [
    FALSE_LATER,
    {
      timeline: [
        { steps: [CUT, { host: 'x1', run: 'date' }, soon(hostsFile)], always: follows },
        { heal: 'all' },
      ],
    },
  ],
  'a disk that only workloads at full pace fill': [
    FALSE_LATER,
    {
      ...SMALL_LOGS,
      timeline: [FILL_DISK, { wait: '1s' }, { expect: follows }],
    },
  ],
};

async function run(scenario: object, strict = true) {
  const names = { f: `any follower ${ZK}`, boss: `leader ${ZK}` };
  const whole = { cluster: ENSEMBLE, uptime: '0s', let: names, ...scenario };
  return (await play(whole, { strict })).result;
}

test.each(Object.entries(CASES))('%s', async (_, [rule, scenario]) => {
  expect((await run(scenario, false)).failure?.message).toBeUndefined();
  expect((await run(scenario)).failure?.by).toBe(rule);
});

test('a fault that is injected after a check does not excuse it by expiring', async () => {
  const timeline = [KILL, { expect: gone }, DELAY, { wait: '20s' }];
  expect((await run({ cluster: RESTARTING, timeline })).failure?.by).toBe('check/did-not-last');
});

test('a change long after its step does not excuse a check with `since` that had lapsed', async () => {
  const timeline = [
    { ...inBackground('x1', 'sleep 1; touch /flag; sleep 2; rm /flag'), as: 'begun' },
    { wait: '5s' },
    { ...soon({ file: '/flag', host: 'x1' }), since: 'begun' },
    { wait: '40s' },
    DELAY,
    { wait: '2s' },
  ];
  expect((await run({ timeline })).failure?.by).toBe('check/did-not-last');
});

test('the step of a check is not the later step that waits for its end', async () => {
  const timeline = [
    inBackground('x1', 'sleep 1; touch /flag; sleep 0.005; rm /flag'),
    soon({ file: '/flag', host: 'x1' }),
  ];
  expect((await run({ timeline })).failure?.by).toBe('check/did-not-last');
});

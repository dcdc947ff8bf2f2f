/** What the watch accepts as the cause of a change, or as the next stage. Each case has a twin with the other verdict. */

import { expect, test } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

const ZK = 'QuorumPeerMain';
const soon = (check: object) => ({ expect: check, within: '1m' });
const onF = (run: string) => ({ host: 'f', run });
const inBackground = (host: string, line: string) => ({ host, run: `(${line}) >/dev/null 2>&1 &` });
const zkCli = (line: string) => `zkCli.sh -server m1,m2,m3 -timeout 10000 ${line}`;
const lock = { znode: '/lock', exists: true };
const running = { process: ZK, host: 'f' };
const gone = { expect: { ...running, is: 'gone' } };
const follows = { role: ZK, host: 'f', is: 'follower' };
const KILL = { fault: 'kill', ...running };
const CUT = { fault: 'partition', between: ['f', 'rest'] };
const CREATE = { host: 'c1', run: zkCli('create -e /lock') };
const HOLD = [
  { terminal: 'a', host: 'c1', run: 'zkCli.sh -server m1' },
  { terminal: 'a', type: 'create -e /lock', expect: { contains: 'Created' } },
];
const signalClient = (signal: string) => ({ host: 'c1', run: `pkill -${signal} java` });
const CRASH_SOON = [
  onF('zkServer.sh stop; rm /root/zookeeper-3.8.4/data/myid'),
  inBackground('f', 'sleep 2; zkServer.sh start'),
];

/** A script that reacts to the loss of `f` in two stages, which have no subject in common. */
const REACT = inBackground(
  'f',
  `while pgrep java; do sleep 1; done; touch /one; sleep 5; rm /one; sleep 5; touch /two`,
);
const file = (path: string) => soon({ file: path, host: 'f' });

const stateCheck = (name: string, isRunning: boolean) => ({
  summary: 'Checks whether a host runs ZooKeeper',
  options: { [name]: t.text({ about: 'the host' }) },
  example: { [name]: 'm1' },
  check: (
    options: Record<string, unknown>,
    world: { processes(role: string): readonly { host: string }[] },
  ) => ({
    holds: world.processes(ZK).some(({ host }) => host === options[name]) === isRunning,
    saw: 'its processes',
  }),
});
const ownChecks = () =>
  definePlugin({
    name: 'own',
    summary: 'Has checks',
    expectations: {
      up: stateCheck('up', true),
      down: stateCheck('down', false),
      dead: {
        ...stateCheck('dead', false),
        subjects: ({ dead }) => [{ kind: 'process', name: ZK, hosts: [String(dead)] }],
      },
    },
  });

interface Twins {
  readonly passes: readonly object[];
  readonly fails: readonly object[];
  readonly hasSystemd?: boolean;
}

const TWINS: Record<string, Twins> = {
  'a parallel command must still be running': {
    passes: [
      {
        parallel: [
          { host: 'c1', run: `${zkCli('create /lock')}; ${zkCli('delete /lock')}` },
          soon(lock),
        ],
      },
    ],
    fails: [{ parallel: [{ ...CREATE, run: `${CREATE.run}; sleep 1` }, soon(lock)] }],
  },
  'each check of a step needs its own excuse': {
    passes: [
      { fault: 'pause', ...running, for: '20s' },
      { wait: '1s' },
      { expect: { ...running, is: 'paused' } },
    ],
    fails: [
      { fault: 'pause', ...running, for: '20s' },
      { wait: '1s' },
      { expect: [follows, { ...running, is: 'paused' }] },
    ],
  },
  'a check after a new disruption is about that disruption': {
    passes: [CREATE, { expect: lock }, { wait: '20s' }, { expect: { not: lock } }],
    fails: [
      CREATE,
      { expect: lock },
      { wait: '20s' },
      { fault: 'power-off', host: 'c1' },
      { wait: '1m' },
      { expect: { not: lock } },
    ],
  },
  'a disruption of another daemon of the role is a new disruption too': {
    passes: [CUT, { expect: follows }, { wait: '30s' }, { expect: { not: follows } }],
    fails: [
      CUT,
      { expect: follows },
      { wait: '30s' },
      { ...KILL, host: 'boss' },
      { wait: '1s' },
      { expect: { not: follows } },
    ],
  },
  "a plugin's check can declare a process as its subject": {
    passes: [...CRASH_SOON, soon(running), soon({ 'own/dead': '${{ f.host }}' })],
    fails: [...CRASH_SOON, soon(running), soon({ 'own/down': '${{ f.host }}' })],
  },
  'the wait must follow the damage': {
    passes: [...HOLD, signalClient('STOP'), { wait: '1s' }, { expect: lock }, signalClient('CONT')],
    fails: [...HOLD, { wait: '1s' }, signalClient('STOP'), { expect: lock }, signalClient('CONT')],
  },
  'only the crash of its own subject counts against a check': {
    passes: [
      ...CRASH_SOON,
      { fault: 'pause', process: ZK, host: 'boss', for: '6s' },
      { expect: { process: ZK, host: 'boss', is: 'paused' } },
      { wait: '20s' },
    ],
    fails: [...CRASH_SOON, soon(running), { wait: '20s' }],
  },
  'a stop explains no change that came long before it': {
    hasSystemd: true,
    passes: [KILL, soon(running), onF('sleep 20; pkill -9 java')],
    fails: [KILL, gone, onF('sleep 20; pkill -9 java')],
  },
  'a group may end with a command that sleeps': {
    passes: [{ steps: [CUT, { host: 'c1', run: 'sleep 1; sleep 1' }], always: follows }],
    fails: [{ steps: [CUT, { host: 'c1', run: 'date' }], always: follows }],
  },
  'a restart excuses a check with `since` only if it came before the change': {
    hasSystemd: true,
    passes: [
      { ...KILL, as: 'mark' },
      { wait: '1m' },
      {
        ...gone,
        within: '2s',
        since: 'mark',
        expect: {
          ...gone.expect,
          without: { warning: 'check/held-only-at-first', because: 'it returns' },
        },
      },
    ],
    fails: [
      { ...onF('date'), as: 'mark' },
      CREATE,
      { wait: '20s' },
      KILL,
      { wait: '20s' },
      { expect: lock, within: '10s', since: 'mark' },
    ],
  },
  'two stages need a common cause': {
    passes: [REACT, KILL, file('/one'), file('/two')],
    fails: [REACT, inBackground('f', 'sleep 12; touch /other'), KILL, file('/one'), file('/other')],
  },
  'a stage may end during the `for` of the next': {
    hasSystemd: true,
    passes: [
      { let: { f: 'boss' } },
      KILL,
      gone,
      { ...soon({ count: `leader ${ZK}`, is: 1 }), for: '20s' },
    ],
    fails: [KILL, gone, { expect: { count: `leader ${ZK}`, is: 1 }, for: '20s' }],
  },
  'a command can wait for the next stage only with `within`': {
    hasSystemd: true,
    passes: [KILL, gone, { ...onF('zkServer.sh status'), within: '1m' }],
    fails: [KILL, gone, { wait: '20s' }, onF('zkServer.sh status')],
  },
  "a plugin's checks of one thing contradict each other": {
    passes: [
      inBackground('m1', 'sleep 5; pkill -9 java'),
      CUT,
      { expect: { 'own/up': 'm1' } },
      soon({ 'own/down': 'm1' }),
    ],
    fails: [
      inBackground('m1', 'sleep 5; pkill -9 java'),
      CUT,
      { expect: { 'own/up': 'm1' } },
      { wait: '9s' },
    ],
  },
};

async function failureOf(timeline: readonly object[], hasSystemd = false) {
  const cluster = {
    extends: 'quorate/zookeeper',
    ...(hasSystemd && { systemd: {} }),
    without: [{ warning: 'check/shared-memory', because: 'it has no state' }],
  };
  const names = { f: `any follower ${ZK}`, boss: `leader ${ZK}` };
  return (
    await play(
      { cluster, uptime: '0s', let: names, timeline },
      { strict: true, plugins: [ownChecks] },
    )
  ).failure;
}

test.each(Object.entries(TWINS))('%s', async (_, { passes, fails, hasSystemd }) => {
  expect((await failureOf(passes, hasSystemd))?.message).toBeUndefined();
  expect((await failureOf(fails, hasSystemd))?.by).toMatch(/did-not-last|false-later/);
});

test('either of two faults may be the cause of both stages', async () => {
  const onLoss = (line: string) =>
    inBackground('c1', `while ping -c 1 -W 1 m1; do sleep 1; done; ${line}`);
  const scripts = ['touch /one; sleep 5; rm /one', 'sleep 10; touch /two'].map(onLoss);
  const cut = { fault: 'partition', between: ['m1', 'rest'] };
  const stages = ['/one', '/two'].map((path) => soon({ file: path, host: 'c1' }));
  const timeline = [...scripts, cut, { fault: 'power-off', host: 'm1' }, ...stages];
  expect((await failureOf(timeline))?.message).toBeUndefined();
});

test('a parallel command is no disruption before it has ended', async () => {
  const versions = { host: 'c1', run: 'touch /v; sleep 8; rm /v' };
  const check = { steps: [{ wait: '1s' }, { expect: { file: '/v', host: 'c1' } }] };
  const timeline = [
    ...CRASH_SOON,
    { parallel: [{ steps: [{ host: 'c1', run: 'touch /v' }, versions] }, check] },
  ];
  expect((await failureOf(timeline))?.message).toBeUndefined();
});

test('a repair does not excuse a late effect of the impairment that the run shows', async () => {
  const timeline = [
    { fault: 'kill', process: 'JournalNode', host: ['m2', 'm3'] },
    { wait: '5s' },
    { expect: { count: 'NameNode', is: 2 } },
    { heal: 'everything' },
    { wait: '5m' },
  ];
  const { failure } = await play({ cluster: 'quorate/hdfs-ha-tuned', timeline }, { strict: true });
  expect(failure?.by).toBe('check/false-later');
});

test('a repair does not excuse a check that the run later shows to be false', async () => {
  const killLater = inBackground('f', 'sleep 100; pkill -9 java');
  const timeline = [
    killLater,
    CUT,
    { wait: '2s' },
    { expect: follows },
    { heal: 'all' },
    { wait: '2m' },
  ];
  expect((await failureOf(timeline))?.by).toBe('check/false-later');
});

test('a fault in a parallel branch does not excuse a check that has missed it', async () => {
  const failure = await failureOf([{ parallel: [KILL, { expect: running }] }, { wait: '1s' }]);
  expect(failure?.by).toBe('check/false-later');
});

test('a check that had to wait for a failover has waited in the impairment', async () => {
  const timeline = [
    { let: { old: 'active NameNode' } },
    { fault: 'kill', process: 'DataNode', host: 'm4' },
    { fault: 'kill', process: 'NameNode', host: 'old' },
    soon({ datanode: 'm4', is: 'live' }),
    { heal: 'everything' },
  ];
  const { failure } = await play({ cluster: 'quorate/hdfs-ha-tuned', timeline }, { strict: true });
  expect(failure?.message).toBeUndefined();
});

test('the note mentions commands only if one may have asserted the new state', async () => {
  const adviceFor = async (...last: object[]) =>
    (await failureOf([KILL, gone, { wait: '20s' }, ...last], true))?.hint;
  expect(await adviceFor(onF('zkServer.sh status'))).toContain('If a later command');
  expect(await adviceFor()).not.toContain('command');
});

test('a check that came too soon is advised the duration that was measured', async () => {
  const failure = await failureOf([...HOLD, { fault: 'power-off', host: 'c1' }, { expect: lock }]);
  expect(failure).toMatchObject({
    by: 'check/false-later',
    hint: expect.stringContaining('`for: 60s`'),
  });
});

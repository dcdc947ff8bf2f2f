/** In strict mode, a check must stay true for 30 s, unless the timeline changes it or expects it to change. */

import { describe, expect, test } from 'vitest';
import { playAll } from '../../../support/play.ts';

const DID_NOT_LAST = 'check/did-not-last';
const FALSE_LATER = 'check/false-later';
const ZK = 'QuorumPeerMain';
const ENSEMBLE = { cluster: 'quorate/zookeeper', uptime: '0s', let: { f: `any follower ${ZK}` } };

async function run(scenario: object, strict = false) {
  const [played] = await playAll({ ...ENSEMBLE, ...scenario }, { strict });
  return played!;
}

async function verdict(scenario: object, strict = true): Promise<string> {
  const { failure } = await run(scenario, strict);
  return failure ? (failure.by ?? failure.message) : 'passed';
}

const STOP = { host: 'f', run: 'zkServer.sh stop' };
const WIPE = { host: 'f', run: 'rm -rf /root/zookeeper-3.8.4/data/*' };
const START = { heal: 'daemons', as: 'started' };
const KILL = { fault: 'kill', process: ZK, host: 'f' };
const CUT = { fault: 'partition', between: ['f', 'rest'] };
const SLEEP = { host: 'c1', run: 'sleep 3' };
const LED = { expect: { cluster: 'led' }, for: '1s' };
const running = { process: ZK, host: 'f', is: 'running' };
const gone = { ...running, is: 'gone' };
const followers = (is: number) => ({ count: `follower ${ZK}`, is });
const soon = (check: object) => ({ expect: check, within: '1m' });
const zkCli = (line: string) => ({ host: 'c1', run: `zkCli.sh -server m1,m2,m3 ${line}` });
const workloads = {
  users: { workload: 'zookeeper/counters', host: 'c1', clients: 1, every: '2s' },
};

describe('a server that exits right after its restart', () => {
  const SHAPES: Record<string, readonly [steps: object[], rest?: object]> = {
    'as the last step': [[soon(running)]],
    'before a long wait': [[soon(running), { wait: '1m' }]],
    'before a command': [[soon(running), SLEEP]],
    'before an unrelated fault': [[soon(running), { fault: 'power-off', host: 'c1' }, LED]],
    'before another check of its role': [
      [soon(running), { wait: '2s' }, soon({ count: `leader ${ZK}`, is: 1 })],
    ],
    'with `since`, after a wait': [[{ wait: '5s' }, { ...soon(running), since: 'started' }]],
    'in a parallel branch': [[{ parallel: [soon(running), { wait: '2s' }] }]],
    'in `eventually`': [[{ ...soon(running), for: '1ms' }], { eventually: running }],
    'before the restart of another server': [
      [soon(running), { host: `leader ${ZK}`, run: 'zkServer.sh restart' }],
    ],
    'beside a command': [[{ parallel: [SLEEP, soon(running)] }]],
    'when an unrelated fault ends': [
      [{ fault: 'power-off', host: 'c1', for: '300ms' }, { wait: '1ms' }, soon(running)],
    ],
    'beside a workload': [[soon(running)], { workloads }],
  };

  test.each(Object.entries(SHAPES))('fails only a strict run: %s', async (_, [steps, rest]) => {
    const broken = { timeline: [STOP, WIPE, START, ...steps], ...rest };
    expect(await verdict(broken, false)).toBe('passed');
    expect(await verdict(broken)).toBe(DID_NOT_LAST);
    expect(await verdict({ timeline: [STOP, START, ...steps], ...rest })).toBe('passed');
  });

  test('fails although a later check finds the error in its log', async () => {
    const logged = soon({ log: ZK, host: 'f', contains: 'myid file is missing' });
    expect(await verdict({ timeline: [STOP, WIPE, START, soon(running), logged] })).toBe(
      DID_NOT_LAST,
    );
  });

  test('passes in a scenario that expects to fail', async () => {
    const stays = { expect: running, for: '1m', as: 'stays' };
    const timeline = [STOP, WIPE, START, soon(running), stays];
    expect(await verdict({ timeline, fails: { by: 'stays' } })).toBe('passed');
  });

  const without = { warning: DID_NOT_LAST, because: 'it has no myid' };

  test.each(
    Object.entries({
      '`for`': [{ ...soon(running), for: '100ms' }],
      'an excuse': [soon({ ...running, without })],
      'a step that expects the exit': [soon(running), soon(gone)],
      'a step that expects it later': [soon(running), { wait: '5s' }, { expect: gone, for: '1s' }],
      'a step that expects it after a command': [soon(running), { wait: '5s' }, SLEEP, soon(gone)],
      'a wait for the event': [soon(running), { wait: { event: 'process/exited', program: ZK } }],
    }),
  )('passes with %s', async (_, steps) => {
    expect(await verdict({ timeline: [STOP, WIPE, START, ...steps] })).toBe('passed');
  });
});

test.each(
  Object.entries({
    'a fault': [STOP, START, soon(running), KILL, LED],
    'a fault that takes seconds to show': [STOP, START, soon(followers(2)), CUT, LED],
    'a command': [zkCli('create /a 1'), soon({ znode: '/a', is: 1 }), zkCli('set /a 2')],
    'a heal': [CUT, soon(followers(1)), { heal: 'all' }],
    "the end of a fault's `for`": [{ ...CUT, for: '15s' }, soon(followers(1))],
    'a parallel command': [
      {
        parallel: [
          { host: 'c1', run: 'touch /f; sleep 5; rm /f' },
          soon({ file: '/f', host: 'c1' }),
        ],
      },
    ],
  }),
)('the timeline may change what it has asserted, by %s', async (_, timeline) => {
  expect(await verdict({ timeline })).toBe('passed');
});

test.each(
  Object.entries({
    'a count of candidates': [soon({ count: `looking ${ZK}`, is: 2 })],
    'a state': [soon({ role: ZK, host: 'f', is: 'looking' })],
    'no followers': [soon(followers(0))],
    'no leader': [soon({ count: `leader ${ZK}`, is: 0 })],
    'an outage': [soon({ not: { cluster: 'led' } })],
    'a stage before the next': [soon(followers(0)), soon({ cluster: 'serving' }), { wait: '1s' }],
  }),
)('a check may wait for an election: %s', async (_, steps) => {
  const kill = { fault: 'kill', process: `leader ${ZK}` };
  expect(await verdict({ timeline: [kill, ...steps] })).toBe('passed');
});

describe('a daemon that systemd starts again', () => {
  const cluster = { extends: ENSEMBLE.cluster, systemd: {} };

  test.each([KILL, { fault: 'reboot', host: 'f' }])(
    'may be gone for a while after $fault',
    async (fault) => {
      const timeline = [fault, soon(gone), { wait: '2m' }, { expect: { cluster: 'whole' } }];
      expect(await verdict({ cluster, timeline })).toBe('passed');
    },
  );

  test('has not lasted, although a later check finds it in a further state', async () => {
    const killLater = { host: 'f', run: '(sleep 12; pkill -9 java) >/dev/null 2>&1 &' };
    const follows = { expect: { role: ZK, host: 'f', is: 'follower' } };
    const timeline = [killLater, KILL, soon(running), { wait: '1m' }, follows];
    expect(await verdict({ cluster, timeline })).toBe(DID_NOT_LAST);
  });
});

test('the watch changes neither the trace nor the measures', async () => {
  const killAll = { fault: 'kill', process: `each follower ${ZK}` };
  const scenario = { timeline: [killAll, soon({ not: { cluster: 'led' } }), { wait: '9s' }] };
  const [plain, strict] = [await run(scenario), await run(scenario, true)];
  const rest = { wallTimeMs: 0, isStrict: undefined };
  expect({ ...strict.result, ...rest }).toEqual({ ...plain.result, ...rest });
});

describe('a disruption by a command', () => {
  const HDFS = { cluster: 'quorate/hdfs-ha-tuned' };

  test("gets the long watch if it has changed a daemon's files", async () => {
    const scenarioWith = (path: string) => ({
      ...HDFS,
      timeline: [
        { host: ['m2', 'm3'], run: `rm -rf ${path}` },
        { expect: { count: 'NameNode', is: 2 } },
      ],
    });
    expect(await verdict(scenarioWith('/root/hdfs/journal*'), false)).toBe('passed');
    expect(await verdict(scenarioWith('/root/hdfs/journal*'))).toBe(FALSE_LATER);
    expect(await verdict(scenarioWith('/root/unused'))).toBe('passed');
  });

  test('counts from the deletion, even if the same step has made the check true', async () => {
    const lines = ['create -c /locks', 'create /locks/a', 'delete /locks/a'];
    const run = lines.map((line) => zkCli(line).run).join('\n');
    const timeline = [{ host: 'c1', run }, { expect: { znode: '/locks', exists: true } }];
    expect(await verdict({ timeline })).toBe(FALSE_LATER);
  });

  const noErrors = { measure: 'users.errors', is: 0 };

  test.each([
    ['a step', [{ expect: noErrors }], {}],
    ['a step before a command', [{ expect: noErrors }, { host: 'c1', run: 'true' }], {}],
    ['`eventually`', [], { eventually: noErrors }],
    ['`always`', [], { always: noErrors }],
  ])('is seen by workloads that would have stopped, in %s', async (_, steps, rest) => {
    const scenarioWith = (action: string) => ({
      ...HDFS,
      workloads: { users: { workload: 'hdfs-ha/names', host: 'c1', every: '12s' } },
      timeline: [
        soon({ measure: 'users.acknowledged', is: 'at least 1' }),
        { host: 'c1', run: `hdfs dfsadmin -safemode ${action}` },
        ...steps,
      ],
      ...rest,
    });
    expect(await verdict(scenarioWith('enter'), false)).toBe('passed');
    expect(await verdict(scenarioWith('enter'))).toBe(DID_NOT_LAST);
    expect(await verdict(scenarioWith('get'))).toBe('passed');
  });
});

test("a group's `always` is watched if the group ends with its fault", async () => {
  const group = (...steps: object[]) => ({ timeline: [{ steps, always: followers(2) }] });
  expect(await verdict(group(CUT), false)).toBe('passed');
  expect(await verdict(group(CUT))).toBe(DID_NOT_LAST);
  expect(await verdict(group(CUT, { wait: '1s' }))).toBe('passed');
});

const LOCK = [
  { terminal: 'a', host: 'c1', type: 'zkCli.sh -timeout 40000 -server m1' },
  { terminal: 'a', type: 'create -e /lock x', expect: { contains: 'Created' }, within: '10s' },
];
const locked = { expect: { znode: '/lock', exists: true } };

test('a killed client gets the long watch, since its session outlives it', async () => {
  const timeline = [...LOCK, { host: 'c1', run: 'pkill -9 java' }, locked];
  expect(await verdict({ timeline })).toBe(FALSE_LATER);
});

test('a znode that is unknown during an election still gets the long watch', async () => {
  const [open, create] = LOCK;
  const timeline = [
    { let: { old: `leader ${ZK}` } },
    { ...open, host: 'old' },
    create,
    { fault: 'power-off', host: 'old' },
    soon({ count: `leader ${ZK}`, is: 1 }),
    soon(locked.expect),
  ];
  expect([await verdict({ timeline }, false), await verdict({ timeline })]).toEqual([
    'passed',
    FALSE_LATER,
  ]);
});

test('the end of a fault excuses only a check that the fault has made true', async () => {
  const create = { host: `leader ${ZK}`, run: 'zkCli.sh create /new' };
  const isMissing = { expect: { znode: '/new', exists: false, 'seen-from': 'f' } };
  const pause = { fault: 'pause', process: ZK, host: 'f', for: '1m' };
  const follows = { expect: { role: ZK, host: 'f', is: 'follower' } };
  expect(await verdict({ timeline: [{ ...CUT, for: '5s' }, create, isMissing] })).toBe('passed');
  expect(await verdict({ timeline: [pause, create, follows] })).toBe(FALSE_LATER);
});

describe('a check that follows a fault', () => {
  const cut = { fault: 'partition', between: ['c1', 'rest'], as: 'cut' };
  const other = { fault: 'delay', between: ['m2', 'm3'], by: '1ms', as: 'other' };
  const [wait, heal] = [{ wait: '3s' }, { heal: 'cut' }];
  const unlock = { ...zkCli('delete /lock'), host: 'm1' };
  const expire = { fault: 'expire-session' };
  const unlocked = soon({ znode: '/lock', exists: false });

  test.each([
    ['an outage that it waits through and ends', [cut, wait, locked, heal], 'passed'],
    ['the same without a wait', [cut, locked, heal], FALSE_LATER],
    ['an outage that it does not end', [other, cut, wait, locked, { heal: 'other' }], FALSE_LATER],
    ['an outage that it ends too late', [cut, wait, locked, { wait: '1m' }, heal], FALSE_LATER],
    ['a change that it expects next', [cut, wait, locked, unlocked], 'passed'],
    ['a change that it expects after a command', [cut, wait, locked, SLEEP, unlocked], 'passed'],
    ['a change after an unrelated fault', [cut, wait, locked, other, unlocked], 'passed'],
    ['a change by another fault', [cut, wait, locked, expire, unlocked], FALSE_LATER],
    ['a change by a command', [cut, wait, locked, unlock, unlocked], FALSE_LATER],
  ])('judges %s', async (_, steps, expected) => {
    expect(await verdict({ timeline: [...LOCK, ...steps] })).toBe(expected);
  });

  test('does not take the return of a host for that of its client', async () => {
    const [open, create] = LOCK;
    const off = { fault: 'power-off', host: 'f' };
    const timeline = [{ ...open, host: 'f' }, create, off, wait, locked, { heal: 'everything' }];
    expect(await verdict({ timeline })).toBe(FALSE_LATER);
  });

  test('accepts the maintenance of a DataNode, unless it fails to start again', async () => {
    const daemon = (verb: string) => ({
      host: 'm4',
      run: `hdfs --daemon ${verb} datanode || true`,
    });
    const maintenance = (...steps: object[]) => ({
      cluster: 'quorate/hdfs-ha-tuned',
      timeline: [
        daemon('stop'),
        { wait: '1m' },
        { expect: { datanode: 'm4', is: 'live' } },
        ...steps,
        daemon('start'),
      ],
    });
    const spoil = { host: 'm4', run: 'rm -rf /root/hdfs; touch /root/hdfs' };
    expect(await verdict(maintenance())).toBe('passed');
    expect(await verdict(maintenance(spoil))).toBe(FALSE_LATER);
  });

  const HELD = 'check/held-before-fault';

  test.each([
    ['a cluster that keeps serving', KILL, { cluster: 'serving' }, 'passed'],
    ['a count that drops later', CUT, followers(2), DID_NOT_LAST],
    ['a takeover that never came', KILL, { count: `leader ${ZK}`, except: 'f', is: 1 }, HELD],
  ])('judges `within` for %s', async (_, fault, check, expected) => {
    expect(await verdict({ timeline: [fault, soon(check)] })).toBe(expected);
  });
});

describe('YARN', () => {
  const YARN = {
    cluster: 'quorate/yarn-ha-tuned',
    workloads: { jobs: { workload: 'yarn-ha/jobs', host: 'c1' } },
  };
  const task = soon({ count: 'map YarnChild', is: 'at least 1' });
  const master = { expect: { count: 'MRAppMaster', is: 1 } };

  test('tasks and jobs may finish', async () => {
    const timeline = [SLEEP, task, { fault: 'kill', process: 'any map YarnChild' }, master, task];
    expect(await verdict({ ...YARN, timeline })).toBe('passed');
  });

  const JAR = '$HADOOP_HOME/share/hadoop/mapreduce/hadoop-mapreduce-client-jobclient-*-tests.jar';
  const isRunning = soon({ application: 'Sleep job', is: 'RUNNING' });
  const submit = (ms: number) => ({
    host: 'c1',
    run: `yarn jar ${JAR} sleep -m 1 -r 0 -mt ${ms} >/dev/null 2>&1 &`,
  });

  test.each([
    [true, 'passed'],
    [false, FALSE_LATER],
  ])(
    'an ApplicationMaster may exit only after a success (recovery: %s)',
    async (recovers, expected) => {
      const conf = {
        'yarn-site.xml': {
          'yarn.resourcemanager.recovery.enabled': recovers,
          // Delays the exit, so that only a replay sees it.
          'yarn.resourcemanager.connect.retry-interval.ms': 30_000,
        },
      };
      const kill = { fault: 'kill', process: 'active ResourceManager' };
      const timeline = [
        submit(90_000),
        isRunning,
        kill,
        soon({ count: 'active ResourceManager', is: 1 }),
        master,
      ];
      expect(await verdict({ cluster: { extends: YARN.cluster, conf }, timeline })).toBe(expected);
    },
  );

  test.each([{}, { is: 'RUNNING' }])(
    'a second attempt is no normal end of the first (%j)',
    async (state) => {
      const firstAttempt = { expect: { application: 'Sleep job', attempts: 1, ...state } };
      const kill = { fault: 'kill', process: 'MRAppMaster' };
      const timeline = [submit(15_000), isRunning, kill, firstAttempt, { wait: '1m' }];
      expect(await verdict({ cluster: YARN.cluster, timeline })).toBe(DID_NOT_LAST);
    },
  );

  test.each([
    ['-status', 'passed'],
    ['-kill', DID_NOT_LAST],
  ])('a running job may finish, but not fail (%s)', async (verb, expected) => {
    const id = "$(yarn application -list | grep -o 'application_[0-9_]*' | head -1)";
    const later = {
      host: 'c1',
      run: `(sleep 8; yarn application ${verb} ${id}) >/dev/null 2>&1 &`,
    };
    const timeline = [submit(15_000), later, isRunning, { wait: '1m' }];
    expect(await verdict({ cluster: YARN.cluster, timeline })).toBe(expected);
  });
});

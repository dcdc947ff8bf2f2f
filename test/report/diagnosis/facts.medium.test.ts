/** The facts of a failure, from real runs of small clusters: what they show, and the steps that they do not blame. */

import { describe, expect, test } from 'vitest';
import {
  type PluginDefinition,
  type RoleDefinition,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import type { Failure } from '../../../core/result/failure.ts';
import { drawShortEnd, drawShortFailure } from '../../../report/failure/short-failure.ts';
import { styleFor } from '../../../report/text/style.ts';
import { transcript } from '../../../report/transcript.ts';
import { play } from '../../support/play.ts';

const ONE_SERVER = '{ hosts: { m1: { roles: [QuorumPeerMain] }, c1: {} } }';
const IS_WHOLE = 'expect: { cluster: whole }';

function scenarioOf(cluster: string, ...steps: string[]): string {
  return `cluster: ${cluster}\ntimeline:\n${steps.map((step) => `  - { ${step} }\n`).join('')}`;
}

async function failedRun(scenario: string, plugins: PluginDefinition[] = []) {
  const { result } = await play(scenario, { executor: 'inline', plugins });
  expect(result.failure).toBeDefined();
  const options = { style: styleFor(false), columns: undefined, readFile: () => scenario };
  const lines = [
    ...transcript(result, options),
    ...drawShortFailure(result, options),
    ...drawShortEnd(result.failure!, options.style),
  ];
  return { failure: result.failure!, screen: lines.join('\n') };
}

async function failureOf(scenario: string): Promise<Failure> {
  return (await failedRun(scenario)).failure;
}

const APPS = '{ hosts: { a: { roles: App }, b: { roles: Other } } }';

/** A plugin whose roles `App` and `Other` do this once they are up. */
function appThat(
  app: Behaviour,
  other: Behaviour = async () => {},
  more: Partial<PluginDefinition> = {},
): PluginDefinition[] {
  const roleOf = (behave: Behaviour): RoleDefinition => ({
    summary: 'Works',
    states: ['up'],
    async main(sys) {
      sys.state('up');
      return (await behave(sys)) ?? sys.forever();
    },
  });
  return [
    { name: 'app', summary: 'Works', roles: { App: roleOf(app), Other: roleOf(other) }, ...more },
  ];
}

type Behaviour = (sys: System) => Promise<number | undefined | void>;

describe('fix', () => {
  const REBOOT = ['fault: power-off, host: m1, for: 1s', 'wait: 2s'];
  const DAMAGE = 'host: m1, run: echo tickTime=x >> /root/zookeeper-3.8.4/conf/zoo.cfg';

  test('the fix explains that a daemon does not start at boot, if the check expects it', async () => {
    const { hint } = await failureOf(scenarioOf(ONE_SERVER, ...REBOOT, IS_WHOLE));
    expect(hint).toContain('`heal: daemons` to start it');
  });

  test.each([
    ['the check is about something else', ...REBOOT, 'expect: { file: /absent, host: c1 }'],
    ['`heal` has started it in vain', ...REBOOT, DAMAGE, 'heal: daemons', 'wait: 5s', IS_WHOLE],
    [
      'a harmless property is still unread',
      'configure: zoo.cfg, host: m1, set: { autopurge.snapRetainCount: 5 }',
      'fault: pause, process: QuorumPeerMain',
      IS_WHOLE,
    ],
  ])('no fix is suggested if %s', async (_, ...steps) => {
    expect((await failureOf(scenarioOf(ONE_SERVER, ...steps))).hint).toBeUndefined();
  });

  test.each([
    ['its only server', 'measure: w.unserved, is: 0', true, ONE_SERVER],
    ['three servers', 'measure: w.unserved, is: 0', false, 'quorate/zookeeper'],
    ['its only server', 'file: /absent, host: c1', false, ONE_SERVER],
  ])(
    'after a workload lost %s, the fix for `%s` gives extra advice: %s',
    async (_, check, isAdvised, cluster) => {
      const steps = ['wait: 2s', 'fault: kill, process: each QuorumPeerMain', 'wait: 5s'];
      const { hint = '' } = await failureOf(
        `workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
eventually: { measure: w.longest-outage, is: at most 1s }
${scenarioOf(cluster, ...steps, `expect: { ${check} }`)}`,
      );
      expect(hint.includes('without which the service stops'), hint).toBe(isAdvised);
    },
  );
});

describe('cause', () => {
  const CUT_CLIENT = 'fault: partition, between: [c1, m1]';
  const STOP_QUORUM = 'fault: stop, process: QuorumPeerMain, host: [m2, m3]';

  test.each([
    [['fault: partition, between: [c1, rest]'], true],
    [[CUT_CLIENT, STOP_QUORUM], false],
  ])('after %j, a partition is blamed for a waiting client: %s', async (steps, isBlamed) => {
    const { causes } = await failureOf(
      `workloads: { w: { workload: zookeeper/counters, host: c1, every: 1s } }
${scenarioOf('quorate/zookeeper', ...steps, 'wait: 20s', 'expect: { measure: w.unserved, is: 0 }')}`,
    );
    expect(causes.at(-1)?.isCause ?? false).toBe(isBlamed);
  });
});

test('the step that is running when an invariant breaks is shown, and marked instead of the scenario name', async () => {
  const ticking: Behaviour = async (sys) => {
    for (;;) {
      const atMs = sys.clock.wall();
      await sys.sleep(1_000);
      sys.observe('ticked', { ms: sys.clock.wall() - atMs });
    }
  };
  const plugins = appThat(ticking, undefined, {
    events: { ticked: t.event({ ms: t.int() }, () => 'ticks') },
    invariants: {
      punctual: {
        summary: 'No tick is late',
        start: () => 0,
        on: { ticked: (_, { data }, fail) => void (Number(data.ms) > 2_000 && fail('too late')) },
      },
    },
  });
  const steps = ['fault: pause, process: App', 'wait: 5s', 'heal: everything', 'wait: 2s'];
  const { failure, screen } = await failedRun(scenarioOf(APPS, ...steps), plugins);
  expect(failure).toMatchObject({ step: undefined, during: [{ path: '3', passed: false }] });
  expect(screen).toMatch(/✓ .*wait: 5s\n✗ .*heal: everything/);
  expect(screen).toMatch(/> 5 \|.*heal: everything.*\n.*violated during this step/);
  expect(screen.match(/too late/g)).toHaveLength(1);
});

describe('daemons that have exited', () => {
  const idle = appThat(async () => {});

  test.each([
    ['fault: kill, process: App', 'was killed by line 4'],
    ['host: a, run: "(sleep 1; pkill -f App) &"', 'was stopped by `pkill -f App` in line 4'],
    ['host: a, run: "kill -9 $(pgrep -f App)"', 'was killed by .*line 4'],
    ['fault: power-off, host: a, for: 1s', 'died in a power failure'],
  ])('a daemon killed by `%s` is shown with %s', async (step, reason) => {
    const harmless = 'host: a, run: ls';
    const scenario = scenarioOf(APPS, harmless, step, 'host: b, run: ls', 'wait: 2s', IS_WHOLE);
    const { screen } = await failedRun(scenario, idle);
    expect(screen).toMatch(new RegExp(`App on a ${reason}`));
  });

  test('a daemon killed over SSH is shown with the daemon that killed it', async () => {
    const fence: Behaviour = async (sys) => {
      await sys.sleep(5_000);
      sys.spawnProgram('ssh', ['ssh', '-o', 'StrictHostKeyChecking=no', 'a', 'pkill -9 -f Ap.$']);
    };
    const scenario = scenarioOf(APPS, 'wait: 8s', IS_WHOLE);
    const { screen } = await failedRun(
      scenario,
      appThat(async () => {}, fence),
    );
    expect(screen).toContain('was killed by Other on b, which ran `pkill -9 -f Ap.$`');
  });

  test('an exited daemon is shown with the first line of a message that starts with a line break', async () => {
    const plugins = appThat(async (sys) => {
      await sys.sleep(3_000);
      sys.print('ERROR no start\njava.io.IOException: \nOld layout.\nPlease upgrade.');
      return 1;
    });
    const { screen } = await failedRun(scenarioOf(APPS, 'wait: 5s', IS_WHOLE), plugins);
    expect(screen).toContain('App on a exited with status 1: IOException: Old layout.');
  });
});

describe('logged errors', () => {
  const logging =
    (line: string, times: number): Behaviour =>
    async (sys) => {
      for (let time = 0; time < times; time++) {
        await sys.sleep(4_000);
        sys.print(line.replace('#', String(time)));
      }
    };
  const RETRY = 'INFO retrying: java.net.UnknownHostException: db';

  test.each([
    ['a repeated warning', 'WARN db is odd', 99, true],
    ['a routine warning', 'WARN db has no logs yet', 99, false],
    ['an exception at level INFO that goes on', RETRY, 99, true],
    ['an exception at level INFO that has stopped', RETRY, 3, false],
  ])('%s in a log is shown only if it could be relevant', async (_, line, times, isShown) => {
    const plugins = appThat(logging(line, times), undefined, { routineErrors: ['no logs yet'] });
    const scenario = scenarioOf(APPS, 'wait: 40s', 'expect: { file: /absent, host: a }');
    const { screen } = await failedRun(scenario, plugins);
    expect(/App on a: .*db/.test(screen), screen).toBe(isShown);
  });

  test.each([
    ['WARN db is odd', 4, '(4 times)'],
    ['WARN db is odd', 30, '(at least 20 times)'],
    [RETRY, 30, '(at least 20 times)'],
    ['WARN file # is open', 4, '(and 3 similar)'],
    ['WARN file # is open', 30, '(and at least 19 similar)'],
  ])('`%s`, logged %d times, is marked %s', async (line, times, remark) => {
    const scenario = scenarioOf(APPS, 'wait: 122s', 'expect: { file: /absent, host: a }');
    const { screen } = await failedRun(scenario, appThat(logging(line, times)));
    expect(screen).toContain(remark);
  });
});

test.each([
  ['ERROR the store is locked', 'app/locked'],
  ['ERROR cannot reach db:99', 'app/port'],
  ['ERROR cannot open /srv/spool', 'app/spool'],
  ['ERROR something else', undefined],
])('a daemon that exits with `%s` repeats the warning %s', async (error, code) => {
  const rule = (reason: string, more: object) => ({
    summary: reason,
    check: () => [{ reason, fix: 'Correct it.' }],
    ...more,
  });
  const dies: Behaviour = async (sys) => {
    await sys.sleep(3_000);
    sys.print(error);
    return 1;
  };
  const plugins = appThat(dies, undefined, {
    advice: {
      harmless: rule('`store` is small', { stopsService: true, needsLog: true }),
      port: rule('nothing listens at `db:99`', { stopsService: true, needsLog: true }),
      spool: {
        summary: 'No spool',
        stopsService: true,
        needsLog: true,
        check: () => [
          { reason: 'the spool is missing', facts: { path: '/srv/spool' }, fix: 'Correct it.' },
        ],
      },
      locked: rule('two daemons share a directory', { symptoms: ['is locked'] }),
    },
  });
  const { failure, screen } = await failedRun(scenarioOf(APPS, 'wait: 5s', IS_WHOLE), plugins);
  expect(failure.warning?.code).toBe(code);
  expect(/next .*Correct it\./.test(screen)).toBe(code !== undefined);
});

test.each([
  ['is connected', 'wait: 1s', true],
  ['is cut off', 'fault: partition, between: [waiting lock-user, rest]', false],
])(
  'a client that is waiting for a lock is healthy only if connected: it %s',
  async (_, step, isWhole) => {
    const cluster = `{ plugins: [zookeeper, recipes],
  hosts: { z: { roles: QuorumPeerMain }, "c[1:2]": { roles: lock-user } } }`;
    const scenario = scenarioOf(cluster, step, 'wait: 40s', `${IS_WHOLE}, within: 5s`);
    expect((await play(scenario, { executor: 'inline' })).passed).toBe(isWhole);
  },
);

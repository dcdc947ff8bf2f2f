/** Which failures are tried in the middle of a plan, and what they count for, on runs whose results are scripted. */

import { describe, expect, test } from 'vitest';
import type { Failure } from '../../../core/result/failure.ts';
import type { Plan, PlanStep } from '../../../features/rehearse/plan/plan.ts';
import {
  FaultTrials,
  listRolloutFaults,
  restartAllSteps,
} from '../../../features/rehearse/runs/faults.ts';
import { runTrial } from '../../../features/rehearse/runs/trial.ts';
import { harm, lost } from '../trials/scripted.ts';
import { type Life, office, planSteps, type Scripted } from './scripted.ts';

const daemon = (host: string, role = 'Keeper') => ({ host, role });
const restart = (host: string, role: string): PlanStep => ({
  title: host,
  role,
  commands: [{ run: `stop ${host}` }, { run: `start ${host}` }],
  down: { host, role, commands: [{ run: `stop ${host}` }] },
});
const KEEPERS: Life[] = [['k1 Keeper'], ['k2 Keeper'], ['k3 Keeper', 0, undefined, 'leads']];

describe('the failures that are tried', () => {
  async function faults(old: string, next: string | undefined, plan: Plan, lives: Life[]) {
    const { context } = office(old, next, () => ({ lives }));
    const trial = await runTrial(context, { name: 'the plan', ...plan });
    return listRolloutFaults(context, plan, trial);
  }
  const described = async (...words: Parameters<typeof faults>) =>
    (await faults(...words)).map(
      ({ step, down, lost }) => `${step}: ${lost.host}${down ? ` without ${down.host}` : ''}`,
    );

  test('hit the leader of the role while a daemon is down, or else another one', async () => {
    const steps = [restart('k1', 'Keeper'), restart('k3', 'Keeper')];
    const lives: Life[] = [['d1 Desk', 0, undefined, 'leads'], ['c1 Keeper'], ...KEEPERS];
    expect(await described('k1 k2 k3 d1', undefined, { steps }, lives)).toEqual([
      '1: k3 without k1',
      '2: k1 without k3',
    ]);
  });

  test('hit a voter rather than an observer while the leader is down', async () => {
    const steps = [restart('k3', 'Keeper')];
    const lives: Life[] = [['o1 Keeper'], ...KEEPERS];
    expect(await described('o1 k1 k2 k3', undefined, { steps }, lives)).toEqual([
      '1: k1 without k3',
    ]);
  });

  test('hit each member while one of them gains or loses its vote', async () => {
    const plan = { steps: [restart('k3', 'Keeper')] };
    const { context } = office('k1 k2 k3', 'k1 k2 k3', () => ({ lives: KEEPERS }));
    Object.assign(context.subject.target.hosts[0]!, { isObserver: true });
    const trial = await runTrial(context, { name: 'the plan', ...plan });
    expect(listRolloutFaults(context, plan, trial).map(({ lost }) => lost.host)).toEqual([
      'k1',
      'k2',
    ]);
  });

  test('stay in the group of the daemon that is down', async () => {
    const lives: Life[] = [['d1 Desk', 0, undefined, 'leads'], ['e1 Desk'], ['e2 Desk']];
    const steps = [restart('e1', 'Desk'), { ...planSteps(1)[0]!, role: 'Desk' }];
    expect(await described('d1 e1 e2', 'd1 e1 e2', { steps }, lives)).toEqual([
      '1: e2 without e1',
      '2: d1',
    ]);
  });

  test('hit each member, also after the step, while the members of a quorum change', async () => {
    const lives: Life[] = [...KEEPERS.slice(1), ['k1 Keeper', 0, 35]];
    const steps = [restart('k2', 'Keeper'), restart('k1', 'Keeper')];
    expect(await described('k1 k2 k3', 'k2 k3', { steps }, lives)).toEqual([
      ...['1: k3 without k2', '1: k1 without k2', '1: k3', '1: k2', '1: k1'],
      ...['2: k3 without k1', '2: k2 without k1'],
    ]);
  });

  test.each([
    ['Desk', 'd', ['1: d2 without d1', '1: d1']],
    ['Clerk', 'w', ['1: w2 without w1']],
  ])('hit one %s while their number changes', async (role, letter, tried) => {
    const hosts = [1, 2, 3].map((number) => `${letter}${number}`);
    const lives = hosts.map((host): Life => [`${host} ${role}`]);
    expect(
      await described(
        hosts.slice(0, 2).join(' '),
        hosts.join(' '),
        { steps: [restart(hosts[0]!, role)] },
        lives,
      ),
    ).toEqual(tried);
  });

  test("in a user's plan follow the steps that start or stop a daemon", async () => {
    const lives: Life[] = [
      ['d1 Desk', 30],
      ['k1 Keeper', 35],
      ['d2 Desk', 40],
      ['w9 Clerk', 25],
    ];
    const plan = { path: 'plan.yaml', steps: planSteps(3) };
    expect(await described('d1 d2 k1', undefined, plan, lives)).toEqual(['2: k1', '3: d1']);
  });

  test.each([
    ['a rolling restart', undefined, undefined, ['stop k2']],
    ['a change', 'k1 k2 k3', undefined, ['stop k1', 'start k1', 'stop k2']],
    ["a user's plan", undefined, 'plan.yaml', ['stop k1', 'start k1', 'stop k2']],
  ])('in %s are reached by the steps that lead to their state', async (_, next, path, commands) => {
    const steps = [restart('k1', 'Keeper'), restart('k2', 'Keeper')];
    const [, second] = await faults('k1 k2 k3', next, { steps, ...(path && { path }) }, KEEPERS);
    expect(second!.steps.flatMap((step) => step.commands.map(({ run }) => run))).toEqual(commands);
    expect(second).toMatchObject({ lost: daemon('k3'), running: [daemon('k1'), daemon('k3')] });
  });
});

describe('a failure in a step', () => {
  const WAITING = {
    stops: 6,
    failure: { violations: [{ kind: 'measure', measure: 'calls.unserved' }] } as unknown as Failure,
  };
  const INJECTION = {
    step: 2,
    down: daemon('k1'),
    lost: daemon('k2'),
    steps: planSteps(2),
    running: [...['k2', 'k3', 'k4', 'k5'].map((host) => daemon(host)), daemon('d1', 'Desk')],
  };

  /** The scripts are those of the old cluster, of the run that holds the state, and of the run with a repair. */
  async function inject(
    scripts: { old?: Scripted; held?: Scripted; repaired?: Scripted },
    more: object = {},
    hosts = 'k1 k2 k3 k4 k5 o1 o2 d1',
  ) {
    const { context, scenarios } = office(hosts, undefined, ({ name, subject }) => {
      const kind = subject === 'old' ? 'old' : name.endsWith('repaired') ? 'repaired' : 'held';
      return scripts[kind] ?? {};
    });
    const trials = new FaultTrials(context, { steps: [] });
    const run = () => trials.run({ ...INJECTION, ...more });
    return { fault: await run(), scenarios, run };
  }

  test('cuts the power of a host that the old cluster can lose, which is found out once', async () => {
    const { fault, scenarios, run } = await inject({
      old: { outages: [[21, 81]] },
      held: {
        outages: [
          [21, 200],
          [31, 33],
          [41, 101],
        ],
      },
    });
    expect(fault).toEqual({
      ...{ step: 2, down: daemon('k1'), lost: daemon('k2'), isWholeHost: true, endsQuorum: false },
      ...{
        outages: [{ service: 'Desks', ms: 60_000, isOpen: false }],
        stopped: [],
        recovers: true,
      },
      scenario: '1: in step 2, k2 loses power',
    });
    const steps = [{ fault: 'power-off', host: 'k2' }];
    expect(scenarios.map(({ timeline }) => timeline.slice(-3))).toMatchObject([
      [{ name: '(1) the failure', steps }, { wait: '45s' }, { within: '1m' }],
      [{ name: '(3) the failure', steps }, { wait: '45s' }, { within: '1m' }],
    ]);
    await run();
    expect(scenarios.map(({ name, never }) => never ?? name)).toEqual([
      'k2 loses power',
      ...Array(2).fill('in step 2, k2 loses power'),
    ]);
  });

  test.each<Scripted>([
    { stops: 4 },
    {
      outages: [
        [21, 22],
        [21, 82],
      ],
    },
  ])('only kills the daemon if the old cluster has %j', async (old) => {
    const { fault, scenarios } = await inject({ old, held: WAITING }, { down: undefined });
    expect(fault).toMatchObject({
      isWholeHost: false,
      scenario: '1: after step 2, Keeper on k2 is killed',
    });
    expect(scenarios[1]!.timeline[4]!.steps).toEqual([
      { fault: 'kill', process: 'Keeper', host: 'k2', 'if possible': true },
    ]);
    expect(scenarios[2]!.timeline.slice(5, 7)).toMatchObject([{ wait: '1m' }, { repeat: 2 }]);
  });

  test('that stops the clients is repeated with a repair', async () => {
    const { fault, scenarios } = await inject({ held: WAITING });
    expect(fault).toMatchObject({ stopped: ['Desks'], recovers: true, harm: undefined });
    expect(scenarios[2]!.timeline.slice(5, 8)).toMatchObject([
      { wait: '1m' },
      { heal: 'all' },
      { repeat: 2 },
    ]);
    expect((await inject({ held: WAITING, repaired: WAITING })).fault.recovers).toBe(false);
  });

  test('shows a loss that only the repair reveals', async () => {
    const { fault } = await inject({ held: WAITING, repaired: { failure: {}, harms: [lost(1)] } });
    const scenario = '1: in step 2, k2 loses power, and is repaired';
    expect(fault).toMatchObject({ recovers: true, harm: { kind: 'loss', step: 2 }, scenario });
  });

  test('that breaks an invariant is not repeated', async () => {
    const held = { stops: 5, failure: { kind: 'invariant' }, harms: [harm('invariant', 'intact')] };
    const { fault, scenarios } = await inject({ held });
    expect([fault.harm?.kind, fault.stopped, scenarios.length]).toEqual(['invariant', [], 2]);
  });

  test.each([
    ['Keeper', 'k2 k3', 'k1', true],
    ['Keeper', 'k2 k3 k4', 'k1', true],
    ['Keeper', 'k2 k3 k4 k5', 'k1', false],
    ['Keeper', 'k2 k3', '', true],
    ['Keeper', 'k2 k3 k4', '', false],
    ['Keeper', 'k2 k3 o1 o2', 'k1', true],
    ['Keeper', 'k1 k2 k3', 'o1', false],
    ['Desk', 'k2', 'k1', false],
  ])(
    'of a %s, of which %s run and %j is down, ends its quorum: %s',
    async (role, running, down, endsQuorum) => {
      const daemons = [
        ...running.split(' ').map((host) => daemon(host, role)),
        daemon('w1', 'Clerk'),
      ];
      const state = {
        lost: daemon('k2', role),
        down: down ? daemon(down, role) : undefined,
        running: daemons,
      };
      const stopped: Scripted = { outages: [[41, 102]] };
      const hosts = `${running} ${down}`.trim();
      const { fault, scenarios } = await inject({ held: stopped, repaired: stopped }, state, hosts);
      const outages = [{ isOpen: endsQuorum }];
      expect(fault).toMatchObject({ stopped: ['Desks'], endsQuorum, outages });
      // Without a quorum the repair is certain to be needed, so the only run includes it.
      expect(scenarios.slice(1).map(({ name }) => name.endsWith('repaired'))).toEqual([endsQuorum]);
    },
  );

  test.each([
    ['k1 k2 k3 k4 k5', true],
    ['k2 k3 k4 o1 o2', false],
  ])(
    'after a plan has left only k2 to k4 of %s running, ends the quorum: %s',
    async (hosts, ends) => {
      const state = { down: undefined, running: ['k2', 'k3', 'k4'].map((host) => daemon(host)) };
      const stopped: Scripted = { outages: [[41, 102]] };
      const { fault } = await inject({ held: stopped, repaired: stopped }, state, hosts);
      expect(fault.endsQuorum).toBe(ends);
    },
  );
});

test('a repair starts the daemons that stay, and of the others those that ran, dependencies first', () => {
  const { context } = office('d1 k1 w1 w2', 'd1 k1 w3 w4', () => ({}));
  const running = [...['w1', 'w3', 'w9'].map((host) => daemon(host, 'Clerk')), daemon('k1')];
  const parallel = ['k1', 'd1', 'w1', 'w3'].map((host) => ({ steps: [{ host }] }));
  expect(restartAllSteps(context, running)).toMatchObject([
    { steps: [{ wait: '20s' }, { parallel }], repeat: 2 },
    { wait: '20s' },
    { name: 'clients go on' },
  ]);
});

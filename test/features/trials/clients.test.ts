/** The clients of a trial: their services, host, scenario and sessions, and what is read from their run. */

import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ClusterPlan, HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { PluginDefinition } from '../../../core/plugin/declarations/define.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { ensureClientHost } from '../../../features/trials/client-host.ts';
import { countLosses, leadersAt, processesAt } from '../../../features/trials/measurements.ts';
import {
  faultFreeScenario,
  type TrialClients,
  trialScenario,
} from '../../../features/trials/scenario.ts';
import {
  clientsRecoverSteps,
  listServices,
  servicesWithFailedClients,
} from '../../../features/trials/services.ts';
import {
  describeExpiry,
  failedByExpiry,
  readSessions,
  requireSessions,
  type SessionResult,
  sessionsSection,
  worstSessions,
} from '../../../features/trials/sessions.ts';
import { describeStartTimes, resolveStartTimes } from '../../../features/trials/start-times.ts';
import { calls, failure, result } from './scripted.ts';

const host = (name: string, roles: string[] = [], conf: object = {}) =>
  ({ name, roles, conf }) as unknown as HostPlan;
const missed = (...names: string[]) =>
  failure({
    violations: names.map((measure) => ({ kind: 'measure', measure })),
  } as unknown as Failure);

const PLUGINS = [
  {
    name: 'desk',
    requires: { store: '*' },
    roles: { Desk: {} },
    service: {
      name: 'Desks',
      workload: () => ({ workload: 'desk/calls', host: 'any', every: '1s' }),
      idleSessions: () => ({ workload: 'desk/idle' }),
    },
    workloads: {
      calls: { measures: { wrong: { isHarm: true }, slow: { isHarm: false }, sum: {} } },
    },
  },
  {
    name: 'store',
    roles: { Store: {} },
    workloads: { calls: { example: { workload: 'store/calls' } } },
  },
  { name: 'silent', roles: { Silent: {} } },
  {
    name: 'absent',
    roles: { Absent: {} },
    service: { workload: () => ({ workload: 'absent/calls' }) },
  },
  { name: 'tools' },
] as unknown as PluginDefinition[];
const servicesOf = (...hosts: HostPlan[]) =>
  listServices(PLUGINS, { hosts } as unknown as ClusterPlan);
const [DESKS] = servicesOf(host('d1', ['Desk']));
const CLIENTS: TrialClients = {
  command: 'assess',
  services: [DESKS!],
  client: 'c1',
  seed: 7,
  limitMs: 1_500,
  sessionsMs: [4_000],
};

describe('the services', () => {
  test('are those with a daemon and a workload, dependencies first, each with a handle of its own', () => {
    expect(servicesOf(host('c1'), host('d1', ['Silent', 'Desk', 'Store']))).toMatchObject([
      { name: 'store', handle: 'calls', workload: { workload: 'store/calls' }, harms: ['lost'] },
      { name: 'Desks', handle: 'desk-calls', harms: ['lost', 'wrong'] },
    ]);
    expect(servicesOf(host('calls', ['Desk']))[0]!.handle).toBe('desk-calls');
  });

  test('have failed clients if one of their measures is missed, or they are stuck', () => {
    const stuck = (...names: string[]) =>
      failure({
        violations: names.map((workload) => ({ kind: 'stuck-workload', workload })),
      } as unknown as Failure);
    const failures = [
      missed('a.lost', 'calls.lost'),
      stuck('a', 'calls'),
      missed('callsign.lost'),
      stuck('a'),
      failure({}),
    ];
    expect(failures.map((one) => servicesWithFailedClients([DESKS!], one).length)).toEqual([
      1, 1, 0, 0, 0,
    ]);
  });

  test('have losses only if their clients verified the data', () => {
    const losses = (...measures: Record<string, number>[]) =>
      countLosses(
        DESKS!,
        result({ workloads: [{ ...calls({ lost: 9 }), name: 'other' }, ...measures.map(calls)] }),
      );
    expect([
      losses({ lost: 0, wrong: 2, sum: 5 }),
      losses({ lost: 0 }),
      losses({ wrong: 2 }),
      losses(),
    ]).toEqual([{ wrong: 2 }, {}, undefined, undefined]);
  });
});

describe('the host of the clients', () => {
  test.each([
    ['the only host', [host('d1', ['Desk'])], 'd1'],
    ['the last one without daemons', [host('a'), host('b'), host('d1', ['Desk'])], 'b'],
  ])('is %s', (_, hosts, client) => {
    expect(ensureClientHost(hosts)).toEqual({ client, everyHost: hosts });
  });

  test.each([
    ['d1', 'client'],
    ['client', 'assess-client'],
  ])('beside %s is added as %s, with the files of the first host that has most', (first, name) => {
    const hosts = [
      host(first, ['Desk'], { a: 1 }),
      host('d2', ['Desk'], { b: 1, c: 1 }),
      host('d3', ['Desk'], { d: 1, e: 1 }),
    ];
    const added = { name, address: '192.0.2.1', index: 4, conf: { b: 1, c: 1 }, roles: [] };
    expect(ensureClientHost(hosts)).toEqual({ client: name, everyHost: [...hosts, added] });
  });
});

describe('the scenario of a trial', () => {
  const SERVED = { measure: 'calls.unserved', is: 0 };
  const NOTHING_LOST = ['calls.lost', 'calls.wrong'].map((measure) => ({ measure, is: 0 }));

  test('without a fault checks that the clients work, lose nothing, and keep the limit and their sessions', () => {
    const { name, text } = faultFreeScenario(CLIENTS);
    expect(text).toMatch(/^# Written by `quorate assess`\.\nname: without a fault\n.*\n$/s);
    expect(parse(text)).toEqual({
      ...{ name, cluster: './cluster.yaml', seed: 7 },
      workloads: {
        calls: { workload: 'desk/calls', every: '1s', host: 'c1' },
        'session-4000ms': { workload: 'desk/idle', timeout: '4s', host: 'c1' },
      },
      timeline: [
        { name: 'clients work before the fault', expect: [SERVED], within: '5m' },
        { wait: '45s', as: 'noticed' },
        { name: 'clients recover', expect: [{ ...SERVED, since: 'noticed' }], within: '5m' },
      ],
      eventually: [
        ...NOTHING_LOST,
        { measure: 'calls.longest-outage', is: 'at most 1s500ms' },
        { measure: 'session-4000ms.expired', is: 0 },
      ],
    });
  });

  test('without clients only waits', () => {
    expect(parse(faultFreeScenario({ ...CLIENTS, services: [] }).text)).toEqual({
      ...{ name: 'without a fault', cluster: './cluster.yaml', seed: 7 },
      timeline: [{ wait: '45s', as: 'noticed' }],
    });
  });

  test('without a limit still checks for losses, and can have a stage of its own', () => {
    const script = {
      name: 'a',
      stage: { name: 'ready', steps: [{ wait: '1s' }] },
      never: [{ event: 'x' }],
      timeline: [],
    };
    expect(parse(trialScenario({ ...CLIENTS, limitMs: undefined }, script).text)).toMatchObject({
      cluster: { extends: './cluster.yaml', stages: { ready: [{ wait: '1s' }] } },
      ...{
        start: 'ready',
        never: [{ event: 'x' }],
        eventually: [...NOTHING_LOST, { not: { event: 'x' } }],
      },
    });
  });

  test('after a repair waits less, and can count from a step', () => {
    expect(clientsRecoverSteps([DESKS!], { after: 'repair', within: '1m', since: 'cut' })).toEqual([
      { wait: '20s', as: 'back' },
      { name: 'clients go on', expect: [{ ...SERVED, since: 'back' }], within: '1m', since: 'cut' },
    ]);
  });
});

describe('sessions', () => {
  const session = (
    requestedMs: number,
    grantedMs: number | undefined,
    disconnectedMs: number,
    expired: SessionResult['expired'],
  ) => ({ requestedMs, grantedMs, disconnectedMs, expired });

  test('need a service that has some', () => {
    const cluster = (...roles: string[]) =>
      ({
        registry: { plugins: PLUGINS },
        model: { hosts: [host('a', roles)] },
      }) as unknown as LoadedCluster;
    expect(() => requireSessions(cluster('Store'), [1])).toThrow(
      expect.objectContaining({ code: 'assess/no-sessions' }),
    );
    expect(() => requireSessions(cluster('Store'))).not.toThrow();
    expect(() => requireSessions(cluster('Store', 'Desk'), [1])).not.toThrow();
  });

  test('are the reason of a failure only if no other measure is missed', () => {
    const failures = [
      missed('session-4ms.expired'),
      missed('session-4ms.expired', 'calls.lost'),
      missed('session-5ms.expired'),
      missed(),
    ];
    const runs = [...failures.map((one) => result({ failure: one })), result({})];
    expect(runs.map((run) => failedByExpiry(run, [4]))).toEqual([true, false, false, false, false]);
  });

  test('are read from their workloads, and are unknown without a word on their expiry', () => {
    const workloads = [{ granted: 4e6, 'longest-outage': 2e6, expired: 1 }, { expired: 0 }, {}].map(
      (measures, at) => ({
        ...calls(measures as Record<string, number>),
        name: `session-${at + 1}ms`,
      }),
    );
    expect(readSessions(result({ workloads }), [1, 2, 3, 4])).toEqual([
      ...[
        session(1, 4_000, 2_000, true),
        session(2, undefined, 0, false),
        session(3, undefined, 0, 'unknown'),
      ],
    ]);
    expect(readSessions(result({ workloads }))).toEqual([]);
  });

  test('of several runs are as bad as the worst', () => {
    const runs = [
      session(1, 9, 5, false),
      session(2, undefined, 0, false),
      session(1, 8, 7, true),
      session(1, undefined, 6, 'unknown'),
    ];
    expect(worstSessions(runs)).toEqual([session(1, 8, 7, true), session(2, undefined, 0, false)]);
  });

  test('that expire are named by the time-out that was granted', () => {
    expect(
      [4_000, 6_000, undefined].map((granted) => describeExpiry(session(4_000, granted, 0, true))),
    ).toEqual([
      ...[
        'a session of 4 s expires',
        'a session of 6 s expires (its client asked for 4 s)',
        'a session of 4 s expires',
      ],
    ]);
  });

  test('have a table with a row for each run that had some', () => {
    const sessions = [
      session(1_000, 4_000, 999, false),
      session(5_000, 5_000, 1_000, true),
      session(9_000, undefined, 1_001, 'unknown'),
    ];
    const fields = [
      { text: '< 1 s', tone: 'good' },
      { text: '1 s, expires', tone: 'bad' },
      { text: '2 s or more, expiry unknown', tone: 'unknown' },
    ];
    const table = {
      head: ['', '1 s, granted 4 s', '5 s, granted 5 s', '9 s, granted nothing'],
      rows: [[{ text: 'a' }, ...fields]],
    };
    expect(sessionsSection([{ name: 'a', sessions }, { name: 'b' }])).toMatchObject([
      {
        title: 'ZooKeeper sessions',
        blocks: [table, { text: expect.stringContaining('disconnected') }],
      },
    ]);
    expect(sessionsSection([{ name: 'b' }])).toEqual([]);
  });
});

test('the leaders at a time are those whose state includes it', () => {
  const desk = (name: string, standing: string, fromMs: number, toMs: number) => ({
    name,
    bands: [{ role: 'Desk', spans: [{ standing, fromMs, toMs }] }],
  });
  const chart = {
    hosts: [desk('d1', 'leads', 1, 3), desk('d2', 'leads', 3, 5), desk('d3', 'follows', 0, 9)],
  } as unknown as RunChart;
  expect([0, 1, 3, 5, 6].map((ms) => leadersAt(chart, ms).get('Desk'))).toEqual([
    undefined,
    ['d1'],
    ['d1', 'd2'],
    ['d2'],
    undefined,
  ]);
  expect(processesAt(undefined, 0)).toEqual([]);
});

test("start times of the command line win over the cluster's, and must name a role", () => {
  const model = {
    hosts: [host('a', ['Desk', 'Store'])],
    restartTimes: { Desk: { maxMs: 1 }, Store: { maxMs: 2_000 } },
  } as unknown as ClusterModel;
  const times = resolveStartTimes(model, { dESK: 60_000 });
  expect(describeStartTimes(times, ' More.')).toBe(
    'A restart takes 60 s for Desk, 2 s for Store; other daemons restart within seconds. More.',
  );
  expect(describeStartTimes(times)).toMatch(/within seconds\.$/);
  expect(describeStartTimes({ Desk: 2_000, Store: 2_000 })).toContain('2 s for Desk and Store;');
  expect(describeStartTimes({})).toMatch(/^Daemons restart within seconds/);
  expect(() => resolveStartTimes(model, { Dusk: 1 })).toThrow(/Dusk/);
});

/** Rows, samples and tolerances, on runs whose results are scripted. */

import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ServiceDefinition } from '../../../core/plugin/declarations/service.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import {
  measureMargins,
  measurePauseTolerance,
} from '../../../features/assess/advice/tolerances.ts';
import type { Baseline } from '../../../features/assess/rows/baseline.ts';
import type { SingleFailure } from '../../../features/assess/rows/failures.ts';
import { listRisks } from '../../../features/assess/rows/known-bugs.ts';
import { truthOfOutcome } from '../../../features/assess/rows/outcome.ts';
import { createTrials, RowTrial } from '../../../features/assess/rows/row-trial.ts';
import { runUntilVerdict } from '../../../features/assess/rows/sample.ts';
import type { Harm } from '../../../features/trials/harm.ts';
import type { ScenarioText } from '../../../features/trials/scenario.ts';
import { calls, failure, harm, lost, result, step } from '../trials/scripted.ts';

interface Scenario {
  readonly name: string;
  readonly seed: number;
  readonly timeline: readonly Record<string, unknown>[];
}

type Scripted = Partial<ScenarioResult> & {
  readonly harms?: readonly Harm[];
  /** The states of each daemon, by `host role`. */
  readonly spans?: Readonly<Record<string, readonly object[]>>;
};

const HOSTS = ['d1', 'd2'].map((name) => ({ name, roles: ['Desk'], conf: {} }));
const POWER_OFF = {
  name: 'd1 loses power',
  equivalentTargets: [],
  injections: [
    {
      name: 'd1 loses power',
      fault: { fault: 'power-off', host: 'd1' },
      hosts: [HOSTS[0]],
      leads: [],
    },
  ],
} as unknown as SingleFailure;
const BUSY = { busy: () => ({ count: 'Desk', is: 2 }) };
const BEFORE_FAULT = { steps: [], failure: failure({ step: '3' }) };

function outage(seconds: number, losses = 0): Scripted {
  return {
    workloads: [calls({ lost: losses, 'longest-outage': seconds * 1e6 })],
    harms: losses > 0 ? [lost(losses)] : [],
    ...((seconds > 90 || losses > 0) && { failure: failure({ step: 'end' }) }),
  };
}

/** A cluster of two desks, whose runs end as `script` says. By default the fault comes, and is hardly noticed. */
function desks(
  script: (scenario: Scenario, number: number) => Scripted,
  more: Partial<ServiceDefinition> = {},
  fixedBugs: readonly string[] = [],
) {
  const service = { name: 'Desks', masters: { Desk: 'one' }, ...more };
  const plugin = { name: 'desk', roles: { Desk: {} }, service };
  const scenarios: Scenario[] = [];
  const run = async ({ text }: ScenarioText) => {
    scenarios.push(parse(text));
    const { harms = [], spans = {}, ...parts } = script(scenarios.at(-1)!, scenarios.length - 1);
    const usual = { steps: [step('fault', 10_000)], workloads: outage(1).workloads! };
    const hosts = Object.entries(spans).map(([daemon, states]) => {
      const [name, role] = daemon.split(' ');
      return { name, bands: [{ role, spans: states }] };
    });
    return { result: result({ ...usual, ...parts }), harms, chart: { hosts } };
  };
  const config = {
    ...{ command: 'assess', client: 'c1', seed: 1, limitMs: 90_000, waitMs: 1_200_000 },
    ...{ guesses: [], assumed: [], ignoredKeys: [] },
    cluster: {
      hosts: HOSTS.map((host) => ({ ...host, release: { fixedBugs } })),
      disk: { fsync: 1_000 },
    },
    registry: { plugins: [plugin], roles: new Map([['Desk', { plugin: 'desk', definition: {} }]]) },
    services: [{ name: 'Desks', plugin, handle: 'calls', workload: {}, harms: ['lost'] }],
  };
  const baseline = {
    config,
    variant: { run, save: ({ name, text }: ScenarioText) => `${name} ${parse(text).seed}` },
    outcome: { notes: [] },
    modes: [],
    leaders: async () => new Map(),
  } as unknown as Baseline;
  const row = async () => (await new RowTrial(POWER_OFF, baseline, undefined).finish()).row;
  return { baseline, scenarios, row };
}

describe('a row', () => {
  test('passes after two quiet runs with different seeds', async () => {
    const { row, scenarios } = desks(() => ({}));
    expect(await row()).toMatchObject({ holds: true, problems: [] });
    expect(scenarios.map(({ seed }) => seed)).toEqual([1, 1001]);
  });

  test('near the limit gets more runs, and one that misses it fails the row', async () => {
    const { row } = desks((_, number) => outage(number === 4 ? 95 : 80));
    expect(await row()).toMatchObject({
      holds: false,
      cells: [{ outageMs: 95_000, range: { minMs: 80_000, runs: 5 } }],
    });
  });

  test('that fails starts its further runs before any of them has ended', async () => {
    const { baseline } = desks(() => outage(100));
    const { run } = baseline.variant;
    const others: number[] = [];
    let running = 0;
    baseline.variant.run = async (...given) => {
      others.push(running++);
      return run(...given).finally(() => running--);
    };
    await new RowTrial(POWER_OFF, baseline, undefined).finish();
    expect(others).toEqual([0, 0, 1]);
  });

  test('follows its first long outage to the end at once, and cuts the later ones short', async () => {
    const { row, scenarios } = desks(() => outage(900));
    await row();
    const waits = scenarios.map(({ timeline }) => timeline.at(-1)!.within);
    expect(waits).toEqual(['20m', '2m45s']);
  });

  test('shows a loss in a run that is not the slowest', async () => {
    const { row } = desks((_, number) => (number === 0 ? outage(20) : outage(1, 2)));
    expect(await row()).toMatchObject({
      holds: false,
      cells: [{ outageMs: 20_000, lost: { lost: 2 } }],
    });
  });

  test('fails for harm that no check of its scenario saw', async () => {
    const { row } = desks((_, number) => ({ harms: number === 1 ? [harm('crash', 'Desk')] : [] }));
    expect(await row()).toMatchObject({ holds: false, problems: ['crash of Desk'] });
  });

  test('is unknown if a history proves nothing', async () => {
    const workloads = [calls({ 'longest-outage': 0 })];
    const empty = { workloads, failure: failure({ kind: 'history/no-write' }) };
    expect(truthOfOutcome(await desks((_, number) => (number ? empty : outage(5))).row())).toBe(
      'unknown',
    );
  });

  test("has a run at the service's worst moment, even if the first one already fails", async () => {
    const worstMoment = () => [{ wait: { event: 'desk/flush' } }];
    const isRare = ({ timeline }: Scenario) => JSON.stringify(timeline).includes('desk/flush');
    const { row } = desks((scenario) => outage(isRare(scenario) ? 900 : 200), { worstMoment });
    expect((await row()).cells[0]?.outageMs).toBe(900_000);
  });
});

describe('a row that should hit the leader', () => {
  const on = (at: number) => ({
    name: `d${at + 1} loses power`,
    fault: { fault: 'power-off', host: `d${at + 1}` },
    hosts: [HOSTS[at]],
    leads: ['Desk'],
  });
  const ledBy = (host: string) => ({ spans: { [`${host} Desk`]: [span(0, 10_000, 'leads')] } });
  async function rowOf({ baseline }: ReturnType<typeof desks>, equivalents: object[] = []) {
    const failure = { ...POWER_OFF, injections: [{ ...on(0), equivalents }] };
    const trial = new RowTrial(failure as unknown as SingleFailure, baseline, undefined);
    return (await trial.finish()).row;
  }

  test.each([
    ['d1', 5, true],
    ['d2', 5, 'unknown'],
    ['d2', 500, false],
  ])('while %s leads, with an outage of %i s, holds: %s', async (leader, seconds, truth) => {
    const row = await rowOf(desks(() => ({ ...ledBy(leader), ...outage(seconds) })));
    expect(truthOfOutcome(row)).toBe(truth);
  });

  test.each(['d1', 'd2'])(
    'moves to an equivalent host, and fails if losing %s does',
    async (bad) => {
      const script = ({ name }: Scenario) => ({
        ...ledBy('d2'),
        ...outage(name.startsWith(bad) ? 500 : 5),
      });
      const [cell] = (await rowOf(desks(script), [on(1)])).cells;
      expect(cell).toMatchObject({ outageMs: 500_000, scenario: `${bad} loses power 1` });
    },
  );

  test('still moves the leader if the worst moment never comes', async () => {
    const script = (scenario: Scenario) => {
      const text = JSON.stringify(scenario);
      if (text.includes('worst moment')) return BEFORE_FAULT;
      return ledBy(text.includes('handed-over') ? 'd1' : 'd2');
    };
    const cluster = desks(script, { ...BUSY, handOver: () => [{ wait: '1s' }] });
    cluster.baseline.leaders = async () => new Map([['Desk', ['d2']]]);
    expect(await rowOf(cluster)).toMatchObject({
      holds: true,
      notes: [expect.stringContaining('The worst-case timing could not be set up')],
    });
    expect(JSON.stringify(cluster.scenarios.at(-1))).toContain('handed-over');
  });
});

describe('a run that ends before its fault', () => {
  test('gets another seed if the moment could not be arranged', async () => {
    const { row, scenarios } = desks((_, number) => (number === 0 ? BEFORE_FAULT : {}), BUSY);
    expect((await row()).holds).toBe(true);
    expect(scenarios.map(({ seed }) => seed)).toEqual([1, 101, 1001]);
  });

  test('fails the row if it broke an invariant', async () => {
    const broken = {
      steps: [],
      failure: failure({ kind: 'invariant', message: 'corrupt' }),
      harms: [harm('invariant', 'intact')],
    };
    const { row } = desks((_, number) => (number === 0 ? broken : {}), BUSY);
    expect(await row()).toMatchObject({
      holds: false,
      problems: ['even before the fault: corrupt'],
    });
  });

  test('fails the row if nothing was arranged', async () => {
    const { row } = desks((_, number) => (number === 0 ? BEFORE_FAULT : {}));
    expect((await row()).holds).toBe(false);
  });
});

describe('a known bug', () => {
  const met = {
    caveats: [{ kind: 'known-bug', name: 'DESK-1', text: 'It jams', isCertain: true }],
  } as unknown as Scripted;
  const knownBugs = (failsRow: boolean) => ({
    'DESK-1': { what: 'it jams', isMetBy: () => true, failsRow },
  });

  test.each([
    ['that loses no data is a risk, if a run meets it', met, false, [], true, 1],
    ['that loses no data is a risk, if no run meets it', {}, false, [], true, 1],
    ['that loses data fails the row, if no run meets it', {}, true, [], false, 0],
    ['that the release has fixed is nothing', {}, true, ['DESK-1'], true, 0],
  ])('%s', async (_, run, failsRow, fixed, holds, risks) => {
    const { row, baseline } = desks(() => run, { knownBugs: knownBugs(failsRow) }, fixed);
    expect((await row()).holds).toBe(holds);
    expect(listRisks([POWER_OFF], baseline.config)).toHaveLength(risks);
  });

  test('that its plugin does not declare fails the row that meets it', async () => {
    expect(await desks(() => met).row()).toMatchObject({ holds: false, problems: ['It jams'] });
  });
});

test.each<[string, Scripted]>([
  ['loses data', outage(1, 1)],
  ['fails', { failure: failure({}) }],
  ['has a crash', { harms: [harm('crash', 'Other')] }],
])('the margin of packet loss ends below the rate at which a run %s', async (_, bad) => {
  const { baseline } = desks(({ timeline }) => {
    const rate = timeline.find(({ fault }) => fault === 'loss')?.rate;
    return Number.parseInt(String(rate), 10) >= 40 ? bad : {};
  });
  expect(await measureMargins(baseline)).toMatchObject([
    { pause: { isLowerBound: true }, packetLoss: { value: 30, isLowerBound: false } },
  ]);
});

const [INJECTION] = POWER_OFF.injections;
const isRepair = ({ name }: Scenario) => name.endsWith('repaired');
const waitOf = ({ timeline }: Scenario) =>
  timeline.find(({ name }) => name === 'clients recover')?.within;
const span = (fromMs: number, toMs: number, standing?: string, paused = false) => ({
  fromMs,
  toMs,
  standing,
  paused,
});
const failureOf = (name: string, similarTo?: string, ...injections: string[]) =>
  ({
    name,
    similarTo,
    equivalentTargets: [],
    injections: (injections.length > 0 ? injections : [name]).map((name) => ({
      ...INJECTION,
      name,
    })),
  }) as SingleFailure;

/** Clients that still wait when the run ends, for the time-outs with these keys. */
function waiting(seconds: number, ...keys: string[]): Scripted {
  const violations = ['calls.lost', 'calls.unserved'].map((measure) => ({
    kind: 'measure',
    measure,
  }));
  const outages = [
    {
      workload: 'calls',
      fromMs: 0,
      toMs: 1,
      spent: keys.map((key) => ({ key, ms: 1, what: key })),
    },
  ];
  return {
    workloads: [calls({ 'longest-outage': { value: seconds * 1e6, isOpen: true } })],
    failure: failure({ step: '6', violations, outages } as unknown as Failure),
  };
}

describe('the number of runs', () => {
  test.each([
    [[22.5], [2, 3]],
    [[23], [2, 6]],
    [[67.5], [2, 6]],
    [[68], [6, 18]],
    [
      [50, 20],
      [6, 6],
    ],
    [
      [50, 30],
      [2, 6],
    ],
    [[180], [3, 9]],
    [[181], [2, 3]],
  ])('with outages of %j s is %j, for one fault and for three', async (seconds, counts) => {
    const runsOf = async (...injections: string[]) => {
      const isSingle = injections.length === 1;
      const { baseline } = desks((_, number) =>
        outage(seconds[isSingle ? number % seconds.length : 0]!),
      );
      return (
        await new RowTrial(failureOf('row', undefined, ...injections), baseline, undefined).finish()
      ).runs;
    };
    expect([await runsOf('a'), await runsOf('a', 'b', 'c')]).toEqual(counts);
  });

  test('until the verdict ends with the first that fails', async () => {
    const { baseline } = desks((_, number) => outage(number === 1 ? 95 : 80));
    const trial = await new RowTrial(POWER_OFF, baseline, undefined).decide();
    expect(trial).toMatchObject({ runs: 2, isFinished: false, row: { holds: false } });
    expect(await trial.finish()).toMatchObject({ runs: 3, isFinished: true });
  });

  test('with a changed cluster include those of the old one, the worst first', async () => {
    const old = await new RowTrial(
      POWER_OFF,
      desks((_, number) => outage([80, 95, 99][number]!)).baseline,
      undefined,
    ).finish();
    const { baseline, scenarios } = desks(() => ({}));
    const trial = new RowTrial(POWER_OFF, baseline, undefined);
    trial.repeatRunsOf(old);
    await trial.finish();
    expect(scenarios.map(({ seed }) => seed)).toEqual([2001, 1001, 1]);
  });
});

describe('a failure that is like another', () => {
  const FIRST = [70, 80, 72, 79, 71, 70];
  async function second(
    seconds: (number: number) => number,
    first = FIRST,
    ...injections: string[]
  ) {
    const { baseline, scenarios } = desks(({ name, seed }) => {
      const number = (seed - 1) / 1_000;
      return outage(name.startsWith('first') ? first[number]! : seconds(number));
    });
    const of = (name: string, similarTo?: string) =>
      failureOf(name, similarTo, ...injections.map((more) => `${name} ${more}`));
    const [, , trial] = createTrials(
      [of('second, apart'), of('first'), of('second', 'first')],
      baseline,
    );
    await trial!.finish();
    return {
      trial: trial!,
      baseline,
      seeds: scenarios.flatMap(({ name, seed }) => (name.startsWith('second') ? seed : [])),
    };
  }

  test.each<[string, (number: number) => number, number[], number[]?]>([
    ['repeats only its two worst runs if they agree', (number) => FIRST[number]! + 9, [1001, 3001]],
    ['leaves out a run that is hardly worse than its own', () => 61, [1001, 3001]],
    ['repeats a run that is clearly worse than its own', () => 60, [1001, 3001, 2001]],
    ['gets runs of its own if it has another verdict', () => 91, [1001, 1, 2001]],
    [
      'gets runs of its own if it is clearly slower',
      () => 83,
      [1001, 1, 2001, 3001, 4001, 5001],
      [68, 70, 68, 69, 68, 68],
    ],
  ])('%s', async (_, seconds, seeds, first) => {
    expect((await second(seconds, first)).seeds).toEqual(seeds);
  });

  test('tries each of its faults', async () => {
    expect((await second(() => 3, [1, 3, 2], 'a', 'b', 'c')).seeds).toEqual([1001, 2001, 1]);
  });

  test('needs no repeats on a changed cluster, unless it ended differently', async () => {
    for (const [seconds, count] of [
      [91, 2],
      [170, 3],
    ] as const) {
      const { trial } = await second(() => seconds, [91, 91, 91]);
      const { baseline } = desks(() => ({}));
      const [, again] = createTrials([trial.similar!.failure, trial.failure], baseline);
      again!.repeatRunsOf(trial);
      expect((await again!.finish()).runs).toBe(count);
    }
  });
});

describe('clients that do not recover', () => {
  const ended = { 'd1 Desk': [span(0, 10_000)], 'd2 Desk': [span(0, 50_000)] };

  test('get a run with a repair, which starts what is down and checks the data', async () => {
    const { row, scenarios } = desks((scenario) =>
      isRepair(scenario)
        ? { ...outage(1, 2), harms: [lost(2), harm('crash', 'Desk'), harm('abort', 'Desk')] }
        : { ...waiting(1_200), spans: ended },
    );
    expect(await row()).toMatchObject({
      cells: [{ needsOperator: true, lost: { lost: 2 }, scenario: 'd1 loses power 1' }],
      problems: ['with a repair: crash of Desk'],
      harms: [lost(2), harm('crash', 'Desk')],
      down: [{ host: 'd2', role: 'Desk' }],
      scenarios: ['d1 loses power 1', 'd1 loses power, and is repaired 1'],
      notes: [],
    });
    expect(scenarios.at(-1)!.timeline.flatMap(({ run, host }) => (run ? host : []))).toEqual([
      'd1',
      'd2',
    ]);
  });

  test('get that run also if their longest outage ended just before the wait did', async () => {
    const late = { ...waiting(1_195), workloads: [calls({ 'longest-outage': 1_195e6 })] };
    const { row } = desks((scenario) => (isRepair(scenario) ? outage(1, 2) : late));
    expect((await row()).cells).toMatchObject([{ needsOperator: false, lost: { lost: 2 } }]);
  });

  test('even then leave the data unchecked, with a note', async () => {
    const row = await desks(() => waiting(1_200)).row();
    expect(row).toMatchObject({
      cells: [{ holds: false, lost: undefined }],
      notes: [expect.stringMatching(/was not checked\.$/)],
    });
    expect(row).not.toHaveProperty('harms');
  });

  test.each([
    [['a', 'b'], ['20m', '2m45s'], 1_200_000],
    [['c'], ['20m', '2m45s'], 1_200_000],
    [['b', 'd'], ['20m', '2m45s', '20m'], 1_300_000],
  ])(
    'in time are followed to the end once for each time-out: %j',
    async (keys, waits, outageMs) => {
      const { row, scenarios } = desks((scenario, number) => {
        if (isRepair(scenario)) return {};
        return number === 0
          ? waiting(1_200, 'b', 'c')
          : waiting(number === 1 ? 165 : 1_300, ...keys);
      });
      expect(await row()).toMatchObject({
        cells: [{ outageMs, lost: {}, range: { minMs: 1_200_000, runs: waits.length - 1 } }],
      });
      expect(scenarios.filter((scenario) => !isRepair(scenario)).map(waitOf)).toEqual(waits);
    },
  );
});

test('a row saves its slowest run, the one that loses data, and one with a problem', async () => {
  const runs = [outage(85), outage(1, 1), { ...outage(2), harms: [harm('crash', 'Desk')] }];
  expect(await desks((_, number) => runs[number]!).row()).toMatchObject({
    scenarios: [1001, 1, 2001].map((seed) => `d1 loses power ${seed}`),
    cells: [{ scenario: 'd1 loses power 1', fault: 'd1 loses power' }],
  });
});

describe('one attempt', () => {
  async function attempt(
    script: Parameters<typeof desks>[0],
    injection: object = {},
    more: Partial<ServiceDefinition> = {},
  ) {
    const { baseline, scenarios } = desks(script, more);
    return {
      ...(await runUntilVerdict(
        { injection: { ...INJECTION!, ...injection }, number: 0 },
        baseline,
      )),
      scenarios,
    };
  }

  test('is cut short while clients hang, but repeated in full if they were only slow', async () => {
    const hanging = await attempt(() => waiting(165));
    expect([hanging.isCutShort, hanging.scenarios.map(waitOf)]).toEqual([true, ['2m45s']]);
    expect(hanging.evidence).toMatchObject([{ facts: { service: 'Desks', isOverLimit: true } }]);
    const slow = await attempt(() => waiting(80));
    expect([slow.isCutShort, slow.scenarios.map(waitOf)]).toEqual([false, ['2m45s', '20m']]);
    expect((await attempt(() => ({ ...waiting(165), steps: [] }))).isCutShort).toBe(false);
  });

  test('whose moment never comes has its fault at another, with a note', async () => {
    const early = { steps: [], failure: failure({ actual: 'no job\nat all' }) };
    const { outcome, leaders, scenarios } = await attempt(
      (_, number) => (number < 3 ? early : { spans: { 'd1 Desk': [span(0, 10_000, 'leads')] } }),
      { leads: ['Desk'] },
      BUSY,
    );
    expect([leaders, scenarios.map(({ seed }) => seed)]).toEqual([undefined, [1, 101, 201, 201]]);
    expect(outcome.notes).toEqual([
      'The worst-case timing could not be set up (no job), so the fault was injected at a different time.',
    ]);
  });

  test.each<Scripted>([{ failure: failure({}) }, { steps: [], failure: failure({ exit: 3 }) }])(
    'that fails after its fault, or by an error, is not repeated: %#',
    async (run) => {
      expect((await attempt(() => run, {}, BUSY)).scenarios).toHaveLength(1);
    },
  );

  test.each([
    ['d1', []],
    ['d2', ['d1 could not be made the leader (Desk), so it was tested as a follower.']],
  ])('that should hit the leader, if %s leads, has the notes %j', async (leader, notes) => {
    const spans = { [`${leader} Desk`]: [span(0, 10_000, 'leads')] };
    expect((await attempt(() => ({ spans }), { leads: ['Desk'] })).outcome.notes).toEqual(notes);
  });

  test.each<[object, string[]]>([
    [{}, ['d2']],
    [{ role: 'Desk', fault: { fault: 'kill' } }, ['d2']],
    [{ role: 'Other', fault: { fault: 'kill' } }, ['d1', 'd2']],
    [{ fault: { fault: 'pause' } }, ['d1', 'd2']],
    [{ fault: { fault: 'partition' }, isFollower: true }, ['d2']],
    [{ fault: { fault: 'disk' } }, ['d1', 'd2']],
  ])(
    'with %j reports the daemons of %j, which the fault did not end itself',
    async (injection, hosts) => {
      const spans = { 'd1 Desk': [span(0, 10_000)], 'd2 Desk': [span(0, 150_000)] };
      const { outcome, downAtRepair } = await attempt(
        () => ({ spans, virtualTimeMs: 200_000 }),
        injection,
      );
      expect([outcome.down!.map(({ host }) => host), downAtRepair.length]).toEqual([hosts, 1]);
    },
  );
});

describe('a tolerance', () => {
  const faultOf = ({ timeline }: Scenario) => timeline.find(({ fault }) => fault)!;
  const LEADS = span(0, 10_000, 'leads');
  const FOLLOWS = span(0, 10_000, 'follows');
  const then = (standing: string, paused = false) => span(10_000, 100_000, standing, paused);
  const failedCalls = (name: string) => ({
    workloads: [{ ...calls({}), name: 'other' }, calls({ [name]: 1 })],
  });

  test.each<[string, Scripted, boolean, boolean]>([
    [
      'keeps its leader',
      {
        spans: {
          'd1 Desk': [span(0, 5_000, 'seeks'), span(5_000, 10_000, 'leads', true), then('leads')],
        },
      },
      true,
      true,
    ],
    [
      'loses its leader',
      {
        spans: {
          'd1 Desk': [LEADS, span(10_000, 20_000, 'follows'), span(20_000, 100_000, 'leads')],
        },
      },
      false,
      false,
    ],
    [
      'has a follower that rejoins',
      {
        spans: {
          'd1 Desk': [FOLLOWS, span(10_000, 20_000, 'seeks'), span(20_000, 100_000, 'follows')],
        },
      },
      false,
      false,
    ],
    [
      'has a follower that takes over',
      { spans: { 'd1 Desk': [FOLLOWS, then('leads')] } },
      true,
      true,
    ],
    [
      'has a daemon that still seeks',
      { spans: { 'd1 Desk': [span(0, 10_000, 'seeks'), then('seeks')] } },
      true,
      true,
    ],
    [
      'has another role that rejoins',
      { spans: { 'd1 Other': [FOLLOWS, then('seeks')] } },
      true,
      true,
    ],
    [
      'loses the leader of another role',
      { spans: { 'd1 Other': [LEADS, then('follows')] } },
      false,
      true,
    ],
    [
      'has a daemon that is killed while it is paused',
      {
        spans: {
          'd1 Desk': [
            FOLLOWS,
            span(10_000, 20_000, 'follows', true),
            span(30_000, 100_000, 'follows'),
          ],
        },
      },
      false,
      false,
    ],
    ['has a daemon that exits', { spans: { 'd1 Desk': [FOLLOWS] } }, false, false],
    ['has an abort of a daemon that comes back', { harms: [harm('abort', 'Desk')] }, true, true],
    ['has failed calls to a master', failedCalls('failed'), true, true],
  ])('of a pause, and of packet loss, if the cluster %s', async (_, run, ofPause, ofLoss) => {
    const [margin] = await measureMargins(desks(() => run).baseline);
    expect([margin!.pause.isLowerBound, margin!.packetLoss!.isLowerBound]).toEqual([
      ofPause,
      ofLoss,
    ]);
  });

  test.each(['failed', 'unknown'])(
    'of a worker is only that of a pause, and ends with calls that are %s',
    async (name) => {
      const { baseline } = desks(() => failedCalls(name), {
        masters: {},
        workers: ['Desk', 'Absent'],
      });
      expect(await measureMargins(baseline)).toEqual([
        { role: 'Desk', pause: { value: 0, unit: 'ms', isLowerBound: false } },
      ]);
    },
  );

  test('is tried on the leader at two moments, and then on a follower, which may tolerate less', async () => {
    const { baseline, scenarios } = desks((scenario) => {
      const { factor = 0, host } = faultOf(scenario);
      return Number(factor) > (host === 'd2' ? 2_000 : 500) ? { failure: failure({}) } : {};
    });
    const led = {
      ...baseline,
      leaders: async () => new Map([['Desk', ['d2']]]),
    } as unknown as Baseline;
    expect(await measureMargins(led)).toMatchObject([
      {
        pause: { value: 300_000, unit: 'ms' },
        fsync: { value: 500, unit: 'ms' },
        packetLoss: { value: 90, unit: 'percent' },
      },
    ]);
    const last = (kind: string, seed: number) =>
      scenarios
        .filter((one) => one.seed === seed)
        .map(faultOf)
        .findLast(({ fault }) => fault === kind);
    expect(last('pause', 1)).toMatchObject({ process: 'any Desk', host: 'd2', for: '5m' });
    expect(last('disk', 1001)).toMatchObject({ host: 'd2', is: 'slow', factor: 2_000, for: '2m' });
    expect(last('loss', 2001)).toMatchObject({ between: ['d1', 'rest'], rate: '90%' });
    expect(new Set(scenarios.map(({ seed }) => seed)).size).toBe(3);
  });

  test('is sought from the shortest time-out, and is missing if the fault never came', async () => {
    const { baseline, scenarios } = desks(() => ({ steps: [] }));
    expect(await measurePauseTolerance('Desk', baseline, [60_000, 2_000])).toBeUndefined();
    expect(faultOf(scenarios[0]!).for).toBe('2s');
    expect(await measureMargins(baseline)).toEqual([]);
  });
});

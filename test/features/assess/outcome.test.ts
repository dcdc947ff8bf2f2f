/** From the result of a run to cells, from several outcomes to the worst, and from rows to claims. */

import { describe, expect, test } from 'vitest';
import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Assessment, Cell, Row, RowOutcome } from '../../../features/assess/assessment.ts';
import { claimsOf } from '../../../features/assess/comparison/claims.ts';
import { withAcceptance } from '../../../features/assess/comparison/policy.ts';
import { collectFailureEvidence } from '../../../features/assess/rows/evidence.ts';
import type { SingleFailure } from '../../../features/assess/rows/failures.ts';
import { listRisks } from '../../../features/assess/rows/known-bugs.ts';
import {
  compareCells,
  compareOutcomes,
  daemonsDownAt,
  faultTimeMs,
  mergeWorstOutcomes,
  outcomeFromResult,
  truthOfOutcome,
} from '../../../features/assess/rows/outcome.ts';
import type { TrialConfig } from '../../../features/assess/rows/scenarios.ts';
import type { RunOutput } from '../../../features/run/pool/run-pool.ts';
import type { Harm } from '../../../features/trials/harm.ts';
import { playSteps } from '../../support/play-text.ts';
import { calls, failure, harm, lost, result, step } from '../trials/scripted.ts';

const SETTING = {
  limitMs: 10_000,
  serviceLimitsMs: { Stores: 20_000 },
  sessionsMs: [4_000],
  ignoredKeys: ['ignored'],
  services: [
    {
      name: 'Desks',
      handle: 'calls',
      harms: ['lost', 'wrong'],
      workload: { workload: 'desk/calls' },
    },
    { name: 'Stores', handle: 'puts', harms: ['lost'] },
  ],
  registry: {
    plugins: [{}, { service: {} }, { service: { knownBugs: { declared: {} } } }],
    roles: new Map([
      ['Store', {}],
      ['Desk', {}],
    ]),
  },
  cluster: {
    hosts: [
      { name: 'a', roles: ['Desk', 'Store'] },
      { name: 'b', roles: ['Desk'] },
    ],
  },
} as unknown as TrialConfig;

const cell = (outageMs: number | undefined, more: Partial<Cell> = {}) =>
  ({ service: 'Desks', holds: true, outageMs, needsOperator: false, lost: {}, ...more }) as Cell;
const outcome = (cells: Cell[], more: Partial<RowOutcome> = {}): RowOutcome => ({
  holds: cells.every(({ holds }) => holds),
  cells,
  problems: [],
  notes: [],
  codedNotes: [],
  scenarios: [],
  ...more,
});
const FAILS = { holds: false };
const UNKNOWN = { holds: false, unknown: 'A guess.' };
const LOSES = { holds: false, lost: { lost: 1 } };
const HANGS = { holds: false, needsOperator: true };

describe('the outcome of a run', () => {
  const FINE = { lost: 0, 'longest-outage': 10e6 };
  const SLOW = { lost: 0, 'longest-outage': 11e6 };
  function outcomeOf(
    measures: Parameters<typeof calls>[0],
    more: Partial<ScenarioResult> = {},
    harms: Harm[] = [],
  ) {
    const workloads = [
      calls(measures),
      { ...calls({ lost: 0, 'longest-outage': 20e6 }), name: 'puts' },
      ...(more.workloads ?? []),
    ];
    const steps = [
      step('wait', 0, { name: 'first' }),
      step('expect', 0, { path: '2', name: 'recover' }),
    ];
    return outcomeFromResult({ result: result({ steps, ...more, workloads }), harms }, SETTING);
  }
  const failed = (more: Partial<Failure>) => ({ failure: failure(more) });

  test('has no note about a start or stop command that the release lacks', async () => {
    const { caveats = [] } = await playSteps(
      '{ hosts: { m1: { roles: [NameNode, DataNode] } }, software: { hadoop: 2.7.7 } }',
      '{ host: m1, run: hdfs --daemon stop datanode }',
    );
    expect(caveats).toHaveLength(1);
    const output = { result: result({ caveats }), harms: [] };
    expect(outcomeFromResult(output, { ...SETTING, services: [] }).notes).toEqual([]);
  });

  test('holds up to the limit of each service, and an abort does not matter', () => {
    const stores = cell(20_000, { service: 'Stores', limitMs: 20_000, scenario: '' });
    expect(outcomeOf(FINE, {}, [harm('abort', 'Desk')])).toEqual(
      outcome([cell(10_000, { scenario: '' }), stores], { scenarios: [''] }),
    );
  });

  test.each<[Parameters<typeof calls>[0], Partial<Cell>]>([
    [SLOW, { holds: false, needsOperator: false }],
    [{}, { holds: false, outageMs: undefined, needsOperator: false, lost: undefined }],
    [{ 'longest-outage': { value: 11e6, isOpen: true } }, HANGS],
    [{ 'longest-outage': { value: 1e6, isOpen: true } }, { holds: true, needsOperator: false }],
    [
      { ...FINE, wrong: 2 },
      { holds: false, lost: { wrong: 2 } },
    ],
  ])('with the measures %j has the cell %j', (measures, expected) => {
    expect(outcomeOf(measures).cells[0]).toMatchObject(expected);
  });

  test('is unknown only where a history that proves nothing left the data unchecked', () => {
    const undecided = failed({ kind: 'history/no-read' });
    const unknowns = [{ 'longest-outage': 1 }, { 'longest-outage': 11e6 }, FINE].map(
      (measures) => outcomeOf(measures, undecided).cells[0]!.unknown,
    );
    expect(unknowns).toEqual(['it fails.', undefined, undefined]);
    expect(outcomeOf(FINE, undecided)).toMatchObject({ holds: false, problems: [] });
  });

  test.each<[string, Parameters<typeof calls>[0], Partial<Failure>, Harm[], string[]]>([
    ['a failed check that a cell shows', SLOW, { step: '2' }, [], []],
    ['a failed check that no cell shows', FINE, { step: '2' }, [], ['recover: it fails']],
    ['a failed check without a measure', {}, { step: 'end' }, [], ['it fails']],
    ['a failure outside any step', SLOW, {}, [], ['it fails']],
    [
      'a broken invariant, once',
      SLOW,
      { kind: 'invariant', step: 'end' },
      [harm('invariant', 'intact')],
      ['it fails'],
    ],
    [
      'an exception, once',
      FINE,
      { exit: 3 },
      [harm('crash', 'Desk'), lost(1, 'other')],
      ['it fails', '`other` is 1'],
    ],
    [
      'a crash beside a failed check',
      SLOW,
      { step: '2' },
      [harm('crash', 'Desk')],
      ['crash of Desk'],
    ],
    [
      'a loss that no cell shows',
      { ...FINE, lost: 1, wrong: 1 },
      { step: 'end' },
      [lost(1), lost(1, 'puts.lost')],
      ['`puts.lost` is 1'],
    ],
  ])('has as its problems %s', (_, measures, more, harms, problems) => {
    const found = outcomeOf(measures, failed(more), harms);
    expect([found.holds, found.problems, found.harms ?? []]).toEqual([false, problems, harms]);
  });

  test('fails for a loss that its cell shows, even if the run passed', () => {
    expect(outcomeOf({ ...FINE, lost: 1 }, {}, [lost(1)])).toMatchObject({
      holds: false,
      problems: [],
    });
  });

  test('gives each cell the breakdown of its own outage', () => {
    const outages = [{ workload: 'puts' }, { workload: 'calls' }];
    const { cells } = outcomeOf(SLOW, failed({ outages } as unknown as Failure));
    expect(cells.map(({ outage }) => outage)).toEqual(outages.toReversed());
  });

  test('names a session that expires, in place of the check that saw it', () => {
    const session = (expired: number) => ({
      workloads: [{ ...calls({ expired }), name: 'session-4000ms' }],
    });
    const violations = [{ kind: 'measure', measure: 'session-4000ms.expired' }];
    const expiry = { ...session(1), ...failed({ violations } as unknown as Failure) };
    expect(outcomeOf(FINE, expiry)).toMatchObject({
      problems: ['a session of 4 s expires'],
      sessions: [{ expired: true }],
    });
    expect(outcomeOf(FINE, session(0)).holds).toBe(true);
  });

  test("keeps the note about a daemon's script, and none about a check", () => {
    const vacuous = [
      {
        check: 'Desk',
        code: 'check/script-incomplete',
        why: 'its script needs `jq`',
        at: undefined,
      },
      {
        check: 'recover',
        code: 'check/held-before-fault',
        why: 'the check was true before',
        at: undefined,
      },
    ];
    expect(outcomeOf({}, { vacuous }).notes).toEqual(['Desk: its script needs `jq`.']);
  });

  test('has a problem for a certain bug and a note for a doubt, unless they are listed elsewhere', () => {
    const caveat = (name: string, isCertain: boolean) => ({ name, text: name, isCertain });
    const caveats = [
      caveat('bug', true),
      caveat('doubt', false),
      caveat('declared', true),
      caveat('ignored', false),
    ];
    expect(outcomeOf(FINE, { caveats } as unknown as ScenarioResult)).toMatchObject({
      holds: false,
      problems: ['bug'],
      notes: ['doubt.'],
    });
  });
});

test.each<[RowOutcome, unknown]>([
  [outcome([cell(1)]), true],
  [outcome([cell(1), cell(1, UNKNOWN)]), 'unknown'],
  [outcome([cell(1, FAILS), cell(1, UNKNOWN)]), false],
  [outcome([cell(1, UNKNOWN)], { problems: ['it jams'] }), false],
  [outcome([cell(1)], FAILS), false],
])('an outcome is unknown only if nothing else keeps it from holding: %#', (one, truth) => {
  expect(truthOfOutcome(one)).toBe(truth);
});

test('a loss is worse than a hang, which is worse than a problem, which is worse than a longer outage', () => {
  const signs = <T>(ascending: T[], compare: (a: T, b: T) => number) =>
    expect(ascending.map((a) => ascending.map((b) => Math.sign(compare(a, b))))).toEqual(
      ascending.map((_, a) => ascending.map((_, b) => Math.sign(a - b))),
    );
  signs(
    [cell(undefined), cell(8), cell(9), cell(2, HANGS), cell(3, HANGS), cell(1, LOSES)],
    compareCells,
  );
  signs(
    [
      outcome([cell(7), cell(undefined)]),
      outcome([cell(4), cell(5)]),
      outcome([cell(5, FAILS), cell(1)]),
      outcome([cell(3, FAILS), cell(1)], { problems: ['it jams'] }),
      outcome([cell(2, HANGS), cell(1)]),
      outcome([cell(1, LOSES), cell(1)]),
    ],
    compareOutcomes,
  );
});

describe('the worst of several runs', () => {
  const UNCHECKED = { lost: undefined };

  test.each<[Cell[], Cell]>([
    [[cell(1), cell(3), cell(2)], cell(3)],
    [[cell(3), cell(1, UNCHECKED), cell(2, LOSES)], cell(3, LOSES)],
    [[cell(3), cell(1, UNCHECKED)], cell(3, UNCHECKED)],
    [[cell(3), cell(1, UNKNOWN)], cell(3, UNKNOWN)],
    [[cell(3, UNKNOWN), cell(1, FAILS)], cell(3, FAILS)],
  ])(
    'has the longest outage, any loss, and is unknown only if no run fails: %#',
    (cells, worst) => {
      expect(mergeWorstOutcomes(cells.map((one) => outcome([one])))).toEqual(outcome([worst]));
    },
  );

  test('has the texts, harms, sessions and stopped daemons of all, each once', () => {
    const down = ['a', 'b'].map((host) => ({ host, role: 'Desk' }));
    const sessions = [{ requestedMs: 1, grantedMs: 1, disconnectedMs: 1, expired: false }];
    const texts = (...words: string[]) => ({
      problems: words,
      problemFacts: Object.fromEntries(
        words.map((word) => [word, { kind: 'failure', of: `check ${word}` } as const]),
      ),
      notes: words.map((word) => `${word}.`),
      codedNotes: words.map((word) => ({ code: word, facts: {}, text: `${word}.` })),
      scenarios: words.map((word) => `${word}.yaml`),
    });
    const runs = [
      { ...texts('a'), harms: [lost(1)], down: [down[0]!] },
      { ...texts('a', 'b'), harms: [lost(2)], down, sessions },
      {},
    ];
    expect(mergeWorstOutcomes(runs.map((more) => outcome([], more)))).toEqual(outcome([], runs[1]));
  });
});

test('daemons are down if they ran just before the fault of the timeline, and no longer do', () => {
  const others = [{ setup: true }, { depth: 1 }, { passed: false }].map((more) =>
    step('fault', 1, more),
  );
  const run = result({ steps: [...others, step('wait', 2), step('fault', 10)] });
  expect([run, result({ steps: others })].map(faultTimeMs)).toEqual([10, undefined]);
  const band = (role: string, fromMs: number, toMs: number) => ({
    role,
    spans: [{ fromMs, toMs }],
  });
  const hosts = [
    { name: 'a', bands: [band('Desk', 0, 9), band('Store', 0, 19), band('Tool', 0, 9)] },
    { name: 'b', bands: [band('Desk', 10, 12), band('Store', 0, 9)] },
  ];
  const downAt = (ms: number) =>
    daemonsDownAt(ms, { result: run, chart: { hosts } } as unknown as RunOutput, SETTING).map(
      ({ host, role }) => `${role} ${host}`,
    );
  expect([10, 11, 20, 21].map(downAt)).toEqual([[], ['Desk a'], ['Desk a'], ['Store a', 'Desk a']]);
});

describe('the claims', () => {
  const row = (cells: Cell[], more: Partial<Row> = {}) => ({ ...outcome(cells), ...more }) as Row;
  const claims = (parts: object) =>
    claimsOf({ broken: [], rows: [], ...parts } as unknown as Assessment);
  const AT_REST = { broken: [{ harms: [lost(1)] }], withoutFault: row([cell(1)]) };

  test('of rows hold as they do, or if they are accepted, and show their harm and stopped daemons', () => {
    const harmed = row([cell(1, LOSES)], { harms: [lost(1)], down: [{ host: 'a', role: 'Desk' }] });
    expect(
      claims({ rows: [harmed, row([cell(1, UNKNOWN)]), row([cell(1, FAILS)], { accepted: '' })] }),
    ).toMatchObject([
      { holds: false, shows: [lost(1), { kind: 'abort', of: 'Desk', amount: 1 }] },
      { holds: 'unknown', shows: [] },
      { holds: true },
    ]);
  });

  test.each([
    ['data-loss', 'unconfirmed', [{ holds: 'unknown' }]],
    ['data-loss', 'untested', [{ holds: 'unknown' }]],
    ['data-loss', 'confirmed', []],
    ['none', 'untested', []],
  ])('of a folder off its volume, with the harm %s and the status %s', (harm, status, expected) => {
    expect(claims({ findings: [{ kind: 'lost-folder', harm, status }] })).toEqual(expected);
  });

  test('of an accepted row hold only if each service has checked its data', () => {
    const accepted = (other: Cell) =>
      withAcceptance(row([cell(1, FAILS), other], { name: 'a', singlePoints: [] }), [
        { failure: 'a', reason: 'rare', from: '' },
      ]);
    const rows = [cell(1), cell(1, { lost: undefined })].map(accepted);
    expect(claims({ rows })).toMatchObject([{ holds: true }, { holds: false }]);
  });

  test('without a fault are unknown if the import may be to blame, and so is an interrupted assessment', () => {
    expect(claims(AT_REST)).toEqual([
      { holds: false, shows: [lost(1)] },
      { holds: true, shows: [] },
    ]);
    expect(claims({ ...AT_REST, unknownWithoutFault: 'A guess.' })).toEqual([
      { holds: 'unknown', shows: [lost(1)] },
      { holds: 'unknown', shows: [] },
    ]);
    expect(claims({ interrupted: true })).toEqual([{ holds: 'unknown' }]);
  });
});

test('the evidence of a cell has its own outage and losses, and the warnings of the run', () => {
  const evidenceOf = (one: Cell, more: Partial<ScenarioResult> = {}) =>
    collectFailureEvidence(one, SETTING.services[0]!, result(more), { fault: 'kill' }, 10);
  expect(evidenceOf(cell(10))).toMatchObject({
    facts: {
      service: 'Desks',
      workload: 'desk/calls',
      noRecovery: undefined,
      isOverLimit: false,
      harms: [],
      logs: [],
      faults: [{ kind: 'kill' }],
    },
  });
  const outage = {
    fromMs: 0,
    toMs: 9_000,
    spent: [{ ms: 9_000, what: 'a call', key: 'patience', limitMs: 9_000 }],
    said: 'refused',
  };
  expect(
    evidenceOf(cell(11, { ...HANGS, ...LOSES, outage } as unknown as Cell), { warnings: ['slow'] }),
  ).toMatchObject({
    facts: {
      noRecovery: 'during-fault',
      isOverLimit: true,
      harms: ['lost'],
      timeouts: ['patience'],
      logs: ['refused', 'slow'],
    },
  });
});

test('a known bug is a risk of each failure that hits the roles and leaders that it needs', () => {
  const isMetBy = (_: unknown, { roles, leads }: Record<string, string[]>) =>
    roles!.includes('Desk') && leads!.length === 0;
  const services = [
    { plugin: {} },
    { name: 'Desks', plugin: { service: { knownBugs: { jam: { what: 'it jams', isMetBy } } } } },
  ];
  const hit = (role: string | undefined, ...leads: string[]) => ({
    fault: {},
    role,
    leads,
    hosts: SETTING.cluster.hosts.slice(0, 1),
  });
  const failures = Object.entries({
    host: [hit('Store'), hit(undefined)],
    leader: [hit(undefined, 'Store')],
    desk: [hit('Desk', 'Store')],
    store: [hit('Store')],
  }).map(([name, injections]) => ({ name, injections }));
  expect(
    listRisks(
      failures as unknown as SingleFailure[],
      { ...SETTING, services } as unknown as TrialConfig,
    ),
  ).toEqual([{ bug: 'jam', service: 'Desks', what: 'it jams', rows: ['host', 'desk'] }]);
});

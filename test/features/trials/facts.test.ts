/** The facts and the symptom of a failed run, and the failure modes that match them, on runs that never ran. */

import { describe, expect, test } from 'vitest';
import { createMessage, render } from '../../../core/base/errors/message.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import type { FailureFacts } from '../../../core/plugin/declarations/failure-mode.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Violation } from '../../../core/plugin/matchers/world.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { OutageResult } from '../../../core/result/outage.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { CommandResult } from '../../../core/result/step.ts';
import { isHistoryUndecided } from '../../../core/result/verdict.ts';
import {
  extractFailureFacts,
  faultFacts,
  outageFacts,
  outputLines,
  type Phase,
} from '../../../features/trials/facts.ts';
import { listFailureModes } from '../../../features/trials/failure-modes.ts';
import { classifyFailure, isSameSymptom, slugify } from '../../../features/trials/symptom.ts';
import { calls, failure, result, step } from './scripted.ts';

const measure = (name: string, value?: number, mustBeZero = true): Violation => ({
  kind: 'measure',
  measure: name,
  value,
  mustBeZero,
});
const LOST = measure('calls.lost', 2);
const STUCK = { kind: 'stuck-workload', workload: 'calls' } as Violation;
const DOWN = { kind: 'daemon', role: 'Desk', host: 'd1', state: 'gone' } as Violation;
const LEADERLESS = { kind: 'no-leader', role: 'Desk', state: 'open' } as Violation;
const TWO_LEADERS = { kind: 'two-leaders', role: 'Desk' } as Violation;

const STEPS = [
  step('expect', 0, { path: '2', name: 'an earlier round' }),
  step('steps', 0, { path: '1', name: 'its group', passed: false }),
  step('expect', 0, { path: '2', name: 'all serve', passed: false }),
  step('run', 0, { path: '3', passed: false }),
];
const failed = (more: Partial<Failure>, others: Partial<ScenarioResult> = {}) =>
  result({
    steps: STEPS,
    workloads: [{ ...calls({}), name: 'call', workload: 'other' }, calls({})],
    failure: failure({ step: '2', ...more }),
    ...others,
  });

describe('the facts', () => {
  test('of a run that passed are empty', () => {
    expect(extractFailureFacts(result({ steps: STEPS }), [])).toEqual({
      ...{ isOverLimit: false, isUnverified: false, untimedMs: 0, measures: {} },
      ...{ leaderless: [], harms: [], timeouts: [], programs: [], logs: [], faults: [] },
    });
  });

  test('of a latency limit in `always` name no failed workload', () => {
    const slow = failed({ kind: 'always', violations: [measure('calls.p99', 2, false)] });
    expect(extractFailureFacts(slow, []).workload).toBeUndefined();
  });

  test.each<[Violation[], Phase | undefined, Partial<FailureFacts>]>([
    [[LOST], undefined, { workload: 'desk/calls', harms: ['lost'], isUnverified: false }],
    [[measure('plugin.torn', 1)], undefined, { workload: undefined, harms: ['plugin.torn'] }],
    [[LOST, LOST], undefined, { harms: [] }],
    [[measure('calls.lost')], undefined, { harms: [] }],
    [[measure('calls.slow', 2, false)], undefined, { harms: [] }],
    [[LOST], 'after-healing', { workload: 'desk/calls', harms: [], noRecovery: 'after-healing' }],
    [
      [LOST, DOWN],
      'after-healing',
      { workload: undefined, daemon: { role: 'Desk', state: 'gone' } },
    ],
    [[LOST, LEADERLESS], undefined, { workload: 'desk/calls', leaderless: ['Desk'] }],
    [[STUCK], undefined, { workload: 'desk/calls', isUnverified: true, harms: [] }],
  ])('of %j in the phase %s', (violations, phase, facts) => {
    expect(extractFailureFacts(failed({ violations }), [], phase)).toMatchObject(facts);
  });

  test('name the step, the invariant, the keys of time-outs, the programs and the logs', () => {
    const outages = [{ fromMs: 0, toMs: 9, spent: [{ ms: 2, key: 'a.b-c' }], said: 'refused' }];
    const causes = {
      outages,
      timeouts: ['2 * syncLimit', '5'],
      causes: [{ process: 'Desk' }],
      log: { process: 'Clerk' },
    };
    const others = {
      warnings: ['slow'],
      measures: { torn: { value: 3 } },
    } as unknown as ScenarioResult;
    const run = failed(
      { kind: 'invariant', by: 'intact', ...causes } as unknown as Failure,
      others,
    );
    expect(extractFailureFacts(run, [])).toMatchObject({
      ...{ step: 'all serve', invariant: 'intact', timeouts: ['a.b-c', 'syncLimit'], untimedMs: 7 },
      ...{ programs: ['Desk', 'Clerk'], logs: ['refused', 'slow'], measures: { torn: 3 } },
    });
    expect(extractFailureFacts(failed({}), []).invariant).toBeUndefined();
  });

  test('of outages have the longest time that no time-out explains, if one explains a part', () => {
    const outages = [
      { fromMs: 10, toMs: 30, spent: [{ ms: 5 }, { ms: 3, key: 'tick * limit' }] },
      { fromMs: 0, toMs: 99, spent: [] },
    ] as unknown as OutageResult[];
    expect(outageFacts(outages)).toEqual({ timeouts: ['tick', 'limit'], untimedMs: 12, logs: [] });
  });

  test('of a fault have its kind, its role and whether it ends', () => {
    const fault = { fault: 'pause', process: 'open Desk', is: 'long', for: '1s' };
    expect(faultFacts(fault)).toEqual({
      kind: 'pause',
      role: 'Desk',
      variant: 'long',
      isTemporary: true,
    });
    expect(faultFacts({ process: ['a'] }, 'stop')).toEqual({
      kind: 'stop',
      role: 'a',
      isTemporary: false,
    });
  });
});

test('only a history that proves nothing is undecided', () => {
  const kinds = ['history/no-write', 'history/no-read', 'history/undecided', 'linearizability'];
  expect([...kinds.map((kind) => failure({ kind })), undefined].map(isHistoryUndecided)).toEqual([
    true,
    true,
    true,
    false,
    false,
  ]);
});

test('the lines of a command leave out what was typed', () => {
  const output = [
    { stream: 'typed', text: 'ls' },
    { stream: 'stderr', text: 'a\nb\n' },
  ];
  expect([outputLines({ output } as unknown as CommandResult), outputLines(undefined)]).toEqual([
    ['a', 'b'],
    [],
  ]);
});

describe('the symptom', () => {
  const thrown = (facts: object) =>
    ({
      kind: 'machine/program-threw',
      exit: 3,
      message: 'on d1 it threw',
      messages: { message: { facts } },
    }) as unknown as Failure;

  test.each<[Partial<Failure>, string, string, unknown]>([
    [
      { kind: 'invariant', by: 'desk/intact', expected: 'intact' },
      'desk/intact',
      'the rule "intact" is broken',
      '',
    ],
    [{ kind: 'limit/events', exit: 3 }, 'limit-events', 'it fails', ''],
    [
      thrown({ process: 'Desk', error: 'a TypeError' }),
      'machine-program-threw',
      'on d1 it threw',
      'Desk: a TypeError',
    ],
    [thrown({}), 'machine-program-threw', 'on d1 it threw', expect.stringMatching(/it threw$/)],
    ...['always', 'never', 'whenever'].map((kind): [Partial<Failure>, string, string, string] => [
      { kind, expected: 'One leader' },
      'one-leader',
      'it fails',
      '',
    ]),
  ])('of %j is exact', (more, name, title, detail) => {
    expect(classifyFailure(failed(more), 'during-fault')).toMatchObject({
      name,
      title,
      detail,
      isExact: true,
    });
  });

  test.each<[Violation[], Phase, string, string]>([
    [[LOST, DOWN], 'before-faults', 'desk-stays-gone', 'Desk stays gone without a fault'],
    [[LOST, LEADERLESS], 'after-healing', 'no-desk-is-open', 'no Desk is open after healing'],
    [
      [LOST, TWO_LEADERS],
      'during-fault',
      'desk-has-two-leaders',
      'Desk has two leaders during a fault',
    ],
    [[LOST], 'after-healing', 'calls-is-not-served', 'workload `calls` stalls after healing'],
    [[], 'after-healing', 'service-does-not-return', 'the service does not recover after healing'],
  ])(
    'of a service with %j, %s, blames daemons before clients',
    (violations, phase, name, title) => {
      expect(classifyFailure(failed({ violations }), phase)).toMatchObject({
        name,
        title,
        detail: phase,
        isExact: false,
      });
    },
  );

  test.each<[Partial<Failure>, Phase | undefined, string, string]>([
    [
      { step: 'end', violations: [LOST] },
      'after-healing',
      'calls-lost',
      '`calls.lost` is 2 at the end',
    ],
    [{ violations: [STUCK] }, undefined, 'calls-not-verified', '`calls` cannot verify its data'],
    [{}, undefined, 'all-serve', '`all serve` fails'],
    [{ step: '3' }, undefined, 'run', '`run` fails'],
    [{ step: 'end' }, undefined, 'it-fails', '`it fails` fails'],
  ])('of %j is named after its check', (more, phase, name, title) => {
    expect(classifyFailure(failed(more), phase)).toMatchObject({
      name,
      title,
      detail: '',
      isExact: false,
    });
  });

  test.each([
    ['not-bound-yet', 'desk-is-not-bound-yet'],
    ['no-runs', 'no-desk-is-running'],
    ['unreleased', 'unreleased-desk'],
  ])('without a step is named after the code %s, whatever its wording', (code, name) => {
    const failure = render({
      step: 'end',
      message: createMessage(code, { 1: 'Desk' }, 'reworded'),
    });
    expect(classifyFailure(failed(failure))).toMatchObject({ name });
  });

  test('is the same on other hosts and with other numbers, and none if the run did not fail', () => {
    const [first, ...others] = ['desk1 has 3 left', 'other22 has 45 left', 'desk1 is full'].map(
      (actual) => classifyFailure(failed({ actual }))!,
    );
    const elsewhere = classifyFailure(failed({ actual: 'desk1 has 3 left', step: '3' }));
    expect([...others, elsewhere, undefined].map((other) => isSameSymptom(other, first!))).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect(
      [result({}), failed({}, { interrupted: true })].map((run) => classifyFailure(run)),
    ).toEqual([undefined, undefined]);
  });

  test.each([
    ['`Größe` is 12!', 'größe-is-12'],
    ['?', ''],
    [`${'a'.repeat(49)} b`, 'a'.repeat(49)],
  ])('%j gives the name %j', (text, name) => expect(slugify(text)).toBe(name));
});

describe('failure modes', () => {
  const SET = [{ key: 'a' }, { key: 'b' }];
  const KILL = faultFacts({ fault: 'kill' });
  const PAUSE = faultFacts({ fault: 'pause' });
  const facts = (more: Partial<FailureFacts> = {}) =>
    ({ faults: [KILL], logs: [], ...more }) as FailureFacts;
  function modesOf(declared: Record<string, object>, plugin: object = {}) {
    const failureModes = new Map(
      Object.entries(declared).map(([id, definition]) => [id, { definition }]),
    );
    const plugins = [
      { name: 'plain' },
      { name: 'bare', service: {}, storms: {} },
      { name: 'desk', ...plugin },
    ];
    return listFailureModes(
      { failureModes, plugins, configurationFiles: new Map() } as unknown as Registry,
      {} as ClusterPlan,
    );
  }

  test('match only with a fault that they need, and are left out if the cluster has their change', () => {
    const modes = modesOf({
      any: { why: 'it jams', matches: ({ isOverLimit }: FailureFacts) => !isOverLimit },
      paused: {
        matches: () => true,
        needs: ({ kind }: { kind: string }) => kind === 'pause',
        change: () => SET,
      },
      fixed: { matches: () => true, change: () => [] },
    });
    expect(modes).toMatchObject([
      { id: 'any', why: 'it jams', set: undefined },
      { id: 'paused', set: SET },
    ]);
    const matching = (more: Partial<FailureFacts>) =>
      modes.filter(({ matches }) => matches({ facts: facts(more) })).map(({ id }) => id);
    expect(
      [{}, { faults: [KILL, PAUSE], isOverLimit: true }, { faults: [] }].map(matching),
    ).toEqual([['any'], ['paused'], []]);
  });
});

/** The edges of the rules that decide a trial: limits, ties, and what a report is given. */

import { expect, test } from 'vitest';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { RehearsalProblem } from '../../../features/rehearse/rehearsal.ts';
import { arePreexisting, type MeasuredRun } from '../../../features/rehearse/runs/regressions.ts';
import { fatalAbort, findHarms, largestHarms } from '../../../features/trials/harm.ts';
import { decideVerdict, type RecordedRun } from '../../../features/trials/verdict.ts';
import { calls, failure, harm, lost, result, step } from './scripted.ts';

const registry = {
  workloads: new Map(),
  measures: new Map([
    ['desk.stale', { definition: { isHarm: true } }],
    ['desk.calls', { definition: {} }],
  ]),
} as unknown as Registry;
const aborts = [{ host: 'd1', role: 'Desk', atMs: 5_000 }];
const setup = (endMs: number, passed = true) => step('run', 0, { setup: true, endMs, passed });
const CRASH = 'crash Desk: Desk on d1 aborts without a fault';
const ABORT = 'abort Desk: Desk on d1 aborts';

test.each<[Partial<ScenarioResult>, string[]]>([
  [{ workloads: [calls({ lost: 2 })] }, ['loss calls.lost: `calls.lost` is 2']],
  [{ measures: { 'desk.calls': calls({ a: 1 }).measures.a! } }, []],
  [{ aborts, steps: [step('wait', 0), step('expect', 0)] }, [CRASH]],
  [{ aborts, steps: [step('wait', 0), step('fault', 5_000)] }, [ABORT]],
  [{ aborts, steps: [setup(4_999)] }, [CRASH]],
  [{ aborts, steps: [setup(1), setup(5_000), step('expect', 6_000, { passed: false })] }, []],
  [{ aborts, steps: [setup(1), setup(5_000, false)] }, [ABORT]],
  [
    { failure: failure({ kind: 'invariant', by: 'x', expected: 'one leads', actual: 'two do' }) },
    ['invariant x: the rule "one leads" is broken: two do'],
  ],
  [
    { failure: failure({ kind: 'machine/program-threw' }) },
    ['crash machine/program-threw: it fails'],
  ],
])('the harm in a result, case %#', (parts, expected) => {
  const found = findHarms(result(parts), registry);
  expect(found.map(({ kind, of, text }) => `${kind} ${of}: ${text}`)).toEqual(expected);
});

test('an abort is fatal only if a `never` fails within a second of it', () => {
  const isFatal = (kind: 'never' | 'always', atMs: number) =>
    fatalAbort(result({ aborts, failure: failure({ kind, atMs }) })) !== undefined;
  expect([3_999, 4_000, 6_000, 6_001].map((atMs) => isFatal('never', atMs))).toEqual([
    false,
    true,
    true,
    false,
  ]);
  expect(isFatal('always', 5_000)).toBe(false);
  expect(fatalAbort(result({ failure: failure({ kind: 'never' }) }))).toBeUndefined();
});

test('of equal harms the largest stays', () => {
  expect(largestHarms([lost(1), lost(3), lost(2, 'a.b'), lost(2)])).toEqual([
    lost(3),
    lost(2, 'a.b'),
  ]);
});

test('a harm is listed with the run in which it was largest, and those that fail come first', () => {
  const run = (name: string, seed: number, amount: number, more = {}): RecordedRun => ({
    ...{ name, seed, subject: 'judged', harms: [lost(amount)] },
    ...more,
  });
  const record = [
    run('old', 1, 0, { subject: 'old', harms: [lost(9, 'a.b')] }),
    run('small', 1, 1),
    run('a', 3, 2),
    run('c', 2, 2),
    run('b', 2, 2, { source: 'text' }),
  ];
  expect(decideVerdict(record, [{ holds: true }]).otherHarms).toStrictEqual([
    { ...lost(2), run: 'b', seed: 2, subject: 'judged', source: 'text', runs: 4, fails: true },
    { ...lost(9, 'a.b'), run: 'old', seed: 1, subject: 'old', runs: 1, fails: false },
  ]);
});

function failover(
  problems: readonly Partial<RehearsalProblem>[],
  outagesMs: readonly number[] = [],
) {
  const outages = outagesMs.map((ms, at) => ({ service: `s${at}`, ms, isOpen: false }));
  return { problems, outages, stoppedAt: undefined, isUnfinished: false } as MeasuredRun;
}
const slow = (...outagesMs: number[]) => failover([{ kind: 'outage' }], outagesMs);
const bug = (of: string) => ({ kind: 'known-bug', of, reason: 'it has a bug' }) as const;

test.each<[string, MeasuredRun, MeasuredRun, boolean]>([
  ['is within the noise', slow(80_000), slow(105_000), true],
  ['is beyond the noise', slow(80_000), slow(105_001), false],
  ['was exactly at the limit', slow(60_000), slow(60_001), false],
  ['is at the limit for a second service', slow(70_000, 1), slow(70_000, 60_000), true],
  ['is above the limit for a second service', slow(70_000, 1), slow(70_000, 60_001), false],
  ['is the same known bug', failover([bug('a'), bug('b')]), failover([bug('b')]), true],
  ['is another known bug', failover([bug('a')]), failover([bug('b')]), false],
  ['is of another kind', failover([bug('a')]), failover([{ kind: 'command' }]), false],
  [
    'has one more harm',
    failover([{ harms: [lost(1)] }]),
    failover([{ harms: [lost(1), harm('crash', 'A')] }]),
    false,
  ],
])('a problem that %s is excused: %#', (_, old, now, isExcused) => {
  expect(arePreexisting(now, old, 60_000)).toEqual([isExcused]);
});

/** What a history must contain to prove something, and what an answer of `undefined` means. */

import { expect, test } from 'vitest';
import { findCounterexample } from '../../../../core/plugin/history/counterexample.ts';
import { findMissingEvidence } from '../../../../core/plugin/history/evidence.ts';
import { withEmptyAnswers } from '../../../../core/plugin/history/well-formed.ts';
import {
  checkLinearizable,
  type HistoryOperation,
  type Model,
  queue,
  register,
} from '../../../../core/plugin/history.ts';

/** Operations one after another, each given as its input and its output. */
const inTurn = (...calls: readonly (readonly [unknown, unknown?])[]): HistoryOperation[] =>
  calls.map(([input, output], at) => ({
    client: 0,
    input,
    output,
    startMs: 2 * at,
    endMs: 2 * at + 1,
  }));

test.each<[unknown, unknown, unknown]>([
  ['get', 'get', 'set'],
  [null, null, 0],
  [
    ['get', 1],
    ['get', 2],
    ['set', 1],
  ],
  [
    { op: 'get', a: 1 },
    { op: 'get', b: 1 },
    { op: 'set', a: 1 },
  ],
  [
    { type: 'get', a: 1 },
    { type: 'get', b: 1 },
    { type: 'set', a: 1 },
  ],
  [
    { kind: 'get', a: 1 },
    { kind: 'get', b: 1 },
    { kind: 'set', a: 1 },
  ],
  [{ a: 1, b: 1 }, { b: 2, a: 2 }, { a: 1 }],
])(
  'once %j has returned a value, %j counts as an empty read, and %j does not',
  (read, alike, other) => {
    const model: Model = { init: () => 0, step: (state) => state };
    const history = withEmptyAnswers(model, inTurn([read, 1], [alike], [other]));
    expect(history.map(({ output }) => output)).toEqual([1, null, undefined]);
  },
);

test('a model that throws on a wrong output counts as having checked the right one', () => {
  const model: Model = {
    init: () => 0,
    step: (state, _, output) => (state as number) + (output as string[]).map(String).length,
  };
  expect(findMissingEvidence(model, inTurn(['add', ['a']]))).toBeUndefined();
});

test('a history of writes without outputs is vacuous, but is not a model error', () => {
  const model: Model = { init: () => 0, step: (_, input) => input };
  expect(checkLinearizable(model, inTurn([1], [2]))).toMatchObject({ vacuous: 'no-read' });
  expect(() => checkLinearizable(model, inTurn([1], [2, 'ok']))).toThrow('allows any output');
});

test('operations with touching intervals are concurrent if their clients are unknown', () => {
  const history = [
    { input: { op: 'write', value: 1 }, startMs: 0, endMs: 1 },
    { input: { op: 'read' }, output: null, startMs: 1, endMs: 2 },
  ] as HistoryOperation[];
  expect(checkLinearizable(register as Model, history).linearizable).toBe(true);
});

test('a queue may hold `null`, and rejects an unknown operation in a history', () => {
  const history = inTurn([{ op: 'enqueue', value: null }], [{ op: 'dequeue' }, null]);
  const again = inTurn([{ op: 'enqueue' }], [{ op: 'dequeue' }, null], [{ op: 'dequeue' }, null]);
  for (const one of [history, again])
    expect(checkLinearizable(queue as Model, one).linearizable).toBe(true);
  expect(() => checkLinearizable(queue as Model, inTurn([{ op: 'peek' }, 1]))).toThrow('`peek`');
});

test('the search tries the earliest-ending operation first, so an orderly history needs no backtracking', () => {
  const writes = [1, 2, 3, 4].map((value) => ({
    input: { op: 'write', value },
    client: value,
    startMs: 0,
    endMs: value,
  }));
  const read = { client: 0, input: { op: 'read' }, output: 4, startMs: 5, endMs: 6 };
  // Each level tries the operations that are left: 4 + 3 + 2 + 1 writes, and the read.
  expect(checkLinearizable(register as Model, [...writes, read]).steps).toBe(11);
});

test.each([
  ['that ended first after a write', [9, 5, 3, 3], [0, 2]],
  ['that was answered, after a write that timed out', [undefined, undefined, 7], [0, 2]],
  ['no other, if the write ended first', [2, 5, undefined], [0]],
])('a counterexample also shows the read %s', (_, ends, shown) => {
  const order = ends.map((endMs, at) => ({
    operation: {
      client: at,
      input: at === 0 ? { op: 'write', value: 1 } : { op: 'read' },
      startMs: at,
      endMs,
    },
    state: 1,
  }));
  const stale = { client: 9, input: { op: 'read' }, output: null, startMs: 10, endMs: 11 };
  const { before } = findCounterexample(register as Model, order, stale);
  expect(before.map(({ operation }) => operation.startMs)).toEqual(shown);
});

/** The edges of the history checker: values that look alike, single steps of the models, and ties in time. */

import { expect, test } from 'vitest';
import { MODELS } from '../../../../core/plugin/history/models.ts';
import { isEqual, valueKey } from '../../../../core/plugin/history/value-key.ts';
import {
  checkLinearizable,
  type HistoryOperation,
  type Model,
} from '../../../../core/plugin/history.ts';

const models: Readonly<Record<keyof typeof MODELS, Model>> = MODELS;

class Point {
  x = 1;
}

test('different values get different comparison keys', () => {
  const values = [
    ...[1, '1', 1n, 2n, null, 'null', undefined, [], [1], [[1]], [1, 2], [2, 1], ['1,2'], {}],
    ...[{ a: 1 }, { b: 1 }, { a: '1' }, new Set([1]), new Set([[1, 2]]), new Map([[1, 2]])],
    ...[new Date(1), new Date(2), Uint8Array.of(1), Uint8Array.of(2), Int8Array.of(1)],
  ];
  expect(new Set(values.map(valueKey)).size).toBe(values.length);
});

test.each([
  [
    { a: 1, b: [2] },
    { b: [2], a: 1 },
  ],
  [
    new Map([
      ['a', 1],
      ['b', 2],
    ]),
    new Map([
      ['b', 2],
      ['a', 1],
    ]),
  ],
  [Object.create(null), {}],
  [new Point(), { x: 1 }],
])('%j is equal by value to %j', (one, other) => {
  expect(isEqual(one, other)).toBe(true);
});

test('an object without readable content is rejected', () => {
  expect(() => valueKey(new (class Hidden {})())).toThrow('a Hidden cannot be compared');
  expect(() => valueKey(Object.assign(/a/, { b: 1 }))).toThrow('a RegExp cannot be compared');
});

test.each<[keyof typeof MODELS, unknown, object, unknown, unknown]>([
  ['register', null, { op: 'cas', value: 1 }, true, 1],
  ['register', 1, { op: 'cas', expected: 1, value: 2 }, false, undefined],
  ['register', 1, { op: 'cas', expected: 3, value: 2 }, undefined, 1],
  ['register', 1, { op: 'write' }, undefined, null],
  ['key-value', 1, { op: 'put' }, undefined, null],
  ['key-value', 1, { op: 'delete', value: 2 }, undefined, null],
  ['key-value', 1, { op: 'cas', expected: 1, value: 2 }, true, 2],
  ['counter', 1, { op: 'add' }, 2, 2],
  ['counter', 1, { op: 'add', value: '2' }, 2, undefined],
  ['counter', 0, { op: 'read' }, null, 0],
  ['queue', [1, 2], { op: 'dequeue' }, 2, undefined],
  ['queue', [], { op: 'dequeue' }, null, []],
])(
  'a %s in state %j applies %j with output %j and moves to %j',
  (name, state, input, output, after) => {
    expect(models[name].step(state, input, output)).toEqual(after);
  },
);

test.each(Object.entries(models))('a %s rejects an unknown operation', (_, model) => {
  expect(() => model.step(model.init(), { op: 'jump' }, 1)).toThrow('has no operation `jump`');
  expect(model.isRead?.({ op: 'jump' })).toBeUndefined();
});

test.each([
  ['register', 'read', ['write', 'cas']],
  ['key-value', 'get', ['put', 'cas', 'delete']],
  ['counter', 'read', ['add']],
  ['queue', 'dequeue', ['enqueue']],
] as const)('a %s treats %s as a read and %j as writes', (name, read, writes) => {
  const answers = [read, ...writes].map((op) => models[name].isRead?.({ op }));
  expect(answers).toEqual([true, ...writes.map(() => false)]);
});

test('a counter rejects non-numbers, and a model requires an initial state', () => {
  expect(() => models.counter.step(0, { op: 'add', value: 'a' }, 1)).toThrow('cannot add "a"');
  const model = { ...models.register, init: () => undefined };
  expect(() => checkLinearizable(model, parse('a write 1 0 1'))).toThrow('returns no state');
});

/** `CLIENT OP VALUE START [END]`, separated by commas. The value of a read is its output. */
function parse(text: string): HistoryOperation[] {
  return text.split(', ').map((line) => {
    const [client = '', op = '', written = '', start, end] = line.split(' ');
    const value = JSON.parse(written);
    const times = { client, startMs: Number(start), ...(end && { endMs: Number(end) }) };
    if (!['read', 'dequeue'].includes(op)) return { ...times, input: { op, value } };
    return { ...times, input: { op }, ...(end && { output: value }) };
  });
}

test.each([
  ['a enqueue 1 0 5, b enqueue 2 5 6, c dequeue 2 7 8', true],
  ['a enqueue 1 0 5, a enqueue 2 5 6, c dequeue 2 7 8', false],
  ['a enqueue 1 0 4, b enqueue 2 5 6, c dequeue 2 7 8', false],
  ['a enqueue 1 0 6, a enqueue 2 5 6, c dequeue 2 7 8', true],
  ['a enqueue 1 0, b dequeue 1 1 2, c dequeue 1 3 4', false],
  ['a enqueue 1 3, b dequeue 1 1 2', false],
  ['a enqueue 1 2, b dequeue 1 1 2', true],
  ['a enqueue 1 0 1, b enqueue 2 2, c dequeue 2 3 4', false],
  ['a enqueue 1 0 1, b enqueue 2 2 3, c dequeue 0 4, d dequeue 2 5 6', true],
  ['a enqueue 1 0 1, b enqueue 1 2 3, c dequeue 1 4 5, c dequeue 1 6 7', true],
  ['a enqueue null 0 1, b enqueue 1 2 3, c dequeue null 4 5', true],
])('the queue history %s is linearizable: %s', (history, expected) => {
  expect(checkLinearizable(models.queue, parse(history)).linearizable).toBe(expected);
});

test.each([
  ['b read 1 0 5, a write 1 5', true],
  ['a read 1 0 5, a write 1 5', false],
  ['a read null 5 9, a write 1 5 5', false],
])('the register history %s is linearizable: %s', (history, expected) => {
  expect(checkLinearizable(models.register, parse(history)).linearizable).toBe(expected);
});

test("a model with a custom step does not use the built-in model's shortcuts", () => {
  const stack: Model = {
    ...models.queue,
    step: (state, input, output) =>
      (input as { op: string }).op === 'enqueue'
        ? [(input as { value: unknown }).value, ...(state as unknown[])]
        : models.queue.step(state, input, output),
  };
  const history = parse('a enqueue 1 0 1, a enqueue 2 2 3, a dequeue 2 4 5');
  expect(checkLinearizable(stack, history).linearizable).toBe(true);
});

test('a model with a custom step is not assumed to ignore unread values', () => {
  const doubling: Model = {
    ...models.register,
    step(state, input, output) {
      const { op, value = 0 } = input as { op: string; value?: number };
      return models.register.step(state, { op, value: 2 * value }, output);
    },
  };
  const history = parse('a write 1 0, b write 3 0, c read 6 1 2');
  expect(checkLinearizable(doubling, history).linearizable).toBe(true);
});

test('if several keys fail, the earliest failure is shown, and the step counts are summed', () => {
  const get = (key: string, endMs: number) => ({
    client: key,
    input: { op: 'get', key },
    startMs: 0,
    endMs,
    output: 1,
  });
  const history = [get('a', 3), get('b', 2), get('c', 2), get('d', 4)];
  expect(checkLinearizable(models['key-value'], history)).toEqual({
    linearizable: false,
    steps: 4,
    counterexample: { operation: history[1], before: [] },
  });
});

test('a value that was never written is shown with the last two writes', () => {
  const history = parse('a write 1 0 1, a write 2 2 3, a write 3 4 5, a read 3 6 7, a read 9 8 9');
  const { before } = checkLinearizable(models.register, history).counterexample!;
  expect(before.map(({ state }) => state)).toEqual([2, 3]);
});

test('the budget limits steps, and a large state uses more of it', () => {
  const stepsWith = (value: string, budget: number) =>
    checkLinearizable(models.register, parse(`a write "${value}" 0 1, a read "${value}" 2 3`), {
      budget,
    });
  expect([1, 2].map((budget) => stepsWith('a', budget).linearizable)).toEqual([undefined, true]);
  expect(stepsWith('a'.repeat(640), 99).steps).toBe(32);
});

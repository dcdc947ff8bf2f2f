/** `checkLinearizable`, on generated histories and on small ones whose verdict is plain to see. */

import { describe, expect, test } from 'vitest';
import { MODELS, type ModelName } from '../../../../core/plugin/history/models.ts';
import {
  checkLinearizable,
  type HistoryOperation,
  type Model,
} from '../../../../core/plugin/history.ts';
import { bruteForce, damage, generate } from './generate.ts';

const models: Readonly<Record<ModelName, Model>> = MODELS;
const { register, queue } = models;
const NAMES = Object.keys(models) as ModelName[];

/** Each has a client of its own. Without `endMs`, it has timed out. */
function operation(
  input: object,
  startMs: number,
  endMs?: number,
  output?: unknown,
): HistoryOperation {
  return { client: `${JSON.stringify(input)} ${startMs}`, input, startMs, endMs, output };
}

const write = (value: number, startMs: number, endMs?: number) =>
  operation({ op: 'write', value }, startMs, endMs);
const read = (value: unknown, startMs: number, endMs: number) =>
  operation({ op: 'read' }, startMs, endMs, value);
const verdictOf = (...history: HistoryOperation[]) =>
  checkLinearizable(register, history).linearizable;

test.each(NAMES)('the %s checker agrees with brute force on small histories', (name) => {
  const verdicts = { true: 0, false: 0 };
  for (let seed = 1; seed <= 400; seed++) {
    const shape = {
      operations: 7,
      clients: 3,
      timeOutPercent: 25,
      values: seed % 3 ? undefined : 3,
    };
    const history = damage(generate(name, shape, seed), seed);
    const expected = bruteForce(models[name], history);
    expect(checkLinearizable(models[name], history).linearizable, `seed ${seed}`).toBe(expected);
    verdicts[`${expected}`]++;
  }
  expect(Math.min(verdicts.true, verdicts.false)).toBeGreaterThan(50);
});

test.each(NAMES)(
  'the %s checker decides both valid and invalid long histories with many timeouts',
  (name) => {
    const history = generate(name, { operations: 200, clients: 4, timeOutPercent: 12 }, 1);
    expect(checkLinearizable(models[name], history).linearizable).toBe(true);
    const index = history.findLastIndex(({ output }) => typeof output === 'number');
    const wrong = { ...history[index]!, output: -1 };
    const { counterexample } = checkLinearizable(models[name], history.with(index, wrong));
    expect(counterexample?.operation).toBe(wrong);
  },
);

describe('timed-out operations', () => {
  test('a timed-out write is cheap to check if its value is never read', () => {
    const unseen = Array.from({ length: 100 }, (_, index) => write(1_000 + index, 0));
    const writes = Array.from({ length: 100 }, (_, value) =>
      write(value, 2 * value, 2 * value + 1),
    );
    const history = [...unseen, ...writes, read(3, 200, 201)];
    expect(checkLinearizable(register, history, { budget: 1_000 }).linearizable).toBe(false);
  });

  test('a timed-out operation may take effect much later, or never', () => {
    expect(verdictOf(write(1, 0), write(2, 1, 2), read(2, 3, 4), read(1, 900, 901))).toBe(true);
    expect(verdictOf(write(1, 0), read(null, 900, 901))).toBe(true);
  });

  test('a timed-out operation cannot take effect twice or before it starts', () => {
    expect(verdictOf(write(1, 0), read(1, 1, 2), write(2, 3, 4), read(1, 5, 6))).toBe(false);
    expect(verdictOf(read(1, 0, 1), write(1, 2))).toBe(false);
  });
});

test('operations with touching intervals are concurrent, unless they come from one client', () => {
  const history = [write(1, 0, 5), read(null, 5, 6)];
  expect(verdictOf(...history)).toBe(true);
  expect(verdictOf(...history.map((entry) => ({ ...entry, client: 1 })))).toBe(false);
});

test('the checker gives no verdict once its budget is spent, always after the same number of steps', () => {
  const writes = Array.from({ length: 12 }, (_, value) => write(value, 0, 10));
  const history = [...writes, read(-1, 11, 12)];
  const result = checkLinearizable(register, history, { budget: 1_000 });
  expect(result).toEqual({ linearizable: undefined, steps: expect.any(Number) });
  expect(checkLinearizable(register, history, { budget: 1_000 })).toEqual(result);
});

test('an undecided key does not hide a violation on another key', () => {
  const puts = Array.from({ length: 12 }, (_, value) =>
    operation({ op: 'put', key: 'a', value }, 0, 10),
  );
  const gets = ['a', 'b'].map((key) => operation({ op: 'get', key }, 11, 12, -1));
  const result = checkLinearizable(models['key-value'], [...puts, ...gets], { budget: 1_000 });
  expect(result.counterexample?.operation).toBe(gets[1]);
});

describe('counterexamples', () => {
  test('the counterexample for a stale read includes the write it saw and the one that replaced it', () => {
    const history = Array.from({ length: 50 }, (_, value) =>
      write(value, 2 * value, 2 * value + 1),
    );
    const stale = read(20, 200, 201);
    expect(checkLinearizable(register, [...history, stale]).counterexample).toEqual({
      operation: stale,
      before: [20, 21].map((value) => ({ operation: history[value], state: value })),
    });
  });

  test('a counterexample includes the read that proves an unacknowledged write took effect', () => {
    const history = [write(1, 0, 1), write(2, 2), read(2, 3, 4), read(1, 5, 6)];
    const { before } = checkLinearizable(register, history).counterexample!;
    expect(before.map(({ operation }) => operation)).toEqual(history.slice(0, 3));
  });

  test('the counterexample for a value that is dequeued twice includes both dequeues', () => {
    const dequeue = (startMs: number) => operation({ op: 'dequeue' }, startMs, startMs + 1, 7);
    const history = [operation({ op: 'enqueue', value: 7 }, 0, 1), dequeue(2), dequeue(4)];
    const { before, operation: last } = checkLinearizable(queue, history).counterexample!;
    expect([...before.map(({ operation }) => operation), last]).toEqual(history);
  });
});

describe('custom models', () => {
  const adds = Array.from({ length: 9 }, (_, value) => operation({ value }, 0, 1));

  test("a custom model's states are compared by value, so a set's insertion order is ignored", () => {
    const set: Model<Set<number>, { value?: number }, number> = {
      init: () => new Set(),
      step(state, { value }, size) {
        if (value !== undefined) return new Set([...state, value]);
        return size === state.size ? state : undefined;
      },
    };
    const history = [...adds, operation({}, 2, 3, 8)];
    expect(checkLinearizable(set as Model, history, { budget: 5_000 }).linearizable).toBe(false);
  });

  test('a model derived from a built-in one uses its own initial state', () => {
    const history = [operation({ op: 'dequeue' }, 0, 1, 7)];
    expect(checkLinearizable({ ...queue, init: () => [7] }, history).linearizable).toBe(true);
  });

  test.each([
    [
      'changes its state in place',
      (state: unknown) => Object.assign(state as number[], [1]),
      'has changed its state',
    ],
    ['returns a promise', async () => undefined, 'cannot be compared by value'],
  ])(
    'a custom model that %s is rejected, because its verdicts would be wrong',
    (_, step, message) => {
      expect(() => checkLinearizable({ init: () => [], step }, adds)).toThrow(message);
    },
  );
});

test.each([
  [{ ...write(1, 5, 4) }, 'has `startMs` 5 and `endMs` 4'],
  [{ ...write(1, 5), endMs: '6' }, 'has `startMs` 5 and `endMs` "6"'],
  [{ ...write(1, 5), endMs: new Date(6) }, 'has `startMs` 5 and `endMs` Date(6)'],
  [{ ...write(1, 5), endMs: Number.NaN }, 'has `startMs` 5 and `endMs` NaN'],
  [{ client: 1, input: { op: 'read' }, output: 9, startMs: 5, end: 6 }, 'has an `output` but no'],
  [{ client: 1, op: 'read', startMs: 5, endMs: 6 }, 'has no `input`'],
  [null, 'has no `input`'],
])('the operation %j is rejected', (malformed, message) => {
  expect(() => verdictOf(write(1, 0, 1), malformed as never)).toThrow(`operation 1 ${message}`);
});

describe('malformed models', () => {
  const stale = [write(1, 0, 1), read(2, 2, 3)];
  const refusingWith = (impossible: unknown, first: unknown = 0): Model => ({
    init: () => first,
    step: (state, input, output) =>
      (input as { value?: number }).value ?? (output === state ? state : impossible),
  });

  test.each([
    ['register', '`init` of the model is not a function'],
    [undefined, '`init` of the model is not a function'],
    [{ ...register, keyOf: 'key' }, '`keyOf` of the model is not a function'],
    [refusingWith(false), 'allows any output'],
    [refusingWith(null), 'allows any output'],
    [{ init: () => 0, step: (state: number) => [false, state] }, 'allows any output'],
    [refusingWith(false, []), 'returns `false`'],
  ])('a malformed model is rejected (case %#)', (model, message) => {
    expect(() => checkLinearizable(model as Model, stale)).toThrow(message);
  });

  test('a model that rejects an output by returning `undefined` is accepted', () => {
    expect(checkLinearizable(refusingWith(undefined), stale).linearizable).toBe(false);
  });
});

describe('reads that return `undefined`', () => {
  test.each([
    ['register', 'write', 'read'],
    ['key-value', 'put', 'get'],
    ['counter', 'add', 'read'],
    ['queue', 'enqueue', 'dequeue'],
  ] as const)(
    'a read that returns `undefined` means that the %s has no value',
    (name, writes, reads) => {
      const written = operation({ op: writes, value: 1 }, 2, 3);
      const verdictAt = (startMs: number) =>
        checkLinearizable(models[name], [written, operation({ op: reads }, startMs, startMs + 1)]);
      expect([verdictAt(0).linearizable, verdictAt(4).linearizable]).toEqual([true, false]);
    },
  );

  test('a custom model recognizes an `undefined` read from the outputs of other reads', () => {
    const model = { init: register.init, step: register.step };
    const history = [write(1, 0, 1), read(1, 2, 3), read(undefined, 4, 5)];
    expect(checkLinearizable(model, history).counterexample?.operation.output).toBe(null);
  });
});

describe('vacuous histories', () => {
  const lackOf = (...history: HistoryOperation[]) => checkLinearizable(register, history).vacuous;

  test('a linearizable history is vacuous if no write succeeded', () => {
    const mismatch = operation({ op: 'cas', expected: 1, value: 2 }, 0, 1, false);
    expect(lackOf()).toBe('no-write');
    expect(lackOf(write(1, 0), mismatch, read(null, 2, 3))).toBe('no-write');
    expect(lackOf(write(1, 0), read(1, 2, 3))).toBeUndefined();
  });

  test('a linearizable history is vacuous if no read was answered', () => {
    expect(lackOf({ ...write(1, 0, 1), output: 'OK' }, operation({ op: 'read' }, 2))).toBe(
      'no-read',
    );
  });

  test('a history is not vacuous if its model can reject an operation without an output', () => {
    const lock: Model = {
      init: () => 'release',
      step: (last, op) => (op === last ? undefined : op),
    };
    const history = [{ client: 1, input: 'acquire', startMs: 0, endMs: 1 }];
    expect(checkLinearizable(lock, history)).toEqual({ linearizable: true, steps: 1 });
  });
});

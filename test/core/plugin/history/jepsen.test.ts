/** History files: ours give back the same operations, and foreign ones are read or rejected. */

import { expect, test } from 'vitest';
import {
  formatJepsenHistory,
  type SavedOperation,
} from '../../../../core/plugin/history/jepsen/format.ts';
import { MODELS } from '../../../../core/plugin/history/models.ts';
import {
  checkAppend,
  checkLinearizable,
  checkSet,
  parseJepsenHistory,
  register,
} from '../../../../core/plugin/history.ts';
import { MODEL_OPERATIONS } from '../../../../core/plugin/workload/operations.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';

const ALL = {
  ...MODELS,
  set: { collection: 'set' },
  append: { collection: 'append' },
  custom: { ...register },
} as const;
type Name = keyof typeof ALL;
const VALUES = [undefined, null, 0, 7, 2 ** 60, true, false, 'a"\n}', [], [1, null], { a: [2] }];

/** Has equal times, overlapping operations of one client, and inputs that only a hand-written workload sends. */
function generate(name: Name, seed: number): SavedOperation[] {
  const random = new RandomStream(seed, name);
  const any = () => VALUES[random.int(0, VALUES.length - 1)];
  let nowUs = random.int(0, 1e9);
  return Array.from({ length: random.int(0, 20) }, () => {
    const [op, fields] = random.pick(
      Object.entries(MODEL_OPERATIONS[name === 'custom' ? 'key-value' : name]),
    );
    const usual = { op, ...Object.fromEntries(fields.map((field) => [field, any()])) };
    const outcome = random.pick([
      'acknowledged',
      'acknowledged',
      'failed',
      'unknown',
      'open',
    ] as const);
    nowUs += random.int(0, 2);
    return {
      client: `c1/${random.int(1, 3)}`,
      input: random.pick<unknown>([usual, usual, { ...usual, key: 'k' }, any() ?? null]),
      output: outcome === 'acknowledged' ? any() : undefined,
      startMs: nowUs / 1_000,
      server: random.pick(['s1', 's2']),
      isFinal: seed % 2 === 0 && random.int(0, 3) === 0,
      completion:
        outcome === 'open' ? undefined : { outcome, atMs: (nowUs + random.int(0, 4)) / 1_000 },
    };
  });
}

test.each(Object.keys(ALL) as Name[])('a %s history survives the round trip', (name) => {
  for (let seed = 1; seed <= 100; seed++) {
    const saved = generate(name, seed);
    const text = formatJepsenHistory(saved, ALL[name]);
    const effective = saved.flatMap(({ completion, ...operation }) => {
      if (completion?.outcome === 'failed') return [];
      return completion?.outcome === 'acknowledged'
        ? { ...operation, endMs: completion.atMs }
        : operation;
    });
    expect(parseJepsenHistory(text, name === 'custom' ? ALL.custom : name), `seed ${seed}`).toEqual(
      effective,
    );
    const retired = new Set<number>();
    for (const { process, type } of JSON.parse(text)) {
      expect(retired.has(process)).toBe(false);
      if (type === 'info') retired.add(process);
    }
  }
});

test.each<[Name, object, unknown, string, unknown]>([
  ['set', { op: 'add', value: 1 }, undefined, 'add', 1],
  ['append', { op: 'read', key: 'k' }, [1], 'txn', [['r', 'k', [1]]]],
  ['register', { op: 'cas', expected: 1, value: 2 }, true, 'cas', [1, 2]],
  ['key-value', { op: 'put', key: 'k', value: 2 }, undefined, 'write', ['k', 2]],
])("%s has Jepsen's form", (name, input, output, f, value) => {
  const completion = { outcome: 'acknowledged', atMs: 2 } as const;
  const text = formatJepsenHistory(
    [{ client: 'c', input, output, startMs: 1, completion }],
    ALL[name],
  );
  expect(JSON.parse(text.split('\n')[2]!)).toMatchObject({
    index: 1,
    process: 0,
    type: 'ok',
    f,
    value,
    time: 2e6,
  });
  expect(text).not.toContain('exact');
});

test('a `cas` that finds another value is a `fail`, and is still judged', () => {
  const completion = { outcome: 'acknowledged', atMs: 2 } as const;
  const input = { op: 'cas', expected: null, value: 1 };
  const text = formatJepsenHistory(
    [{ client: 'c', input, output: false, startMs: 1, completion }],
    register,
  );
  expect(JSON.parse(text)[1].type).toBe('fail');
  expect(checkLinearizable(register, parseJepsenHistory(text, register)).linearizable).toBe(false);
});

const event = (type: string, f: string, value: unknown = null, process: unknown = 0) => ({
  process,
  type,
  f,
  value,
});
const write = (f: string, value: unknown) => [event('invoke', f, value), event('ok', f, value)];
const read = (value: unknown, process = 1) => [
  event('invoke', 'read', null, process),
  event('ok', 'read', value, process),
];
const lines = (...events: unknown[]) =>
  events
    .flat()
    .map((one) => `${JSON.stringify(one)}\r\n`)
    .join('');
const checkedSet = (text: string) => checkSet(parseJepsenHistory(text, 'set'));

test('JSON lines may have a BOM, a nemesis and open invocations', () => {
  const text = lines(
    event('info', 'kill', null, 'nemesis'),
    write('add', 1),
    event('invoke', 'add', 2),
    read([1, 2]),
  );
  expect(checkedSet(`\uFEFF${text}`).valid).toBe(true);
});

test('without marks, the reads after the last write to a key are final', () => {
  expect(checkedSet(lines(write('add', 1), read([1]), read([], 2))).lost).toHaveLength(1);
  expect(checkedSet(lines(read([]), write('add', 1))).vacuous).toBe('no-final-read');
  const keys = ['a', 'b'].flatMap((key) => [
    write('txn', [['append', key, 1]]),
    write('txn', [['r', key, [1]]]),
  ]);
  expect(checkAppend(parseJepsenHistory(lines(...keys), 'append')).valid).toBe(true);
});

test('without marks, a read that overlaps the last write is not final', () => {
  const text = lines(write('add', 1), event('invoke', 'add', 2), read([1]), event('ok', 'add', 2));
  expect(parseJepsenHistory(text, 'set').filter(({ isFinal }) => isFinal)).toEqual([]);
});

const RETIREMENT = [event('invoke', 'read', null, 1), event('info', 'read', null, 1)];
const on = (node: string, events: object[]) => events.map((one) => ({ ...one, node }));
const VALID = { valid: true };
const UNDECIDED = { valid: false, vacuous: 'no-final-read', lost: [] };

test.each([
  ['a retired process has lagged', [read([]), RETIREMENT, read([1], 2)], VALID],
  ['an idle process has lagged', [read([]), read([1], 2)], VALID],
  ['only a retired process has read', [read([]), RETIREMENT], UNDECIDED],
  ['a retired process has the last word', [read([1], 2), read([]), RETIREMENT], UNDECIDED],
  ['a node has caught up', [on('a', read([])), RETIREMENT, on('a', read([1], 2))], VALID],
  ['a node was last seen behind', [on('a', read([])), on('b', read([1], 2))], UNDECIDED],
])('without marks, nothing is lost if %s', (_, reads, result) => {
  const history = parseJepsenHistory(lines(write('add', 1), ...reads), 'set');
  expect(checkSet(history, { allow: ['stale-reads'] })).toMatchObject(result);
});

const OPEN_READ = [event('invoke', 'read', null, 1)];
const TIMED_OUT_ADD = [event('invoke', 'add', 7, 1), event('info', 'add', 7, 1)];

test.each([
  ['a read that times out', [read([1]), RETIREMENT]],
  ['a read that never ends', [read([1]), OPEN_READ]],
  ['a write that times out', [read([1]), TIMED_OUT_ADD]],
  ['a timeout on the same node', [on('a', read([1])), on('a', RETIREMENT)]],
])('without marks, a read of every acknowledged value stays final before %s', (_, rest) => {
  expect(checkedSet(lines(write('add', 1), ...rest))).toMatchObject(VALID);
});

test('without marks, each list keeps its final read if a later read times out', () => {
  const keys = ['a', 'b'].flatMap((key) => [
    write('txn', [['append', key, 1]]),
    [event('invoke', 'txn', [['r', key, null]], 1), event('ok', 'txn', [['r', key, [1]]], 1)],
  ]);
  const timeout = ['invoke', 'info'].map((type) => event(type, 'txn', [['r', 'a', null]], 1));
  expect(checkAppend(parseJepsenHistory(lines(...keys, timeout), 'append'))).toMatchObject(VALID);
});

test.each([
  ['precedes a write', [read([1]), write('add', 2)]],
  ['overlaps a write', [[event('invoke', 'add', 2)], read([1, 2]), [event('ok', 'add', 2)]]],
  ['lacks a value', [write('add', 2), read([1])]],
  ['is followed by a read that lacks the value', [read([1]), read([])]],
  ['differs from that of another process', [read([], 2), read([1])]],
  ['differs from that of another node', [on('a', read([])), on('b', read([1]))]],
])('without marks, the read of a retired process is not final if it %s', (_, rest) => {
  const history = parseJepsenHistory(lines(write('add', 1), ...rest, RETIREMENT), 'set');
  expect(checkSet(history, { allow: ['stale-reads'] })).toMatchObject(UNDECIDED);
});

test('without marks, the final read of a retired process shows a rollback', () => {
  const pending = [event('invoke', 'add', 7, 3)];
  const text = lines(write('add', 1), pending, read([1, 7], 2), read([1]), RETIREMENT);
  const history = parseJepsenHistory(text, 'set');
  expect(checkSet(history).valid).toBe(false);
  expect(checkSet(history, { allow: ['stale-reads'] }).dirty).toHaveLength(1);
});

test.each([
  [[1], VALID],
  [[], { lost: [{}] }],
])(
  'without marks, %j stays final if a retired process adds only an unacknowledged value',
  (values, result) => {
    const pending = [event('invoke', 'add', 7, 3)];
    const text = lines(write('add', 1), pending, read(values, 2), read([...values, 7]), RETIREMENT);
    expect(checkedSet(text)).toMatchObject(result);
  },
);

test.each([[[]], [[5, 5, 5, 5]], [[1, 3, 2, 4]]])(
  'the times %j do not hide a stale read',
  (times) => {
    const events = [...write('write', 1), ...read(null)].map((one, index) => ({
      ...one,
      time: times[index],
    }));
    expect(
      checkLinearizable(register, parseJepsenHistory(lines(events), register)).linearizable,
    ).toBe(false);
  },
);

const ARRAY = JSON.stringify(write('add', '}'));
const READ = ['r', 1, null];

test.each([
  ['event 0 is missing', 'set', ' '],
  ['event 0 is EDN', 'set', '[{:type :invoke}]'],
  ['event 1 is truncated', 'set', ARRAY.slice(0, -3)],
  ['event 2 is truncated', 'set', ARRAY.slice(0, -1)],
  ['event 1 is truncated or is not JSON', 'set', ARRAY.replace('},{', '}{')],
  ['event 1 is truncated', 'set', lines(read([])).slice(0, -5)],
  ['event 0 needs a `type`', 'set', '[null]'],
  ['event 0 needs a `process`', 'set', lines(event('invoke', 'add', 1, null))],
  ['event 0 completes an operation', 'set', lines(event('ok', 'add', 1))],
  [
    'event 1 completes an operation',
    'set',
    lines(event('invoke', 'add', 1), event('fail', 'read')),
  ],
  ['event 1 is an invocation', 'set', lines(event('invoke', 'read'), write('add', 1))],
  ['event 1 differs', 'set', lines(event('invoke', 'add', 1), event('ok', 'add', 2))],
  ['event 0 has an integer', 'set', lines(write('add', [2 ** 60]))],
  ['event 0 is a transaction with 2', 'append', lines(write('txn', [READ, READ]))],
  ['event 0 is not a `txn`', 'append', ARRAY],
  ['event 0 has the operation `add`', 'register', ARRAY],
  ['event 0 is a `cas` without', 'register', lines(write('cas', 1))],
  ['event 0 reads an independent key', 'register', lines(write('read', ['k', null]))],
  ['event 0 needs the `value`', 'key-value', lines(write('write', 1))],
  ['the model must be', undefined, ARRAY],
  ['must be a string', 'set', Buffer.from(ARRAY)],
])('rejects: %s', (message, model, text) => {
  expect(() => parseJepsenHistory(text as string, model as 'set')).toThrow(message);
});

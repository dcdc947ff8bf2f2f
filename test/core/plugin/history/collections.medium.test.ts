/** `checkSet` and `checkAppend`, against a search of all orders and on histories with one planted anomaly. */

import { describe, expect, test } from 'vitest';
import {
  checkAppend,
  checkSet,
  type HistoryOperation,
  type Model,
} from '../../../../core/plugin/history.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { bruteForce } from './generate.ts';

type Input = { op: string; key?: string; value?: number };
type Operation = HistoryOperation<Input, number[]>;

const SEEDS = Array.from({ length: 1_500 }, (_, index) => index + 1);
const LENGTH = 7;
const VALUES = Array.from({ length: LENGTH + 1 }, (_, index) => index);

/** A correct list, of which up to two answers are then damaged. No two times are equal. */
function drawHistory(write: string, seed: number): Operation[] {
  const random = new RandomStream(seed, 'collections');
  const list: number[] = [];
  const history = VALUES.slice(1).map((value): Operation => {
    const startMs = 10 * value - random.int(1, 25) + value / 100;
    const endMs = 10 * value + random.int(1, 25) + 0.5 + value / 100;
    const times = { client: value, startMs, endMs };
    if (random.int(0, 1) === 0) return { ...times, input: { op: 'read' }, output: [...list] };
    const timesOut = random.int(1, 4) === 1;
    if (!timesOut || random.int(0, 1) === 0) list.push(value);
    return { ...times, input: { op: write, value }, endMs: timesOut ? undefined : endMs };
  });
  history.push({
    client: 0,
    input: { op: 'read' },
    output: list,
    startMs: 200,
    endMs: 201,
    isFinal: true,
  });
  for (let left = random.int(0, 2); left > 0; left--) {
    const answer = random.pick(history.filter(({ output }) => output)).output!;
    const place = () => random.int(0, answer.length);
    random.pick([
      () => answer.splice(place(), 1),
      () => answer.splice(place()),
      () => answer.splice(place(), 0, random.pick(VALUES)),
      () => answer.reverse(),
    ])();
  }
  return random.shuffle(history);
}

const LIST: Model<number[], Input, number[]> = {
  init: () => [],
  step(list, { op, value }, output) {
    if (op !== 'read') return [...list, value!];
    return `${output}` === `${list}` ? list : undefined;
  },
};

/** A set's values are independent, so each is a list of its own. */
function onlyValue(history: readonly Operation[], value: number): Operation[] {
  return history
    .filter(({ input }) => input.op === 'read' || input.value === value)
    .map((one) => ({ ...one, output: one.output?.filter((other) => other === value) }));
}

const MODELS = [
  {
    write: 'append',
    check: checkAppend,
    isRight: (history: Operation[]) => bruteForce(LIST, history),
  },
  {
    write: 'add',
    check: checkSet,
    isRight: (history: Operation[]) =>
      VALUES.every((value) => bruteForce(LIST, onlyValue(history, value))),
  },
];

const ALLOWED = [
  { allow: [], relax: (one: Operation) => one },
  {
    allow: ['duplicates'],
    relax: (one: Operation) => ({ ...one, output: one.output && [...new Set(one.output)] }),
  },
] as const;

describe.each(MODELS)('$write and read', ({ write, check, isRight }) => {
  test.each(ALLOWED)('agree with brute force, allowing $allow', ({ allow, relax }) => {
    const verdicts = SEEDS.map((seed) => {
      const history = drawHistory(write, seed);
      const { lost, anomalies } = check(history, { allow });
      const isClean = lost.length + anomalies.length === 0;
      expect(isClean, `seed ${seed}`).toBe(isRight(history.map(relax)));
      return isClean;
    });
    for (const verdict of [true, false])
      expect(verdicts.filter((one) => one === verdict).length).toBeGreaterThan(SEEDS.length / 5);
  });

  test('with stale reads, a read may take effect before it began, but nothing may be lost', () => {
    for (const seed of SEEDS) {
      const history = drawHistory(write, seed);
      const { lost, anomalies } = check(history, { allow: ['stale-reads'] });
      const final = history.find(({ isFinal }) => isFinal)!.output!;
      const missing = history
        .filter(({ input, endMs }) => input.value && endMs && !final.includes(input.value))
        .sort((a, b) => a.endMs! - b.endMs!);
      expect(
        lost.map((one) => one.write),
        `seed ${seed}`,
      ).toEqual(missing);
      if (lost.length > 0) continue;
      const early = history.map((one) => (one.output ? { ...one, startMs: -100 } : one));
      expect(anomalies.length === 0, `seed ${seed}`).toBe(isRight(early));
    }
  });
});

const append = (value: number, key = 'k') => ({ input: { op: 'append', key, value } });
const read = (...output: number[]) => ({ input: { op: 'read', key: 'k' }, output });
const final = (server: string, ...output: number[]) => ({
  ...read(...output),
  server,
  isFinal: true,
});

/** One client's operations, each of which starts at the instant that the one before it ends. */
function inTurn(...operations: Omit<Operation, 'client' | 'startMs'>[]): Operation[] {
  return operations.map((one, at) => ({ client: 1, startMs: at, endMs: at + 1, ...one }));
}

test.each([
  ['unexpected', 9, [append(1), read(1, 9)]],
  ['unexpected', 1, [read(1), append(1)]],
  ['duplicated', 1, [append(1), read(1, 1)]],
  ['stale', 1, [append(1), read()]],
  ['stale', 1, [{ ...append(1), endMs: undefined }, read(1), read()]],
  ['order', 2, [append(1), append(2), read(2, 1)]],
  ['order', 2, [append(1), append(2), read(1, 2), read(2, 1)]],
])('names the anomaly `%s` and the value %d', (kind, value, operations) => {
  expect(checkAppend(inTurn(...operations))).toMatchObject({
    valid: false,
    lost: [],
    anomalies: [{ kind, value }],
  });
});

test('a value is lost if the last final read of any server lacks it, and is reported once', () => {
  const history = inTurn(append(1), append(2), final('a', 1, 2), final('b', 2), final('c', 1, 2));
  expect(checkAppend(history)).toEqual({
    valid: false,
    lost: [{ write: history[0], reads: [history[3]] }],
    anomalies: [],
  });
  const caughtUp = inTurn(append(1), final('a'), final('a', 1));
  expect(checkAppend(caughtUp, { allow: ['stale-reads'] })).toEqual({
    valid: true,
    lost: [],
    anomalies: [],
  });
});

test.each([
  [[1], undefined],
  [[], 'no-final-read'],
])('a final read of %j that begins with the last acknowledgement', (output, vacuous) => {
  const write = { ...append(1), client: 1, startMs: 0, endMs: 5 };
  const finalRead = { ...final('a'), output, client: 2, startMs: 5, endMs: 6 };
  expect(checkAppend([write, finalRead]).vacuous).toBe(vacuous);
});

test.each([
  ['no-write', []],
  ['no-write', [{ ...append(1), endMs: undefined }, final('a', 1)]],
  ['no-final-read', [append(1), read(1)]],
  ['no-final-read', [append(1), final('a', 1), append(2)]],
  ['no-final-read', [append(1), append(2, 'other'), final('a', 1)]],
  ['no-final-read', [append(1), { ...final('a'), output: undefined, endMs: undefined }]],
])('a history with %s is not valid', (vacuous, operations) => {
  expect(checkAppend(inTurn(...operations))).toEqual({
    valid: false,
    vacuous,
    lost: [],
    anomalies: [],
  });
});

test('a malformed history is refused', () => {
  expect(() => checkAppend(inTurn(append(1), append(1)))).toThrow('1 is written twice');
  expect(() => checkAppend(inTurn({ input: { op: 'append' } }))).toThrow('has no value');
  expect(() => checkSet(inTurn(append(1)))).toThrow('no operation `append`');
  expect(() => checkSet(inTurn({ ...read(), output: '1' as never }))).toThrow('not an array');
  expect(() => checkSet(inTurn({ ...read(1), endMs: undefined }))).toThrow('no `endMs`');
  expect(() => checkSet([], { allow: ['stale' as never] })).toThrow('duplicates, stale-reads');
});

test('without the names of servers, a later final read does not hide an earlier one', () => {
  const history = inTurn(append(1), { ...read(), isFinal: true }, { ...read(1), isFinal: true });
  expect(checkAppend(history, { allow: ['stale-reads'] }).lost).toHaveLength(1);
});

describe('a value that was read but never acknowledged', () => {
  const shown = [append(1), { ...append(2), endMs: undefined }, read(1, 2)];
  const STALE = { allow: ['stale-reads'] } as const;
  const DIRTY = { allow: ['dirty-reads'] } as const;

  test('is dirty if every final read lacks it, which leaves `valid` as released', () => {
    const history = inTurn(...shown, final('a', 1), final('b', 1));
    const dirty = [{ write: history[1], read: history[2], finalReads: history.slice(3) }];
    expect(checkAppend(history, STALE)).toEqual({ valid: true, lost: [], anomalies: [], dirty });
    expect(checkAppend(history)).toMatchObject({ valid: false, dirty });
  });

  test('is dirty if only some servers keep it, which `dirty-reads` alone does not excuse', () => {
    const history = inTurn(...shown, final('a', 1), final('b', 1, 2));
    const dirty = [{ write: history[1], read: history[2], finalReads: [history[3]] }];
    expect(checkAppend(history, STALE)).toEqual({ valid: true, lost: [], anomalies: [], dirty });
    expect(checkAppend(history, DIRTY).valid).toBe(false);
  });

  test.each([
    ['every server still has it', [...shown, final('a', 1, 2), final('b', 1, 2)]],
    ['it may have just arrived', [...shown.slice(0, 2), final('b', 1, 2), final('a', 1)]],
    ['no final read follows', [final('a'), ...shown]],
  ])('is not dirty if %s', (_, operations) => {
    expect(checkAppend(inTurn(...operations), STALE).dirty).toBeUndefined();
  });

  test('may be rolled back with `dirty-reads`', () => {
    const history = inTurn(...shown, append(3), final('a', 1, 3));
    expect(checkAppend(history, DIRTY)).toEqual({ valid: true, lost: [], anomalies: [] });
  });

  test.each([
    [{ lost: [{}] }, [final('a')]],
    [{ anomalies: [{ kind: 'stale', value: 1 }] }, [read(), final('a', 1)]],
    [{ anomalies: [{ kind: 'order' }] }, [append(3), final('a', 3, 1)]],
  ])('does not excuse %j', (result, rest) => {
    expect(checkAppend(inTurn(...shown, ...rest), DIRTY)).toMatchObject(result);
  });
});

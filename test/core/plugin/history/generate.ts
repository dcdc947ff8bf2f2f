/** Generates histories by running clients against a plain object, and checks small ones by brute force. */

import type { ModelName } from '../../../../core/plugin/history/models.ts';
import type { HistoryOperation, Model } from '../../../../core/plugin/history.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';

export interface Shape {
  readonly operations: number;
  readonly clients: number;
  readonly timeOutPercent: number;
  /** Values are drawn from so many. Default: each is unique. */
  readonly values?: number;
}

const NAMES = {
  register: ['read', 'write', 'cas'],
  'key-value': ['get', 'get', 'put', 'cas', 'delete'],
  counter: ['read', 'add'],
  queue: ['enqueue', 'dequeue'],
};

/** A linearizable history. Its times are small integers, so that many are equal. */
export function generate(model: ModelName, shape: Shape, seed: number): HistoryOperation[] {
  const random = new RandomStream(seed, 'history');
  const freeAtMs = Array.from({ length: shape.clients }, () => 0);
  const planned = Array.from({ length: shape.operations }, (_, index) => {
    const client = freeAtMs.indexOf(Math.min(...freeAtMs));
    const startMs = freeAtMs[client]! + random.int(0, 3);
    const endMs = startMs + random.int(0, 6);
    freeAtMs[client] = endMs;
    const timesOut = random.int(1, 100) <= shape.timeOutPercent;
    const effectMs = random.int(startMs, timesOut ? endMs + 20 : endMs);
    const isLost = timesOut && random.int(0, 1) === 0;
    return { index, client, startMs, endMs, effectMs, timesOut, isLost };
  });
  const cells = new Map<unknown, unknown>();
  const items: number[] = [];
  let sum = 0;
  const apply = ({ op, key, expected, value }: Record<string, unknown>): unknown => {
    const held = cells.get(key) ?? null;
    if (op === 'add') sum += Number(value);
    if (model === 'counter') return op === 'read' ? sum : undefined;
    if (op === 'enqueue') return void items.push(Number(value));
    if (op === 'dequeue') return items.shift() ?? null;
    if (op === 'read' || op === 'get') return held;
    if (op === 'cas' && held !== expected) return false;
    cells.set(key, op === 'delete' ? null : value);
    return op === 'cas' ? true : undefined;
  };
  return planned
    .sort((a, b) => a.effectMs - b.effectMs)
    .map(({ index, client, startMs, endMs, timesOut, isLost }) => {
      const op = random.pick(NAMES[model]);
      const key = model === 'key-value' ? random.pick(['a', 'b']) : undefined;
      const unique = model === 'counter' ? 1 : index + 1;
      const value = shape.values ? random.int(1, shape.values) : unique;
      const expected = random.pick([cells.get(key) ?? null, random.int(1, 3)]);
      const input = {
        op,
        key,
        ...(op === 'cas' && { expected }),
        ...(/^[wpcae]/.test(op) && { value }),
      };
      const output = isLost ? undefined : apply(input);
      return timesOut ? { client, input, startMs } : { client, input, output, startMs, endMs };
    });
}

/** Gives one operation the output of another of its kind, which may or may not be possible. */
export function damage(history: readonly HistoryOperation[], seed: number): HistoryOperation[] {
  const random = new RandomStream(seed, 'damage');
  const answered = history.filter(({ output }) => output !== undefined);
  if (answered.length === 0) return [...history];
  const victim = random.pick(answered);
  const output =
    typeof victim.output === 'boolean' ? !victim.output : random.pick([null, 1, 2, 3, 4]);
  return history.map((operation) => (operation === victim ? { ...victim, output } : operation));
}

/** Tries every order of every choice of timed-out operations, on one state for each key. */
export function bruteForce(model: Model, history: readonly HistoryOperation[]): boolean {
  const precedes = (a: HistoryOperation, b: HistoryOperation) => {
    if (a.endMs === undefined || a.endMs > b.startMs) return false;
    if (a.endMs < b.startMs) return true;
    const isSameInstant = a.startMs === b.endMs;
    return a.client === b.client && (!isSameInstant || history.indexOf(a) < history.indexOf(b));
  };
  const extend = (rest: readonly HistoryOperation[], states: Map<unknown, unknown>): boolean =>
    rest.every(({ endMs }) => endMs === undefined) ||
    rest.some((operation) => {
      const others = rest.filter((other) => other !== operation);
      if (others.some((other) => precedes(other, operation))) return false;
      const key = model.keyOf?.(operation.input);
      const before = states.has(key) ? states.get(key) : model.init();
      const after = model.step(before, operation.input, operation.output);
      return after !== undefined && extend(others, new Map(states).set(key, after));
    });
  return extend(history, new Map());
}

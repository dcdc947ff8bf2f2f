/** `countLostWrites`, against the linearizability checker and on histories with a planted loss. */

import { expect, test } from 'vitest';
import { countLostWrites } from '../../../../core/plugin/history/lost-writes.ts';
import { MODELS, type ModelName } from '../../../../core/plugin/history/models.ts';
import {
  checkLinearizable,
  type HistoryOperation,
  type Model,
} from '../../../../core/plugin/history.ts';
import { damage, generate } from './generate.ts';

const models: Readonly<Record<ModelName, Model>> = MODELS;

test.each(Object.keys(models) as ModelName[])('a linearizable %s has lost nothing', (name) => {
  let withLoss = 0;
  for (let seed = 1; seed <= 400; seed++) {
    const shape = {
      operations: 10,
      clients: 3,
      timeOutPercent: 20,
      ...(seed % 2 && { values: 3 }),
    };
    const valid = generate(name, shape, seed);
    expect(countLostWrites(models[name], valid), `seed ${seed}`).toBe(0);
    const damaged = damage(valid, seed);
    if (countLostWrites(models[name], damaged) === 0) continue;
    withLoss++;
    expect(checkLinearizable(models[name], damaged).linearizable, `seed ${seed}`).toBe(false);
  }
  expect(withLoss).toBeGreaterThan(10);
});

/** Operations in a row, as in `put a 1, get a → null`. One that ends with `?` gets no response. */
function historyOf(text: string): HistoryOperation[] {
  return text.split(', ').map((line, at) => {
    const [request = '', output] = line.replace(/\?$/, '').split(' → ');
    const [op, ...operands] = request.split(' ');
    const key = /^[a-z]$/.test(operands[0] ?? '') ? operands.shift() : undefined;
    const input = { op, key, ...(operands[0] && { value: Number(operands[0]) }) };
    const answer = { endMs: 2 * at + 1, output: output && JSON.parse(output) };
    return { client: 1, input, startMs: 2 * at, ...(!line.endsWith('?') && answer) };
  });
}

test.each<[ModelName, string, number]>([
  ['register', 'write 1, write 2, write 3, read → 1', 2],
  ['register', 'write 1, write 2?, write 3, read → null', 2],
  ['register', 'write 1?, write 2, read → 1', 0],
  ['register', 'write 1, read → 9', 0],
  ['register', 'write 1, cas 2 → false, cas 3 → true, read → 1', 1],
  ['key-value', 'put a 1, put b 2, put b 3, get a → 1, get b → null', 2],
  ['key-value', 'put a 1, delete a, put a 2, get a → null', 1],
  ['key-value', 'put a 1, delete a, get a → 1', 1],
  ['counter', 'add, add, add?, add, read → 1', 2],
  ['counter', 'add 1, add 5, add 1, read → 1', 2],
  ['queue', 'enqueue 1, enqueue 2, enqueue 3, dequeue → 2, dequeue → null', 2],
  ['queue', 'enqueue 1, enqueue 2, dequeue?, dequeue → null, enqueue 3', 1],
])('the %s with `%s` has lost %i', (name, text, lost) => {
  expect(countLostWrites(models[name], historyOf(text))).toBe(lost);
});

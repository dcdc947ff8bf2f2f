/** The check of a growing history, on seeded histories with open, failed and timed-out operations. */

import { expect, test, vi } from 'vitest';
import type { CollectionModel } from '../../../../core/plugin/history/collections/types.ts';
import type { Model } from '../../../../core/plugin/history/model.ts';
import { MODELS } from '../../../../core/plugin/history/models.ts';
import { RandomStream } from '../../../../core/simulator/kernel/random.ts';
import { GrowingHistory } from '../../../../core/timeline/workloads/growing-history.ts';

interface Service {
  readonly model: Model | CollectionModel;
  readonly ops: readonly [write: string, read: string];
  answer(values: number[], random: RandomStream): unknown;
}

const SERVICES: Record<string, Service> = {
  register: {
    model: MODELS.register,
    ops: ['write', 'read'],
    answer: (values) => values.at(-1) ?? null,
  },
  counter: {
    model: MODELS.counter,
    ops: ['add', 'read'],
    answer: (values) => values.reduce((a, b) => a + b, 0),
  },
  queue: {
    model: MODELS.queue,
    ops: ['enqueue', 'dequeue'],
    answer: (values) => values.shift() ?? null,
  },
  list: {
    model: { collection: 'append' },
    ops: ['append', 'read'],
    answer: (values) => [...values],
  },
  'lagging set': {
    model: { collection: 'set', allow: ['stale-reads'] },
    ops: ['add', 'read'],
    answer: (values, random) => values.slice(0, random.int(0, values.length)),
  },
};
const SEEDS = Array.from({ length: 25 }, (_, seed) => seed);
/** Coarse times make many events simultaneous. Those arrive in any order. */
const TICK_MS = 500;

function isSuspect({ model, ops, answer }: Service, seed: number, losesData = false): boolean {
  const random = new RandomStream(seed, 'history');
  const values: number[] = [];
  const events = Array.from({ length: 60 }, (_, index) => {
    if (losesData && index % 10 === 0) values.length = 0;

    const op = random.pick(ops);
    const outcome = random.chance(850_000)
      ? ('acknowledged' as const)
      : random.pick(['failed', 'unknown'] as const);
    const hasEffect = outcome === 'unknown' ? random.chance(500_000) : outcome !== 'failed';
    if (hasEffect && op === ops[0]) values.push(index);
    const output = hasEffect && op === ops[1] ? answer(values, random) : undefined;

    const effectTick = 1 + Math.floor(index / 2);
    const startMs = (effectTick - random.int(0, 1)) * TICK_MS;
    const endMs = (effectTick + random.int(0, 2)) * TICK_MS;
    const begun = { client: index, input: { op, value: index }, startMs };
    const ended = { ...begun, outcome, ...(outcome === 'acknowledged' && { output, endMs }) };
    return [
      { atMs: startMs, operation: begun },
      { atMs: endMs, operation: ended },
    ];
  });

  const history = new GrowingHistory(model);
  for (const { operation } of random
    .shuffle(events)
    .flat()
    .sort((a, b) => a.atMs - b.atMs))
    history.record(`${operation.client}`, operation);
  return history.isSuspect;
}

test.for(Object.keys(SERVICES))('no prefix of a correct %s is suspect', (name) => {
  expect(SEEDS.filter((seed) => isSuspect(SERVICES[name]!, seed))).toEqual([]);
});

test.for(Object.keys(SERVICES))('a %s that loses data is mostly suspect', (name) => {
  const suspected = SEEDS.filter((seed) => isSuspect(SERVICES[name]!, seed, true));
  expect(suspected.length).toBeGreaterThan(SEEDS.length / 2);
});

test('the cost of all searches is linear in the length of the history', () => {
  const count = 1_000;
  const step = vi.spyOn(MODELS.counter, 'step');
  const history = new GrowingHistory(MODELS.counter);
  for (let index = 0; index < count; index++) {
    const startMs = index * TICK_MS;
    history.record(`${index}`, { client: 1, input: { op: 'add' }, startMs, endMs: startMs + 1 });
  }

  const steps = step.mock.calls.length;
  step.mockRestore();
  expect(steps).toBeGreaterThan(count);
  // A search after every operation would take at least 500 steps for each.
  expect(steps).toBeLessThan(100 * count);
});

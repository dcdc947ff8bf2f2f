/**
 * What ZooKeeper promises to servers and clients, under random trouble, by seed. `FIRST_SEED` and `SEEDS`
 * say which and how many; then each seed says what it came to.
 */

import { expect, it } from 'vitest';
import { type Outcome, survive, surviveChanges } from './survive.ts';

/** The seeds that the environment asks for, or these. */
export function seedsOr(...otherwise: readonly number[]): readonly number[] {
  const { FIRST_SEED, SEEDS } = process.env;
  if (SEEDS === undefined) return otherwise;
  return Array.from({ length: Number(SEEDS) }, (_, i) => Number(FIRST_SEED ?? 1) + i);
}

export function keepsPromises(seeds: readonly number[]): void {
  it.each(seeds)(
    'an ensemble upholds its guarantees under random faults (seed %i)',
    async (seed) => {
      judge(seed, await survive(seed));
    },
  );
}

export function keepsPromisesThroughChanges(seeds: readonly number[]): void {
  it.each(seeds)(
    'an ensemble upholds its guarantees under random membership changes (seed %i)',
    async (seed) => {
      const { changes, ...outcome } = await surviveChanges(seed);
      judge(seed, outcome, { ...changes, refused: Object.fromEntries(changes.refused) });
      expect(changes.tried).toBeGreaterThan(0);
    },
  );
}

function judge(seed: number, outcome: Outcome, more: object = {}): void {
  const { violations, missing, acknowledged, answers } = outcome;
  if (process.env.SEEDS) {
    const line = { seed, answers, acknowledged, violations: violations.length, ...more };
    process.stdout.write(`${JSON.stringify(line)}\n`);
  }
  expect(violations).toEqual([]);
  expect(missing, 'acknowledged writes that are lost').toEqual([]);
  expect(acknowledged).toBeGreaterThan(0);
  expect(answers).toBeGreaterThan(10);
}

/**
 * Decides what an ordinary CI run plays of a large collection: the entries that the change touches, and a seeded
 * sample. Without `SAMPLE_SEED`, every entry is played.
 */

import { createHash } from 'node:crypto';
import { changedFiles } from '../../tools/mutation/since/changes.ts';

export interface Selection {
  readonly seed: string;
  readonly changedFiles: readonly string[];
}

export interface Entry {
  /** Unique in its collection. */
  readonly name: string;
  /** A change to one of these files, or to a file in one of these directories, touches the entry. */
  readonly paths: readonly string[];
  /** Default: all entries cost the same. */
  readonly cost?: number;
}

/** Of a collection's total cost. */
const SAMPLED_SHARE = 1 / 8;

/** Any test may depend on these. */
const SHARED_BY_ALL = ['test/support', 'vitest.config.ts', 'package-lock.json'];

export function readSelection(env = process.env): Selection | undefined {
  const { SAMPLE_SEED: seed, CHANGED_SINCE: base } = env;
  return seed ? { seed, changedFiles: changedFiles('.', base || 'HEAD') } : undefined;
}

/** Keeps the order of the items. */
export function select<T>(
  items: readonly T[],
  entryOf: (item: T) => Entry,
  selection: Selection | undefined,
): T[] {
  if (!selection) return [...items];

  const entries = items.map(entryOf);
  const sample = drawSample(entries, selection.seed);
  return items.filter((_, at) => sample.has(entries[at]!) || isTouched(entries[at]!, selection));
}

/** The last entry may exceed the share, so that even the most expensive one has its turn. */
function drawSample(entries: readonly Entry[], seed: string): Set<Entry> {
  const rankOf = ({ name }: Entry) =>
    createHash('sha256').update(`${seed} ${name}`).digest().readUInt32BE();
  const shuffled = entries.toSorted((a, b) => rankOf(a) - rankOf(b));

  const sample = new Set<Entry>();
  let remainingCost = SAMPLED_SHARE * entries.reduce((sum, { cost = 1 }) => sum + cost, 0);
  for (const entry of shuffled) {
    if (remainingCost <= 0) break;
    sample.add(entry);
    remainingCost -= entry.cost ?? 1;
  }
  return sample;
}

function isTouched({ paths }: Entry, { changedFiles }: Selection): boolean {
  return changedFiles.some((file) =>
    [...paths, ...SHARED_BY_ALL].some((path) => file === path || file.startsWith(`${path}/`)),
  );
}

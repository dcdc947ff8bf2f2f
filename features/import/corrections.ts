/** Keeps the import from assuming what the user has corrected or checked in the cluster file. */

import { rackPath } from '../../core/plugin/cluster-plan.ts';
import { type Assumption, outside, stated } from '../../core/plugin/declarations/assumption.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import { inCurrentWording } from './former-phrases.ts';
import type { HostRegistry } from './hosts.ts';
import type { Guess } from './imported.ts';

export const NO_CORRECTIONS: Corrections = {
  hosts: [],
  software: {},
  settled: [],
  hasDiskSize: false,
  hasRestarts: false,
};

export function correctHosts(
  hosts: HostRegistry,
  corrections: Corrections,
  field: 'address' | 'rack',
): void {
  for (const { name, [field]: value } of corrections.hosts) {
    const host = hosts.find(name);
    if (host && value) host[field] = field === 'rack' ? rackPath(value) : value;
  }
}

export function placedHosts({ hosts }: Corrections): Set<string> {
  return new Set(hosts.flatMap(({ name, isPlaced }) => (isPlaced ? name : [])));
}

/** An entry has whole sentences, so that it no longer matches once the assumption is about other hosts or files. */
function settles(entry: string, { why }: Assumption): boolean {
  return (
    entry.endsWith('.') && inCurrentWording(`${why} `).startsWith(inCurrentWording(`${entry} `))
  );
}

export function isSettled(assumption: Assumption, { settled }: Corrections): boolean {
  return settled.some((entry) => settles(entry, assumption));
}

/** Returns what is still assumed and guessed. */
export function withoutCorrected(
  assumptions: readonly Assumption[],
  guesses: readonly Guess[],
  corrections: Corrections,
): { assumed: Assumption[]; guesses: Guess[] } {
  const placed = placedHosts(corrections);
  const known = guesses.filter(
    ({ kind, hosts }) => kind !== 'keys' && hosts.every((name) => placed.has(name)),
  );
  const isReplaced = ({ affects, supply }: Assumption) =>
    affects?.verdicts === 'restarts'
      ? corrections.hasRestarts
      : affects?.verdicts === 'none' && known.some((guess) => guess.supply === supply);
  const kept = assumptions
    .filter((assumption) => !isReplaced(assumption))
    .map((one) =>
      isSettled(one, corrections) ? stated(`${one.why} You have marked this as settled.`) : one,
    );
  const unused = corrections.settled
    .filter((entry) => !assumptions.some((assumption) => settles(entry, assumption)))
    .map((entry) => outside(`This entry in \`settled\` does not match any assumption: ${entry}`));
  return {
    assumed: [...kept, ...unused],
    guesses: guesses.filter((guess) => !known.includes(guess)),
  };
}

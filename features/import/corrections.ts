/** Applies the user's corrections and `settled` entries from the cluster file to an import's hosts and assumptions. */

import { rackPath } from '../../core/plugin/cluster-plan.ts';
import { type Assumption, outside, stated } from '../../core/plugin/declarations/assumption.ts';
import { idOf, type Statement, statementOf } from '../../core/plugin/declarations/statement.ts';
import { nearest } from '../../core/plugin/values/names.ts';
import type { Corrections } from '../../core/scenario/source.ts';
import type { HostRegistry } from './hosts.ts';
import type { Guess } from './imported.ts';
import { assume } from './wordings.ts';

export const NO_CORRECTIONS: Corrections = {
  hosts: [],
  software: {},
  settled: [],
  hasDiskSize: false,
  hasRestarts: false,
  confFiles: [],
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

/**
 * Describes a `settled` entry that matches no assumption. A suggested id comes with its assumption's text, because a
 * similar id may refer to different hosts or files.
 */
function describeUnused(entry: string, assumptions: readonly Assumption[]): Statement {
  const id =
    nearest(entry, assumptions.map(idOf)) ?? assumptions.find(({ code }) => code === entry)?.id;
  const meant = assumptions.find((assumption) => idOf(assumption) === id);
  return meant
    ? assume('mistyped-entry', { entry, id: idOf(meant), detail: meant.why })
    : assume('unused-entry', { entry });
}

/** Returns what is still assumed and guessed. A replaced assumption is dropped, but a settled one stays listed. */
export function withoutCorrected(
  assumptions: readonly Assumption[],
  guesses: readonly Guess[],
  corrections: Corrections,
): { assumed: Assumption[]; guesses: Guess[] } {
  const corrected = correctedGuesses(guesses, corrections);
  const kept = assumptions
    .filter((assumption) => !isReplaced(assumption, corrected, corrections))
    .map((assumption) => markIfSettled(assumption, corrections));

  return {
    assumed: [...kept, ...unusedEntries(assumptions, corrections)],
    guesses: guesses.filter((guess) => !corrected.includes(guess)),
  };
}

/** The guesses that no longer apply, because the user has placed the daemons of all their hosts. */
function correctedGuesses(guesses: readonly Guess[], corrections: Corrections): Guess[] {
  const placed = placedHosts(corrections);
  return guesses.filter(
    ({ kind, hosts }) => kind !== 'keys' && hosts.every((name) => placed.has(name)),
  );
}

/** Whether the user's restart settings or placement take the place of an assumption. */
function isReplaced(
  { affects, places }: Assumption,
  corrected: readonly Guess[],
  corrections: Corrections,
): boolean {
  if (affects?.verdicts === 'restarts') return corrections.hasRestarts;
  if (affects?.verdicts !== 'none' || places === undefined) return false;
  return corrected.some(({ kind, roles }) => kind === 'place' && roles.includes(places));
}

function markIfSettled(assumption: Assumption, corrections: Corrections): Assumption {
  if (!corrections.settled.includes(idOf(assumption))) return assumption;
  return stated({
    ...statementOf(assumption),
    why: `${assumption.why} You have marked this as settled.`,
  });
}

function unusedEntries(assumptions: readonly Assumption[], { settled }: Corrections): Assumption[] {
  return settled
    .filter((entry) => !assumptions.some((assumption) => idOf(assumption) === entry))
    .map((entry) => outside(describeUnused(entry, assumptions)));
}

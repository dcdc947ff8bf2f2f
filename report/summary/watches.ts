/** Describes how a strict run kept watching each check after it passed, or why it did not. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { CheckWatch } from '../../core/result/watches.ts';
import type { NoteLine } from '../outcome.ts';

const WATCHES: Record<CheckWatch['watch'], string> = {
  none: 'not watched',
  short: 'short watch',
  long: 'long watch',
};

const OUTCOMES: Record<CheckWatch['outcome'], string> = {
  'own-duration': 'its step or group says how long it must hold',
  'before-first-action': 'it comes before the first fault or command',
  'expects-failure': 'it has reacted to the fault, and a scenario with `fails` has no short watch',
  lasted: 'it lasted',
  transient: 'its transient state ended normally',
  changed: 'the timeline changed it',
  expected: 'a later check expects its change',
  repaired: 'the timeline ended the outage in time',
  failed: 'it did not last',
  unverified: 'it could not be verified',
};

/** The rounds of a loop that have the same outcome share a line. */
export function describeWatches(watches: readonly CheckWatch[]): NoteLine[] {
  return groupBy(watches, (watch) => JSON.stringify(watch)).map((rounds) => {
    const { check, at, watch, outcome } = rounds[0]!;
    const times = rounds.length > 1 ? ` (${rounds.length} times)` : '';
    return { text: `${check}: ${WATCHES[watch]}; ${OUTCOMES[outcome]}${times}`, at };
  });
}

/**
 * A check had not reacted to the last fault when it passed. A replay waited at that point for the cluster's timeouts,
 * and saw it become false. So the scenario has passed only because it was quicker than the failure.
 *
 * Decided in core/timeline/watch/judge/long-watch.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { factsOfFall } from './watched-check.ts';

export const falseLater: Rule = {
  code: 'check/false-later',
  effect: 'refutes',
  message:
    'the check ran too soon after the fault. In a replay that waited at this point, it became false after {time}: {saw}',
  hint: 'To see why, {edit}.',
  judge: {
    'check-fell': (fell) => fell.during === 'long' && { facts: factsOfFall(fell) },
  },
};

export function examples(): Example[] {
  const fall = {
    afterUs: 9 * SECOND,
    saw: 'm2 is looking',
    coveringUs: 30 * SECOND,
    owner: 'expect',
  } as const;
  const fell = {
    kind: 'check-fell',
    fall,
    during: 'long',
    hasLaterCommand: false,
  } as const;
  return [
    {
      shows: 'the check had been true ever since the fault',
      observation: fell,
      gives: { says: 'became false after 9 s: m2 is looking' },
    },
    {
      shows: "a fall in the short watch is another rule's",
      observation: { ...fell, during: 'short' },
      gives: 'nothing',
    },
  ];
}

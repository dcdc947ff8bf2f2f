/**
 * A check had not reacted to the last fault when it passed. A replay waited at that point for the cluster's timeouts,
 * and saw it become false. So the scenario has passed only because it was quicker than the failure.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { caseOf, factsOfFall } from './watched-check.ts';

export const falseLater: Rule = {
  code: 'check/false-later',
  level: 3,
  since: '0.1.6',
  cases: {
    /** Only level 4 gives this check the long watch. */
    'any-harm': { level: 4, since: '0.1.7' },
    /** Level 4 accepts the fall. */
    'fewer-excuses': { level: 5, since: '0.1.9' },
  },
  message:
    'the check ran too soon after the fault. In a replay that waited at this point, it became false after {time}: {saw}',
  hint: 'To see why, {edit}.',
  judge: {
    'check-fell': (fell) =>
      fell.during === 'long' && { case: caseOf(fell, 'any-harm'), facts: factsOfFall(fell) },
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
    watch: 'early',
    during: 'long',
    hasOldExcuse: false,
    hasLaterCommand: false,
  } as const;
  return [
    {
      shows: 'the check had been true ever since the fault',
      observation: fell,
      gives: { says: 'became false after 9 s: m2 is looking' },
    },
    {
      shows: 'the harm came from a command, or from earlier damage',
      observation: { ...fell, watch: 'impaired' },
      gives: { case: 'any-harm', says: 'ran too soon' },
    },
    {
      shows: 'level 4 would have excused it',
      observation: { ...fell, hasOldExcuse: true },
      gives: { case: 'fewer-excuses', says: 'ran too soon' },
    },
    {
      shows: "a fall in the short watch is another rule's",
      observation: { ...fell, during: 'short' },
      gives: 'nothing',
    },
  ];
}

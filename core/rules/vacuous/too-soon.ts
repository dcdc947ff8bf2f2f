/**
 * The timeline ends with a fault and checks that neither wait nor last. If all of them were true before the fault too,
 * they ran before the cluster could have noticed it.
 *
 * These last checks are judged together: once one of them has reacted to the fault, none came too soon. In a strict
 * run, the watch dismisses the note if the checks stay true.
 */

import type { Example, Rule } from '../rule.ts';
import { type HeldCheck, hasLapsed, isAlreadyNoted } from './held-check.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** One of those last checks has held. If it has reacted, this is observed for each of them. */
    'last-check-held': HeldCheck & {
      /** It is among the last checks only because of how groups and loops turned out in this run. */
      isAcrossLists: boolean;
    };
  }
}

export const tooSoon: Rule = {
  code: 'check/too-soon',
  level: 1,
  since: '0.1.1',
  cases: {
    /** The checks follow the fault only across the edge of a group or loop. */
    'across-lists': { level: 2, since: '0.1.5' },
  },
  isAboutAllRuns: true,
  message:
    'the check was true before the fault, and runs before the cluster could have detected the fault',
  hint: "Add `for`, with a duration longer than the cluster's timeouts.",
  judge: {
    'last-check-held'(check, context) {
      if (hasLapsed(check) || isAlreadyNoted(check, context)) return undefined;
      if (!check.wasAlwaysTrue) return 'refuted';
      return check.isAcrossLists ? { case: 'across-lists' } : {};
    },
  },
};

export function examples(): Example[] {
  const check = {
    kind: 'last-check-held',
    wasAlwaysTrue: true,
    heldOnlyAtFirst: false,
    doubt: undefined,
    isAcrossLists: false,
  } as const;
  return [
    {
      shows: 'the check was true before the fault',
      observation: check,
      gives: { says: 'before the cluster could have detected' },
    },
    {
      shows: 'the fault is in the last round of a loop',
      observation: { ...check, isAcrossLists: true },
      gives: { case: 'across-lists', says: 'Add `for`' },
    },
    {
      shows: 'the fault has made it true',
      observation: { ...check, wasAlwaysTrue: false },
      gives: 'refutation',
    },
    {
      shows: 'a check that has lapsed refutes nothing',
      observation: { ...check, wasAlwaysTrue: false, heldOnlyAtFirst: true },
      gives: 'nothing',
    },
    {
      shows: 'the step has a note that fails every level',
      observation: {
        ...check,
        doubt: { kind: 'true-on-some-hosts', hosts: ['m1'], selector: 'all' },
      },
      gives: 'nothing',
    },
  ];
}

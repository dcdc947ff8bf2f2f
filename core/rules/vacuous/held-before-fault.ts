/**
 * A check with `within` claims a recovery. If it was true before the fault and never became false, it passed before the
 * fault had any effect.
 *
 * After a command, or together with `for`, `within` merely allows time that may not be needed, so the note only
 * informs. So does that of a `whenever`, which has fired and whose claim is true. In a strict run, the watch dismisses
 * the note if the check stays true.
 */

import type { Example, Rule } from '../rule.ts';
import { hasLapsed, isAlreadyNoted } from './held-check.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** The `then` of a `whenever` has held. */
    'answer-held': {
      wasAlwaysTrue: boolean;
      isInDoubt: boolean;
      /** It held at once, on a log line that was there already. */
      restsOnOldLine: boolean;
    };
  }
}

export const heldBeforeFault: Rule = {
  code: 'check/held-before-fault',
  level: 1,
  since: '0.1.0',
  cases: {
    /** The edge of a group lies between the fault and the check. */
    'across-lists': { level: 2, since: '0.1.5' },
  },
  isAboutAllRuns: true,
  message:
    'the check was already true before the fault or command and never became false, so `within` proves nothing',
  hint: "Check something that the fault makes false, such as `{ count: leader Role, except: old, is: 1 }`. If it must stay true, replace `within` with a `for` that is longer than the cluster's timeouts.",
  judge: {
    'check-held'(check, context) {
      const { wait, wasAlwaysTrue } = check;
      if (!wait || hasLapsed(check) || isAlreadyNoted(check, context)) return undefined;
      if (!wasAlwaysTrue) return 'refuted';

      if (wait.hasFor || wait.after === 'other') return { isMinor: true };
      return wait.after === 'fault' ? {} : { case: 'across-lists' };
    },

    'answer-held'({ wasAlwaysTrue, isInDoubt }) {
      if (isInDoubt) return undefined;
      return wasAlwaysTrue ? { isMinor: true } : 'refuted';
    },
  },
};

export function examples(): Example[] {
  const wait = { hasFor: false, after: 'fault' } as const;
  const check = {
    kind: 'check-held',
    wasAlwaysTrue: true,
    heldOnlyAtFirst: false,
    doubt: undefined,
    wait,
  } as const;
  const answer = {
    kind: 'answer-held',
    wasAlwaysTrue: true,
    isInDoubt: false,
    restsOnOldLine: false,
  } as const;
  return [
    {
      shows: 'a fault never made the check false',
      observation: check,
      gives: { says: '`within` proves nothing' },
    },
    {
      shows: 'the fault is inside a group, and the check after it',
      observation: { ...check, wait: { ...wait, after: 'fault-across-lists' } },
      gives: { case: 'across-lists', says: 'proves nothing' },
    },
    {
      shows: 'after a command, it only informs',
      observation: { ...check, wait: { ...wait, after: 'other' } },
      gives: { says: 'proves nothing', isMinor: true },
    },
    {
      shows: 'with `for`, it only informs',
      observation: { ...check, wait: { ...wait, hasFor: true } },
      gives: { says: 'proves nothing', isMinor: true },
    },
    {
      shows: 'the check was false for a while',
      observation: { ...check, wasAlwaysTrue: false },
      gives: 'refutation',
    },
    {
      shows: 'a check without `within` claims no recovery',
      observation: { ...check, wait: undefined },
      gives: 'nothing',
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
    {
      shows: 'the answer of a `whenever` was true all along',
      observation: answer,
      gives: { says: 'proves nothing', isMinor: true },
    },
    {
      shows: 'that answer was false before',
      observation: { ...answer, wasAlwaysTrue: false },
      gives: 'refutation',
    },
    {
      shows: 'that answer has a note of its own',
      observation: { ...answer, isInDoubt: true },
      gives: 'nothing',
    },
  ];
}

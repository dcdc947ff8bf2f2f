/**
 * With `since`, a window opens in the past. The check passed only because it was true at that moment, and it is false
 * by the time its step runs. So it says nothing about what has happened since.
 */

import type { Example, Rule } from '../rule.ts';
import { hasLapsed, isAlreadyNoted } from './held-check.ts';

export const heldOnlyAtFirst: Rule = {
  code: 'check/held-only-at-first',
  level: 1,
  since: '0.1.0',
  message: 'the check was true when `since` opened the window, but not after this step started',
  hint: 'Point `since` at a step after which the check is false, or omit it.',
  judge: {
    'check-held': (check, context) => hasLapsed(check) && !isAlreadyNoted(check, context) && {},
  },
};

export function examples(): Example[] {
  const check = {
    kind: 'check-held',
    wasAlwaysTrue: false,
    heldOnlyAtFirst: true,
    doubt: undefined,
    wait: undefined,
  } as const;
  return [
    {
      shows: 'the check is no longer true',
      observation: check,
      gives: { says: 'but not after this step started' },
    },
    {
      shows: 'it is still true',
      observation: { ...check, heldOnlyAtFirst: false },
      gives: 'nothing',
    },
    {
      shows: 'it was true before the last action too, which is another rule',
      observation: { ...check, wasAlwaysTrue: true },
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
      shows: 'a note of a later level does not replace this one',
      observation: { ...check, doubt: { kind: 'counted-only-reads', measure: 'w.ops' } },
      gives: { says: 'but not after' },
    },
  ];
}

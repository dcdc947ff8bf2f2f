/**
 * `fails: expectation` accepts any failed check. If a second check of `eventually` fails too, the expected failure
 * hides it.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A check of `eventually` has failed after the first. */
    'further-failure': {
      check: Text;
      /** The scenario's `fails` accepts any failed check, and names none. */
      isAnyFailureExpected: boolean;
    };
  }
}

export const hiddenFailure: Rule = {
  code: 'check/hidden-failure',
  effect: 'refutes',
  message: '`fails` also hides the failure of `{check}`',
  hint: 'Give the check that is known to fail a `name`, and put that name in `fails.by`.',
  judge: {
    'further-failure': ({ check, isAnyFailureExpected }) =>
      isAnyFailureExpected && { facts: { check } },
  },
};

export function examples(): Example[] {
  const failure = { kind: 'further-failure', check: 'cluster: whole' } as const;
  return [
    {
      shows: '`fails` names no check',
      observation: { ...failure, isAnyFailureExpected: true },
      gives: { says: 'hides the failure of `cluster: whole`' },
    },
    {
      shows: '`fails` names one, so this failure is reported',
      observation: { ...failure, isAnyFailureExpected: false },
      gives: 'nothing',
    },
  ];
}

/**
 * The timeline has steps, but nothing can fail from its first fault on. Such a run shows only that the invariants have
 * held.
 *
 * This is observed only in a strict run of the whole timeline, since a scenario without checks is a normal way to look
 * at a cluster.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'scenario-checks': {
      hasSteps: boolean;
      /** A step that can fail follows the first fault. Without a fault, any such step counts. */
      hasCheckAfterFault: boolean;
      /** It has `fails`, `eventually`, `over-seeds`, or a monitor such as `always`. */
      hasOtherChecks: boolean;
    };
  }
}

export const noChecks: Rule = {
  code: 'check/no-checks',
  effect: 'doubts',
  message: "nothing checks the outcome of the scenario's steps",
  hint: 'Add an `expect` after the fault, or `eventually`.',
  judge: {
    'scenario-checks': ({ hasSteps, hasCheckAfterFault, hasOtherChecks }) =>
      hasSteps && !hasCheckAfterFault && !hasOtherChecks && {},
  },
};

export function examples(): Example[] {
  const checks = {
    kind: 'scenario-checks',
    hasSteps: true,
    hasCheckAfterFault: false,
    hasOtherChecks: false,
  } as const;
  return [
    {
      shows: 'a fault, and nothing after it',
      observation: checks,
      gives: { says: 'nothing checks the outcome' },
    },
    {
      shows: 'an `expect` follows the fault',
      observation: { ...checks, hasCheckAfterFault: true },
      gives: 'nothing',
    },
    {
      shows: '`eventually` is enough',
      observation: { ...checks, hasOtherChecks: true },
      gives: 'nothing',
    },
    {
      shows: 'an empty timeline only starts the cluster',
      observation: { ...checks, hasSteps: false },
      gives: 'nothing',
    },
  ];
}

/**
 * The run has met a bug of the selected release that Quorate does not reproduce, so the real software would have failed
 * where the simulation passes. A bug that depends on a race only can fail, so it leaves the run unknown.
 *
 * Decided in core/runner/verdict/caveat-notes.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'bug-met': { description: Text; isCertain: boolean };
  }
}

export const knownBug: Rule = {
  code: 'check/known-bug',
  effect: 'doubts',
  message: '{bug}',
  hint: 'Avoid the bug, or select a release that fixes it under `software`.',
  judge: {
    'bug-met': ({ description, isCertain }) => ({
      facts: { bug: description },
      isRefutation: isCertain,
    }),
  },
};

export function examples(): Example[] {
  const bug = { kind: 'bug-met', description: 'Hadoop 3.3.5 would fail here' } as const;
  return [
    {
      shows: 'the real release would fail',
      observation: { ...bug, isCertain: true },
      gives: { says: 'Hadoop 3.3.5 would fail here', isRefutation: true },
    },
    {
      shows: 'it only might',
      observation: { ...bug, isCertain: false },
      gives: { says: 'Avoid the bug' },
    },
  ];
}

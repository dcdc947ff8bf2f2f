/**
 * The run has met a bug of the selected release that Quorate does not reproduce, so the real software would have failed
 * where the simulation passes. A bug that depends on a race only can fail, and does not count. Below this rule's level,
 * the run's caveat reports the bug, and there is no note.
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
  level: 3,
  since: '0.1.6',
  message: '{bug}',
  hint: "Avoid the bug, select a release that fixes it under `software`, or turn this note off in the cluster's `without`.",
  judge: {
    'bug-met': ({ description, isCertain }) => isCertain && { facts: { bug: description } },
  },
};

export function examples(): Example[] {
  const bug = { kind: 'bug-met', description: 'Hadoop 3.3.5 would fail here' } as const;
  return [
    {
      shows: 'the real release would fail',
      observation: { ...bug, isCertain: true },
      gives: { says: 'Hadoop 3.3.5 would fail here' },
    },
    {
      shows: 'it only might',
      observation: { ...bug, isCertain: false },
      gives: 'nothing',
    },
  ];
}

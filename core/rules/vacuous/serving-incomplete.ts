/**
 * A client has confirmed `cluster: serving`, but could test only a part of what its system does. For example, YARN has
 * started a container, but the configuration does not say whether MapReduce must work.
 *
 * Decided in core/runner/clients/confirmed-run.ts.
 */

import type { Text } from '../../base/errors/message.ts';
import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** `why` is the client's own account of what it could not test. */
    'serving-partly-tested': { why: Text };
  }
}

export const servingIncomplete: Rule = {
  code: 'check/serving-incomplete',
  effect: 'doubts',
  message: 'a client confirmed only a part of it: {why}',
  hint: 'Correct that. Or test the rest with a command or a workload, and waive this note with `without`.',
  judge: {
    'serving-partly-tested': ({ why }) => ({ facts: { why } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the client has left something out',
      observation: { kind: 'serving-partly-tested', why: 'the job did not finish' },
      gives: { says: 'only a part of it: the job did not finish' },
    },
    {
      shows: 'the client has tested everything',
      scenario: `
        cluster: { hosts: { m1: { roles: [QuorumPeerMain] } } }
        timeline:
          - { expect: { cluster: serving } }
      `,
      gives: 'nothing',
    },
  ];
}

/**
 * A check of a list of processes holds only if it does for all at once. Under `never` or `not`, that is rarely what is
 * meant: one of them has died, and the step passes. The check observes this as a doubt, which counts only if "any of
 * them" would have changed the verdict.
 *
 * Decided in plugins/basics/checks/subject.ts.
 */

import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    'true-for-some-processes': { processes: readonly string[] };
  }
}

export const someProcesses: Rule = {
  code: 'check/some-processes',
  effect: 'doubts',
  message: 'the check requires all listed processes at once, but was true only for {processes}',
  hint: 'Write one check for each process.',
  judge: {
    'true-for-some-processes': ({ processes }) => ({ facts: { processes: processes.join(', ') } }),
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'two of the listed processes are gone',
      observation: { kind: 'true-for-some-processes', processes: ['NameNode', 'DataNode'] },
      gives: { says: 'true only for NameNode, DataNode' },
    },
    {
      shows: 'none of them is gone',
      scenario: `
        timeline: [{ expect: { not: { process: [QuorumPeerMain, sshd], host: m1, is: gone } } }]
      `,
      gives: 'nothing',
    },
  ];
}

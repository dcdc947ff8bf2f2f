/**
 * In a check, `rest` means the hosts that the last fault has spared. Before any fault, that is all hosts, which is not
 * what its author had in mind.
 *
 * The selectors of a `whenever` follow the cluster, so there `rest` may rightly be written before the fault.
 */

import type { Example, Rule } from '../rule.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A check has resolved `rest` while no fault had named a host. */
    'rest-before-fault': { followsCluster: boolean };
  }
}

export const restWithoutFault: Rule = {
  code: 'check/rest-without-fault',
  effect: 'doubts',
  message: 'no fault has named a host yet, so `rest` means all hosts',
  hint: 'Put the check after the fault, or name the hosts. `count` also takes `except: old`.',
  judge: {
    'rest-before-fault': ({ followsCluster }) => !followsCluster && {},
  },
};

export function examples(): Example[] {
  return [
    {
      shows: 'the check keeps those hosts',
      observation: { kind: 'rest-before-fault', followsCluster: false },
      gives: { says: '`rest` means all hosts' },
    },
    {
      shows: 'it will select again after the fault',
      observation: { kind: 'rest-before-fault', followsCluster: true },
      gives: 'nothing',
    },
  ];
}

/**
 * A restart policy has started a member again. That is how a crash-only service recovers, so the note only informs. A
 * member that goes on crashing although no fault is left has not recovered, and refutes the run.
 *
 * Decided in features/services/exits/restarts.ts.
 */

import { msg } from '../../../core/base/errors/message.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';

/** `cut-short`: it was still exiting when the run ended, under a fault, with status 0, or in the last moments. */
export type RestartsOutcome = 'settled' | 'looping' | 'cut-short';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /** `status` is that of the last exit. */
    'member-restarts': {
      role: string;
      host: string;
      count: number;
      status: number;
      outcome: RestartsOutcome;
    };
  }
}

export const memberRestarted: Rule = {
  code: 'check/member-restarted',
  effect: 'informs',
  message: 'the restart policy of {role} on {host} has acted {times}, last after status {status}',
  hint: 'To limit that, check the metric `node.restarts`.',
  judge: {
    'member-restarts'({ role, host, count, status, outcome }) {
      if (outcome === 'cut-short') return undefined;

      const times = count === 1 ? msg`[once] once` : msg`[n-times] ${count} times`;
      if (outcome === 'settled') return { facts: { role, host, times, status } };

      return {
        message: msg`[restart-loop] ${role} on ${host} keeps exiting with status ${status}, and has been restarted ${times}`,
        hint: msg`[read-kept-output] Read its output with \`--keep-logs\`.`,
        isRefutation: true,
      };
    },
  },
};

export function examples(): Example[] {
  const restarts = { kind: 'member-restarts', role: 'Api', host: 'api', status: 1 } as const;
  return [
    {
      shows: 'a crash-only service',
      observation: { ...restarts, count: 2, outcome: 'settled' },
      gives: { says: 'Api on api has acted 2 times, last after status 1' },
    },
    {
      shows: 'a crash loop',
      observation: { ...restarts, count: 9, outcome: 'looping' },
      gives: { says: 'keeps exiting with status 1', isRefutation: true },
    },
  ];
}

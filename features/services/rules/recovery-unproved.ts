/**
 * A container without a healthcheck or a port counts as ready while its process runs. A database that is stuck on its
 * damaged files runs too. Nor does anything show the recovery of a member that is still restarting when the run ends.
 *
 * Decided in features/services/health/recoveries.ts and features/services/exits/restarts.ts.
 */

import { msg } from '../../../core/base/errors/message.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';

declare module '../../../core/base/observation.ts' {
  interface Observations {
    /**
     * A check has taken a member for ready only because its process was running. `missingPorts` says which of its earlier
     * ports it lacks, and is empty if it has had none.
     */
    'unchecked-recovery': { role: string; host: string; missingPorts: string };
  }
}

export const recoveryUnproved: Rule = {
  code: 'check/recovery-unproved',
  effect: 'doubts',
  message:
    'nothing shows that {role} on {host} has recovered: it has no healthcheck, and has opened no declared port',
  hint: 'Give it a `healthcheck` or `expose` in the Compose file, or `states` in the cluster file.',
  judge: {
    'unchecked-recovery'({ role, host, missingPorts }) {
      if (!missingPorts) return { facts: { role, host } };

      return {
        message: msg`[fewer-ports] ${role} on ${host} has only some of its earlier ports: ${missingPorts}`,
        hint: msg`[list-lasting-ports] Give it a \`healthcheck\`, or list the ports that it always opens under \`expose\`, in the cluster file's \`services\`.`,
      };
    },
    'member-restarts'({ role, host, status, outcome }) {
      if (outcome !== 'cut-short') return undefined;

      return {
        message: msg`[still-exiting] ${role} on ${host} was still exiting with status ${status} when the run ended`,
        hint: msg`[heal-and-await] Heal all faults, and then expect \`cluster: whole\`. If it exits by design, waive this note.`,
      };
    },
  },
};

export function examples(): Example[] {
  const member = { role: 'Worker', host: 'w1' };
  return [
    {
      shows: 'a worker after a kill',
      observation: { kind: 'unchecked-recovery', ...member, missingPorts: '' },
      gives: { says: 'nothing shows that Worker on w1 has recovered' },
    },
    {
      shows: 'a port that only a leader opens',
      observation: {
        kind: 'unchecked-recovery',
        ...member,
        missingPorts: 'it does not listen on 2888/tcp',
      },
      gives: { says: 'only some of its earlier ports: it does not listen on 2888/tcp' },
    },
    {
      shows: 'a member that exits while a fault lasts',
      observation: {
        kind: 'member-restarts',
        ...member,
        count: 4,
        status: 1,
        outcome: 'cut-short',
      },
      gives: { says: 'was still exiting with status 1' },
    },
    {
      shows: 'a member that has stopped exiting',
      observation: { kind: 'member-restarts', ...member, count: 4, status: 1, outcome: 'settled' },
      gives: 'nothing',
    },
  ];
}

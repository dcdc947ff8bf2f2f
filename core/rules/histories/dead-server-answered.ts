/**
 * A request to one server succeeded while that server was dead or paused. So the client fails over unseen, or caches
 * its reads, and a final read "from each server" may miss a replica that has lost data.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { findingOfKind } from './audited.ts';

export const deadServerAnswered: Rule = {
  code: 'check/dead-server-answered',
  effect: 'doubts',
  message: 'a request to {server} succeeded at {time}, while that server was dead or paused',
  hint: 'Make each operation ask only the server that it is given, or the final reads may miss a replica. If the client is meant to fail over, waive this note with `without`.',
  judge: {
    'history-audited': (audited) => findingOfKind('dead-server-answered', audited),
  },
};

export function examples(): Example[] {
  const finding = { kind: 'dead-server-answered', server: 'm1', atUs: 9 * SECOND } as const;
  const audited = {
    kind: 'history-audited',
    workload: 'w',
    finding,
    hasHistoryFailed: false,
  } as const;
  return [
    {
      shows: 'a dead server seems to have answered',
      observation: audited,
      gives: { says: 'a request to m1 succeeded at 9 s' },
    },
    {
      shows: 'a history that fails needs no note',
      observation: { ...audited, hasHistoryFailed: true },
      gives: 'nothing',
    },
  ];
}

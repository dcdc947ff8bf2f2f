/**
 * A write began and was acknowledged while every server was dead or paused. No service can do that, so the clients talk
 * to something else, or take an error for a success, and their history says nothing about the service.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { findingOfKind } from './audited.ts';

export const writeWithoutServer: Rule = {
  code: 'check/write-without-server',
  effect: 'doubts',
  message: 'a write was acknowledged at {time}, while every server was dead or paused',
  hint: 'The clients are talking to something else, or take an error for a success. Check the address in each operation, and its `ok`.',
  judge: {
    'history-audited': (audited) => findingOfKind('write-without-server', audited),
  },
};

export function examples(): Example[] {
  const finding = { kind: 'write-without-server', atUs: 9 * SECOND } as const;
  const audited = {
    kind: 'history-audited',
    workload: 'w',
    finding,
    hasHistoryFailed: false,
  } as const;
  return [
    {
      shows: 'a write succeeded without any server',
      observation: audited,
      gives: { says: 'acknowledged at 9 s' },
    },
    {
      shows: 'a history that fails needs no note',
      observation: { ...audited, hasHistoryFailed: true },
      gives: 'nothing',
    },
    {
      shows: "one dead server is another rule's finding",
      observation: { ...audited, finding: { kind: 'dead-server-answered', server: 'm1', atUs: 0 } },
      gives: 'nothing',
    },
  ];
}

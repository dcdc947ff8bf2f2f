/**
 * A server answered reads before the faults, is running, and refuses its final read although the faults are over. It
 * has not recovered, and its copy of the data went unchecked. A deposed leader rightly refuses, so the audit leaves out
 * a server whose place another has taken. The note refutes once the server has had a minute to recover.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { findingOfKind } from './audited.ts';

export const serverNotBack: Rule = {
  code: 'check/server-not-back',
  effect: 'doubts',
  message:
    '{server} answered reads before the faults and is running, but its final read ended with: {why}',
  hint: 'Read its log. If it only needs more time, wait for it before the timeline ends. If it is meant to stop serving, waive this note with `without`.',
  judge: {
    'history-audited': (audited) => findingOfKind('server-not-back', audited),
  },
};

export function examples(): Example[] {
  const finding = {
    kind: 'server-not-back',
    server: 'm2',
    why: 'LOADING',
    hasStoppedServing: true,
  } as const;
  const audited = {
    kind: 'history-audited',
    workload: 'w',
    finding,
    hasHistoryFailed: false,
  } as const;
  return [
    {
      shows: 'a server has not recovered',
      observation: audited,
      gives: { says: 'm2 answered reads before the faults' },
    },
    {
      shows: 'it has had time to',
      observation: { ...audited, finding: { ...finding, isOverdue: true } },
      gives: { says: 'over for more than a minute', isRefutation: true },
    },
    {
      shows: 'a history that fails needs no note',
      observation: { ...audited, hasHistoryFailed: true },
      gives: 'nothing',
    },
  ];
}

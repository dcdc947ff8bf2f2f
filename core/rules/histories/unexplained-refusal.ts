/**
 * A running server that a fault has hit refuses its final read. It may be broken, or a follower that always refuses;
 * the reads before the faults do not say which. Either way, its copy of the data went unchecked.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { findingOfKind } from './audited.ts';

export const unexplainedRefusal: Rule = {
  code: 'check/unexplained-refusal',
  effect: 'doubts',
  message:
    '{server} is running, but may not have recovered, because its final read ended with: {why}',
  hint: 'Read its log. To tell a broken server from a follower that always refuses, let the clients read from every server before the first fault, and heal all faults.',
  judge: {
    'history-audited': (audited) => findingOfKind('unexplained-refusal', audited),
  },
};

export function examples(): Example[] {
  const finding = {
    kind: 'unexplained-refusal',
    server: 'm2',
    why: 'NOT_LEADER',
    hasStoppedServing: false,
  } as const;
  const audited = {
    kind: 'history-audited',
    workload: 'w',
    finding,
    hasHistoryFailed: false,
  } as const;
  return [
    {
      shows: 'nobody had asked the server before',
      observation: audited,
      gives: { says: 'final read ended with: NOT_LEADER' },
    },
    {
      shows: 'a history that fails needs no note',
      observation: { ...audited, hasHistoryFailed: true },
      gives: 'nothing',
    },
  ];
}

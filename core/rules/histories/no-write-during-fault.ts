/**
 * No write was acknowledged after the last fault, and some fault was never healed. A correct service may stay down
 * then, but a service that stays down loses nothing, so the history shows no failover.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { findingOfKind, hasOnlyReads } from './audited.ts';

export const noWriteDuringFault: Rule = {
  code: 'check/no-write-during-fault',
  effect: 'doubts',
  message:
    'no write was acknowledged after {time} ({attempts} tried), and a fault was never healed, so the history does not show a failover',
  hint: 'If the service should survive that fault, give the last step `as: back`, and add `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`. Otherwise, heal the fault, or waive this note with `without`.',
  judge: {
    'history-audited': (audited, context) =>
      !hasOnlyReads(audited.workload, context) && findingOfKind('no-write-during-fault', audited),
  },
};

export function examples(): Example[] {
  const finding = { kind: 'no-write-during-fault', atUs: 9 * SECOND, attempts: 4 } as const;
  const audited = {
    kind: 'history-audited',
    workload: 'w',
    finding,
    hasHistoryFailed: false,
  } as const;
  return [
    {
      shows: 'all later writes have failed',
      observation: audited,
      gives: { says: 'after 9 s (4 tried)' },
    },
    {
      shows: 'a history that fails needs no note',
      observation: { ...audited, hasHistoryFailed: true },
      gives: 'nothing',
    },
    {
      shows: 'a check of the workload has that note already',
      earlier: [{ kind: 'counted-only-reads', measure: 'w.acknowledged' }],
      observation: audited,
      gives: 'nothing',
    },
    {
      shows: 'that of another workload does not count',
      earlier: [{ kind: 'counted-only-reads', measure: 'other.acknowledged' }],
      observation: audited,
      gives: { says: '4 tried' },
    },
  ];
}

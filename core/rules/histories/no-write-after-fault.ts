/**
 * No write was acknowledged after the last fault or heal, although the service should be back: all faults are healed,
 * or affect only a minority. A service that stays down loses nothing, so its history passes.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import { SECOND } from '../../simulator/kernel/time.ts';
import type { Example, Rule } from '../rule.ts';
import { findingOfKind, hasOnlyReads } from './audited.ts';

export const noWriteAfterFault: Rule = {
  code: 'check/no-write-after-fault',
  effect: 'doubts',
  message:
    'no write was acknowledged after the last fault or heal at {time} ({attempts} tried), so the history does not show a recovery',
  hint: 'Give the last step `as: back`, and add `{ expect: { measure: {workload}.acknowledged-writes, since: back, is: at least 5 }, within: 1m }`. If writes are not meant to resume, waive this note with `without`.',
  judge: {
    'history-audited': (audited, context) =>
      !hasOnlyReads(audited.workload, context) && findingOfKind('no-write-after-fault', audited),
  },
};

export function examples(): Example[] {
  const finding = { kind: 'no-write-after-fault', atUs: 9 * SECOND, attempts: 4 } as const;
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
      gives: { says: 'after the last fault or heal at 9 s (4 tried)' },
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

/**
 * The final read of a running server got no clear answer, even after its retries. Whatever that server has lost went
 * unnoticed. This matters to a history that fails too, since its report may lack those losses.
 *
 * Decided in core/timeline/workloads/audit/auditor.ts.
 */

import type { Example, Rule } from '../rule.ts';
import { toFinding } from './audited.ts';

export const unreadServer: Rule = {
  code: 'check/unread-server',
  effect: 'doubts',
  message: 'the data on {server} was not verified, because its final read ended with: {why}',
  hint: "List a refusal under the read's `failed` (in a plugin, throw `RefusedError`), and an answer that means no data under `empty`. Heal partitions before the timeline ends.",
  judge: {
    'history-audited': (audited) => audited.finding.kind === 'unread-server' && toFinding(audited),
  },
};

export function examples(): Example[] {
  const finding = {
    kind: 'unread-server',
    server: 'm2',
    why: 'timed out',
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
      shows: 'the final read has timed out',
      observation: audited,
      gives: { says: 'the data on m2 was not verified' },
    },
    {
      shows: 'a history that fails gets the note too',
      observation: { ...audited, hasHistoryFailed: true },
      gives: { says: 'ended with: timed out' },
    },
    {
      shows: "a clear refusal is another rule's finding",
      observation: { ...audited, finding: { ...finding, kind: 'unexplained-refusal' } },
      gives: 'nothing',
    },
  ];
}

/**
 * What the rules about the audit of a history share. A history that passes is evidence only if it covers the faults and
 * the recovery; audit.ts decides that. A history that fails needs no further evidence, so most of these rules then say
 * nothing.
 */

import { type Facts, isMessage, msg } from '../../base/errors/message.ts';
import type { Observation } from '../../base/observation.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import type { Finding, JudgeContext } from '../rule.ts';
import { onlyReads } from '../workloads/only-reads.ts';
import type { AuditFinding } from './audit.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    'history-audited': { workload: string; finding: AuditFinding; hasHistoryFailed: boolean };
  }
}

/** A server that has had time to recover was seen not to. */
export function toFinding(audited: Observation<'history-audited'>): Finding {
  const facts = factsOfFinding(audited);
  if (!('isOverdue' in audited.finding)) return { facts };

  const hint = msg`[overdue-server] The faults had been over for more than a minute. Read its log.`;
  return { facts, hint, isRefutation: true };
}

function factsOfFinding({ workload, finding }: Observation<'history-audited'>): Facts {
  if ('atUs' in finding) {
    const { kind: _, atUs, ...facts } = finding;
    return { workload, ...facts, time: formatPlainSeconds(atUs) };
  }

  const { server, why, hasStoppedServing } = finding;
  return { workload, server, why, ...(hasStoppedServing && { formerReader: server }) };
}

/** Returns the finding of the rule for this kind, if the history has passed. */
export function findingOfKind(
  kind: AuditFinding['kind'],
  audited: Observation<'history-audited'>,
): Finding | undefined {
  const applies = audited.finding.kind === kind && !audited.hasHistoryFailed;
  return applies ? toFinding(audited) : undefined;
}

/** Whether the note of only-reads.ts already says that the workload's writes are missing. */
export function hasOnlyReads(workload: string, { notes }: JudgeContext): boolean {
  return notes().some(
    ({ code, message }) =>
      code === onlyReads.code && isMessage(message) && message.facts.workload === workload,
  );
}

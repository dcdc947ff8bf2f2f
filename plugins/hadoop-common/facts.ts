/** Predicates on the facts of a failed run, shared by the failure modes of HDFS, YARN and HBase. */

import type { FailureFacts, FaultFacts } from '../../core/plugin/index.ts';

/** Matches a run whose outage was longer than allowed and included a time-out set by one of these keys. */
export function delayedBy(...keys: readonly string[]): (facts: FailureFacts) => boolean {
  return ({ isOverLimit, timeouts }) => isOverLimit && keys.some((key) => timeouts.includes(key));
}

export function faultIs(...kinds: readonly string[]): (fault: FaultFacts) => boolean {
  return ({ kind }) => kinds.includes(kind);
}

export function logsMatch({ logs }: FailureFacts, pattern: RegExp): boolean {
  return logs.some((line) => pattern.test(line));
}

/** Whether the service never recovered, during the fault or after it was healed. */
export function staysDown({ noRecovery }: FailureFacts): boolean {
  return noRecovery === 'during-fault' || noRecovery === 'after-healing';
}

/** Whether the service recovered too late or not at all while the fault lasted. */
export function failsUnderFault({ noRecovery, isOverLimit }: FailureFacts): boolean {
  return isOverLimit || noRecovery === 'during-fault';
}

/** Selects calls from the log, in the same way for tests, the shell and the page. */

import type { CallParty, LoggedCall } from '../../result/call-log.ts';
import { matchesPath } from '../../simulator/host/control/call-faults.ts';
import type { CallOutcome } from '../../simulator/host/system.ts';

export const CALL_OUTCOMES: readonly CallOutcome[] = [
  'answered',
  'error',
  'refused',
  'lost',
  'timed-out',
  'pending',
];

/** A call must match every field that is set. */
export interface CallFilter {
  /** The host of the caller or of the callee. */
  readonly host?: string | undefined;
  /** The role of the caller or of the callee. */
  readonly role?: string | undefined;
  /** The caller's host or role. */
  readonly from?: string | undefined;
  /** The callee's host or role. */
  readonly to?: string | undefined;
  /** `create`, `zookeeper/create` or `zookeeper/*`. */
  readonly method?: string | undefined;
  /** One of the call's paths. `*` stands for any text. */
  readonly path?: string | undefined;
  readonly outcome?: CallOutcome | undefined;
  /** Whether the call has ended with anything but an answer. */
  readonly failed?: boolean | undefined;
}

export function isFailed({ outcome }: LoggedCall): boolean {
  return outcome !== 'answered' && outcome !== 'pending';
}

export function filterCalls<Call extends LoggedCall>(
  calls: readonly Call[],
  filter: CallFilter,
): Call[] {
  const { host, role, from, to, method, path, outcome, failed } = filter;
  return calls.filter(
    (call) =>
      (host === undefined || call.from.host === host || call.to.host === host) &&
      (role === undefined || call.from.role === role || call.to.role === role) &&
      (from === undefined || isNamed(call.from, from)) &&
      (to === undefined || isNamed(call.to, to)) &&
      (method === undefined || hasMethod(call, method)) &&
      (path === undefined || call.paths.some((candidate) => matchesPath(path, candidate))) &&
      (outcome === undefined || call.outcome === outcome) &&
      (failed === undefined || isFailed(call) === failed),
  );
}

function isNamed({ host, role }: CallParty, name: string): boolean {
  return host === name || role === name;
}

function hasMethod({ protocol, method }: LoggedCall, pattern: string): boolean {
  return matchesPath(pattern, pattern.includes('/') ? `${protocol}/${method}` : method);
}

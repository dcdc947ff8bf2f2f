/**
 * The law `timeouts`: a timeout that a report blames really expired while something waited for it, and before its effect.
 * Reports take their timeouts from the trace, so the law is asked of every traced one, even if the run has passed.
 */

import type { LoggedCall } from '../../core/result/call-log.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import type { ScenarioResult } from '../../core/result/result.ts';

interface HostEvent {
  /** In microseconds. */
  readonly time: number;
  readonly host: string;
  readonly pid: number;
  readonly kind: string;
  readonly data: Readonly<Record<string, unknown>>;
}

export interface ObservedRun {
  readonly result: Pick<ScenarioResult, 'failure' | 'expectedFailure'>;
  readonly trace: readonly HostEvent[];
  readonly callLog: { readonly calls: readonly LoggedCall[] };
}

const TIMEOUT = 'process/timed-out';
/** This timeout spans the attempts at all servers, so the first may fail long before it. */
const SPANS_RETRIES = 'not connected to ZooKeeper';

/** Describes each timeout that breaks the law. */
export function falseTimeouts({ result, trace, callLog }: ObservedRun): string[] {
  const expiries = trace.filter(({ kind }) => kind === 'zookeeper/session-expired');
  const traced = trace
    .filter(({ kind }) => kind === TIMEOUT)
    .flatMap((timeout) => {
      const { data, host, time } = timeout;
      const name = `"${data.label}" on ${host} at ${time / 1_000} ms`;
      if (outlivesItsCall(timeout, callLog.calls)) return `${name}: its call had already failed`;
      return hasOtherLimit(timeout, expiries) ? `${name}: the session has another timeout` : [];
    });
  const { causes = [] } = result.failure ?? result.expectedFailure ?? {};
  return [...traced, ...timeoutsAfterEffect(causes)];
}

/** Describes each timeout in a chain of causes that is later than something that it is said to have caused. */
export function timeoutsAfterEffect(causes: readonly CauseLink[]): string[] {
  return causes.flatMap((link, at) => {
    // The chain runs from the failure back to its origin, so the links before this one are its effects.
    const effect = causes.slice(0, at).find(({ timeMs }) => timeMs < link.timeMs);
    return effect && isTimeout(link) ? `"${link.sentence}" follows "${effect.sentence}"` : [];
  });
}

function isTimeout({ messages }: CauseLink): boolean {
  return Object(messages?.sentence?.facts[0]).code === TIMEOUT;
}

/**
 * Whether every call that the timeout guarded had been refused or lost before it expired. A call counts as guarded if
 * the same process started it at the moment when the timer was set. The call log is recorded separately from timers, so
 * it is independent evidence of what a process waited for.
 */
function outlivesItsCall(timeout: HostEvent, calls: readonly LoggedCall[]): boolean {
  if (timeout.data.label === SPANS_RETRIES) return false;
  const armedUs = timeout.time - Number(timeout.data.ms) * 1_000;
  const guarded = calls.filter(
    ({ from, startMs }) => isSameProcess(from, timeout) && Math.round(startMs * 1_000) === armedUs,
  );
  const hasFailedEarlier = ({ outcome, endMs = 0 }: LoggedCall) =>
    (outcome === 'refused' || outcome === 'lost') && Math.round(endMs * 1_000) < timeout.time;
  return guarded.length > 0 && guarded.every(hasFailedEarlier);
}

/** Whether a session timeout reports a duration that none of the sessions that expired at that moment had. */
function hasOtherLimit(timeout: HostEvent, expiries: readonly HostEvent[]): boolean {
  if (timeout.data.key !== 'sessionTimeout') return false;
  const expired = expiries.filter(
    (one) => one.time === timeout.time && isSameProcess(one, timeout),
  );
  return expired.length > 0 && !expired.some(({ data }) => data.timeoutMs === timeout.data.ms);
}

function isSameProcess(a: Pick<LoggedCall['from'], 'host' | 'pid'>, b: HostEvent): boolean {
  return a.host === b.host && a.pid === b.pid;
}

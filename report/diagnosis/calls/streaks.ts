/** Groups the calls that went wrong into streaks, and says how each compares with the healthy cluster. Pure. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import { isFailed } from '../../../core/trace/calls/filter.ts';
import { requestKey, resultKey } from '../../../core/trace/calls/fold.ts';

/** Repeated calls with the same caller (host, role and source line), the same server and the same outcome. */
export interface Streak {
  /** Oldest first. If the server has answered in between, only those after its last answer. */
  readonly calls: readonly LoggedCall[];
  /** Who has answered this request of the caller since the streak began to fail for good. */
  readonly answeredBy: 'nobody' | 'another server' | 'this server';
  /** Whether the same error occurred while the cluster was healthy. For a built-in program, the path may differ. */
  readonly isRoutine: boolean;
  /** The longest time between two attempts since the server's last answer, however they failed. */
  readonly pauseMs?: number;
  /** Set for a single call that took far longer than is usual for its method. */
  readonly waitedMs?: number;
}

export interface RunPeriods {
  /** The start of the timeline. Before it, daemons start one by one and cannot reach each other. */
  readonly startedMs: number;
  /** The first fault, or else the first step that acts or fails. */
  readonly healthyUntilMs: number;
  readonly endMs: number;
}

export const MIN_LONG_WAIT_MS = 2_000;
/** A wait is long if it takes this many times as long as the method usually does. So a long poll is not. */
const LONG_WAIT_FACTOR = 3;

export function findStreaks(calls: readonly LoggedCall[], periods: RunPeriods): Streak[] {
  const requests = calls.filter(({ isNotification }) => !isNotification);
  const routine = routineErrors(requests, periods);
  const callsByCaller = groupBy(
    requests,
    (call) => `${call.from.host} ${call.from.role} ${purposeKey(call)}`,
  );
  return [
    ...callsByCaller.flatMap((attempts) => failedStreaks(attempts, routine)),
    ...longWaits(requests, periods),
  ].filter(({ calls }) => (calls.at(-1)!.endMs ?? periods.endMs) >= periods.healthyUntilMs);
}

/**
 * Like `requestKey`, but ignores paths without a leading `/`. The first argument of a plugin's RPC is logged as its
 * path, but is often just a data key that differs from call to call.
 */
export function purposeKey(call: LoggedCall): string {
  return requestKey({ ...call, paths: call.paths.filter((path) => path.startsWith('/')) });
}

/** Identifies an error regardless of the method, since a standby gives the same error for every method. */
function errorKey(call: LoggedCall): string {
  return `${call.to.role} ${purposeKey({ ...call, method: '' })} ${resultKey(call)}`;
}

/**
 * Returns the keys of the errors that the healthy cluster had, each with and without its paths. During startup only
 * error responses count, since daemons that cannot reach each other yet say nothing about normal operation.
 */
function routineErrors(calls: readonly LoggedCall[], periods: RunPeriods): Set<string> {
  const isWhileHealthy = ({ startMs, endMs = Infinity, outcome }: LoggedCall) =>
    endMs < periods.healthyUntilMs && (outcome === 'error' || startMs >= periods.startedMs);
  return new Set(
    calls
      .filter((call) => isFailed(call) && isWhileHealthy(call))
      .flatMap((call) => [errorKey(call), errorKey({ ...call, paths: [] })]),
  );
}

/**
 * Makes one streak for each server, result and source line. For example, one server's
 * `refused, answered, refused, refused` gives a streak of the last two calls.
 * @param attempts one caller's calls for one purpose
 */
function failedStreaks(attempts: readonly LoggedCall[], routine: ReadonlySet<string>): Streak[] {
  const failed = attempts.filter((call) => isFailed(call) && !call.hasCallerEnded);
  const answered = attempts.filter(({ outcome }) => outcome === 'answered');

  return groupBy(failed, streakKey).map((alike) => {
    const last = alike.at(-1)!;
    const sinceMs = previousAnswerMs(last, answered);
    const isSinceAnswer = ({ startMs }: LoggedCall) =>
      startMs >= sinceMs && startMs <= last.startMs;
    const calls = alike.filter(isSinceAnswer);

    return {
      calls,
      answeredBy: whoAnswered(calls, answered),
      isRoutine: routine.has(errorKey(last.place ? last : { ...last, paths: [] })),
      pauseMs: longestPauseMs(toSameServer(last, failed).filter(isSinceAnswer)),
    };
  });
}

function streakKey(call: LoggedCall): string {
  return `${serverKey(call)} ${resultKey(call)} ${call.place?.line}`;
}

function toSameServer(call: LoggedCall, calls: readonly LoggedCall[]): LoggedCall[] {
  return calls.filter((candidate) => serverKey(candidate) === serverKey(call));
}

/** The start of the last earlier call that the same server answered, or else the start of the run. */
function previousAnswerMs(call: LoggedCall, answered: readonly LoggedCall[]): number {
  return (
    toSameServer(call, answered).findLast(({ startMs }) => startMs < call.startMs)?.startMs ?? 0
  );
}

function whoAnswered(
  failures: readonly LoggedCall[],
  answered: readonly LoggedCall[],
): Streak['answeredBy'] {
  const last = failures.at(-1)!;
  if (hasCallSince(toSameServer(last, answered), last.startMs)) return 'this server';

  // A caller that uses several servers may get its last response from another server just before this one fails
  // again. So count responses from the last failure but one.
  const lastButOne = failures.at(-2) ?? last;
  return hasCallSince(answered, lastButOne.startMs) ? 'another server' : 'nobody';
}

function hasCallSince(calls: readonly LoggedCall[], sinceMs: number): boolean {
  const last = calls.at(-1);
  return last !== undefined && last.startMs >= sinceMs;
}

function longestPauseMs(calls: readonly LoggedCall[]): number {
  return calls.reduce(
    (longest, { startMs }, at) => Math.max(longest, startMs - (calls[at - 1]?.startMs ?? startMs)),
    0,
  );
}

/** It does not matter which server of an ensemble a ZooKeeper client uses. */
function serverKey({ protocol, to }: LoggedCall): string {
  return protocol === 'zookeeper' ? '' : `${to.host}:${to.port}`;
}

/** Makes a streak of each unusually slow call. If a method was never answered, `MIN_LONG_WAIT_MS` alone decides. */
function longWaits(calls: readonly LoggedCall[], { endMs }: RunPeriods): Streak[] {
  const lengthMs = (call: LoggedCall) => (call.endMs ?? endMs) - call.startMs;
  const waits = calls.filter((call) => !isFailed(call) || call.hasCallerEnded);

  return groupBy(waits, ({ protocol, method }) => `${protocol}/${method}`).flatMap((sameMethod) => {
    const slowCalls = sameMethod.filter((call) => lengthMs(call) >= MIN_LONG_WAIT_MS);
    if (slowCalls.length === 0) return [];

    const usualMs = upperQuartile(
      sameMethod.filter(({ outcome }) => outcome === 'answered').map(lengthMs),
    );

    return slowCalls
      .filter((call) => lengthMs(call) > LONG_WAIT_FACTOR * usualMs)
      .map((call): Streak => {
        const answeredBy = call.outcome === 'answered' ? 'this server' : 'nobody';
        return {
          calls: [call],
          answeredBy,
          isRoutine: false,
          waitedMs: lengthMs(call),
        };
      });
  });
}

function upperQuartile(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * 0.75)] ?? 0;
}

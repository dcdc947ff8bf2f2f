/**
 * Picks the calls that best explain a failure. A call's score is the `WEIGHT` of what went wrong, multiplied by how
 * closely its process is tied to the failed check (`LINK`). The functions are pure.
 *
 * A call is shown only if it reaches `MIN_SCORE`. For example, a `mishap` (5) is enough in a process that the check
 * names (4), but not in one that is merely affected (2). So changing a weight changes which calls appear, as well as
 * their order. A call with a `place` comes from the user's code. See also `Streak` and `Subject`.
 */

import { groupBy, maxBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CallParty, FailingCall, LoggedCall } from '../../../core/result/call-log.ts';
import { isFailed } from '../../../core/trace/calls/filter.ts';
import { resultKey } from '../../../core/trace/calls/fold.ts';
import { findStreaks, purposeKey, type RunPeriods, type Streak } from './streaks.ts';
import { isSame, LINK, type Subject } from './subjects.ts';

export interface RankSources extends RunPeriods {
  readonly subjects: readonly Subject[];
  /** The daemons that are gone, paused or without power. */
  readonly down: readonly CallParty[];
  /** The moments at which a fault fired in a process. */
  readonly hits: readonly {
    readonly host: string;
    readonly pid: number;
    readonly timeMs: number;
  }[];
  readonly hasFaults: boolean;
  /** The roles that are known to wait in one `await` for long. */
  readonly waiting: readonly CallParty[];
  isDaemon(role: string): boolean;
}

interface Candidate {
  readonly calls: readonly LoggedCall[];
  readonly score: number;
  readonly waitedMs?: number | undefined;
}

/** Candidates that are shown as one entry. */
interface CandidateGroup {
  readonly alike: readonly Candidate[];
  readonly best: Candidate;
  /** The last call of `best`. */
  readonly call: LoggedCall;
}

/** The facts that decide the weight of a streak. */
interface StreakTraits {
  /** No server has answered the request since. */
  readonly isUnanswered: boolean;
  /** The caller was still trying when it violated the check or exited, or else at the end. */
  readonly isRetrying: boolean;
  readonly wasSlow: boolean;
  /** The call ended just before the caller violated the check or exited. */
  readonly precedesFailure: boolean;
}

const WEIGHT = {
  /** The server keeps answering with an error. */
  keepsErring: 12,
  /** The call keeps failing, or is still unanswered. */
  keepsFailing: 10,
  /** A fault hit this call, or the process acted on its answer at once. */
  trigger: 9,
  /** The call failed just before the process violated the check or exited. */
  lastFailure: 8,
  /** The call got an error, and no later attempt succeeded. */
  rejected: 7,
  /** The call was slow, or fails at only one of the servers, or at a server that is down. */
  hindered: 6,
  /** The call failed once or twice, which the caller may have handled wrongly. */
  mishap: 5,
  /** A successful call that a stuck role keeps repeating, or that was the role's last. */
  idle: 5,
  /** The call was refused for a while. */
  postponed: 3,
  none: 0,
} as const;
/**
 * Lowers the score of a failed `connect`. The request that needed the connection should rank higher, since it has a
 * path and a source line.
 */
const HANDSHAKE_SHARE = 0.6;

const MIN_SCORE = 12;
const MAX_CALLS = 5;
/** A caller counts as still retrying if its last attempt is no older than this plus twice its longest pause. */
const MAX_PAUSE_MS = 5_000;
/** A call this long before an event may have led to it. */
const MAX_REACTION_MS = 1_000;

/** Returns the calls to show, best first. On a tie, the calls that began earlier come first. */
export function rankCalls(calls: readonly LoggedCall[], sources: RankSources): FailingCall[] {
  const groups = groupCandidates(findCandidates(calls, sources)).sort(byScoreThenStart);

  // Show one entry for all methods that fail for the same reason, and one for all the ways in which the same request
  // goes unanswered.
  const onePerReason = uniqueBy(groups, ({ call }) => reasonKey(call));
  const onePerAttempt = uniqueBy(onePerReason, ({ call }) => attemptKey(call));

  return onePerAttempt.slice(0, MAX_CALLS).map(toFailingCall);
}

function findCandidates(calls: readonly LoggedCall[], sources: RankSources): Candidate[] {
  const answeredDuties = new Set(
    calls.filter(({ outcome }) => outcome === 'answered').map(dutyKey),
  );
  const failed = findStreaks(calls, sources).map((streak) => {
    const leastScore = hasBroken(streak, answeredDuties, sources) ? MIN_SCORE : 0;
    return { ...streak, score: Math.max(scoreOf(streak, sources), leastScore) };
  });
  const answered = sources.subjects.flatMap((subject) => lastAnswered(subject, calls, sources));

  return [...failed, ...answered].filter(({ score }) => score >= MIN_SCORE);
}

function groupCandidates(candidates: readonly Candidate[]): CandidateGroup[] {
  return groupBy(candidates, ({ calls }) => kindKey(calls.at(-1)!)).map((alike) => {
    const best = maxBy(alike, ({ score }) => score)!;
    return { alike, best, call: best.calls.at(-1)! };
  });
}

function byScoreThenStart({ best: a }: CandidateGroup, { best: b }: CandidateGroup): number {
  return b.score - a.score || a.calls[0]!.startMs - b.calls[0]!.startMs;
}

/** A daemon's request that used to be answered, and fails up to the end, is shown whatever the check is about. */
function hasBroken(
  streak: Streak,
  answeredDuties: ReadonlySet<string>,
  sources: RankSources,
): boolean {
  const last = streak.calls.at(-1)!;
  if (!sources.isDaemon(last.from.role!) || streak.isRoutine) return false;
  // Built-in daemons go on calling a peer that is down by design.
  if (!last.place && isToDown(last, sources)) return false;
  return (
    answeredDuties.has(dutyKey(last)) &&
    streak.answeredBy === 'nobody' &&
    isOngoing(streak, sources.endMs)
  );
}

function scoreOf(streak: Streak, sources: RankSources): number {
  const last = streak.calls.at(-1)!;
  const caller = sources.subjects.find(
    (subject) => isSame(subject, last.from) && (last.endMs ?? Infinity) >= (subject.sinceMs ?? 0),
  );
  const link = linkOf(streak, caller, sources);

  if (streak.isRoutine) return weightOfRoutineError(streak, caller, sources) * link;

  const faultScore = isHit(last, sources) ? WEIGHT.trigger * Math.max(link, LINK.affected) : 0;
  const share = last.method === 'connect' && last.outcome !== 'error' ? HANDSHAKE_SHARE : 1;
  return share * Math.max(faultScore, weightOf(streak, caller, sources) * link);
}

/**
 * The cluster had this error from the start, so it is usually noise. It matters if a stuck role keeps repeating the
 * call, or if no fault was injected, in which case the cluster may never have worked.
 */
function weightOfRoutineError(
  streak: Streak,
  caller: Subject | undefined,
  sources: RankSources,
): number {
  if (streak.answeredBy !== 'nobody' || !isOngoing(streak, sources.endMs)) return WEIGHT.none;
  if (sources.hasFaults) return caller?.isStuck ? WEIGHT.hindered : WEIGHT.none;

  const isCloselyLinked = linkOf(streak, caller, sources) > LINK.affected;
  return isCloselyLinked && caller?.actedMs === undefined ? WEIGHT.hindered : WEIGHT.none;
}

/** Classifies a streak. The first rule that applies wins. */
function weightOf(streak: Streak, caller: Subject | undefined, sources: RankSources): number {
  const last = streak.calls.at(-1)!;
  const traits = traitsOf(streak, caller?.actedMs, sources.endMs);
  const { isUnanswered, isRetrying, wasSlow, precedesFailure } = traits;

  const hasHung = wasSlow && isUnanswered;
  if (isToDown(last, sources) && !hasHung) return weightWithCalleeDown(traits, caller);
  if (isUnanswered && isRetrying)
    return last.outcome === 'error' ? WEIGHT.keepsErring : WEIGHT.keepsFailing;

  // It is a client's job to retry and to fail over.
  if (!isUnanswered && !wasSlow && !sources.isDaemon(last.from.role!)) return WEIGHT.none;
  if (precedesFailure) return WEIGHT.lastFailure;
  // A command that was stopped while it waited, as by `timeout`, has failed by that wait.
  if (last.hasCallerEnded) return caller?.sinceMs === undefined ? WEIGHT.none : WEIGHT.keepsFailing;

  return weightAfterMovingOn(streak, traits);
}

function traitsOf(streak: Streak, actedMs: number | undefined, endMs: number): StreakTraits {
  const last = streak.calls.at(-1)!;
  return {
    isUnanswered: streak.answeredBy === 'nobody',
    isRetrying: isOngoing(streak, actedMs ?? endMs),
    wasSlow: streak.waitedMs !== undefined || last.outcome === 'timed-out',
    precedesFailure: actedMs !== undefined && ledTo(last, actedMs),
  };
}

/** Calls to a daemon that is down fail as a matter of course. They count only if the caller cannot do without it. */
function weightWithCalleeDown(traits: StreakTraits, caller: Subject | undefined): number {
  const isCallerNeeded = caller !== undefined && caller.link >= LINK.needed;
  const isBlocked = traits.isUnanswered && traits.isRetrying && isCallerNeeded;
  return isBlocked || traits.precedesFailure ? WEIGHT.hindered : WEIGHT.none;
}

/** Weighs a streak whose caller has got its answer, or has given up. */
function weightAfterMovingOn(
  streak: Streak,
  { isUnanswered, isRetrying, wasSlow }: StreakTraits,
): number {
  const last = streak.calls.at(-1)!;
  if (isUnanswered && last.outcome === 'error') return WEIGHT.rejected;
  if (wasSlow || (isRetrying && streak.answeredBy === 'another server')) return WEIGHT.hindered;

  // Built-in daemons recover from a failed call by design, but the user's code may have mishandled it.
  const isFromUserCode = last.place !== undefined;
  if (!isUnanswered && !isFromUserCode) return WEIGHT.none;

  return last.outcome === 'refused' && !isLeftOut(streak) ? WEIGHT.postponed : WEIGHT.mishap;
}

/** Whether the user's code has gone on with other servers, and without this one. */
function isLeftOut({ calls, answeredBy }: Streak): boolean {
  return calls.at(-1)!.place !== undefined && answeredBy === 'another server';
}

/**
 * Whether the callee is down. If nothing ever listened on the port, its role is unknown, and any daemon of that host
 * counts.
 */
function isToDown({ to }: LoggedCall, { down }: RankSources): boolean {
  return down.some(({ host, role }) => host === to.host && (to.role ?? role) === role);
}

/**
 * How closely a call is tied to the check: the caller's link, or one level below the callee's if that is higher. A
 * daemon's call gets at least `LINK.none`, whereas an unrelated client's gets 0.
 */
function linkOf(streak: Streak, caller: Subject | undefined, sources: RankSources): number {
  const call = streak.calls.at(-1)!;
  const callee = sources.subjects.find((subject) => isSame(subject, call.to));
  // Failed calls to a daemon that is down or has not started do not explain why it is, so they do not count against it.
  const isOwnFailure =
    (call.outcome !== 'refused' || isLeftOut(streak)) && !isToDown(call, sources);
  const calleeLink = callee && isOwnFailure ? callee.link - 1 : 0;
  const leastLink = sources.isDaemon(call.from.role!) ? LINK.none : 0;
  return Math.max(caller?.link ?? 0, calleeLink, leastLink);
}

function isOngoing({ calls, pauseMs = 0 }: Streak, untilMs: number): boolean {
  const { endMs } = calls.at(-1)!;
  if (endMs === undefined) return true;
  return calls.length > 1 && untilMs - endMs <= 2 * pauseMs + MAX_PAUSE_MS;
}

function ledTo({ endMs = Infinity }: LoggedCall, eventMs: number): boolean {
  return endMs <= eventMs && endMs >= eventMs - MAX_REACTION_MS;
}

function isHit({ from, startMs, endMs = Infinity }: LoggedCall, { hits }: RankSources): boolean {
  return hits.some(
    ({ host, pid, timeMs }) =>
      host === from.host && pid === from.pid && startMs <= timeMs && timeMs <= endMs,
  );
}

/**
 * Returns the last successful calls of a user's role. A bug need not involve a failed call: the role may react wrongly
 * to a response, or keep polling although it has the response that it needs.
 */
function lastAnswered(
  subject: Subject,
  log: readonly LoggedCall[],
  sources: RankSources,
): Candidate[] {
  const { actedMs, isStuck, link, role } = subject;
  if (!sources.isDaemon(role) || (actedMs === undefined && !isStuck)) return [];

  const ownCalls = log.filter(
    ({ from, place, endMs = Infinity }) =>
      place && isSame(from, subject) && endMs <= (actedMs ?? sources.endMs),
  );
  const last = maxBy(ownCalls.toReversed(), ({ endMs }) => endMs!);
  if (!last || isFailed(last)) return [];
  if (actedMs !== undefined) {
    const weight = last.endMs === actedMs ? WEIGHT.trigger : WEIGHT.idle;
    return ledTo(last, actedMs) ? [{ calls: [last], score: weight * link }] : [];
  }

  const isPolling = last.endMs! >= sources.endMs - MAX_PAUSE_MS;
  if (!isPolling && sources.waiting.some((daemon) => isSame(daemon, subject))) return [];

  return [{ calls: repeatsUpTo(last, ownCalls), score: WEIGHT.idle * link }];
}

/** The unbroken series of the same successful request, from one process to one host, that ends with `last`. */
function repeatsUpTo(last: LoggedCall, calls: readonly LoggedCall[]): LoggedCall[] {
  // A call that began later may have ended earlier, and in another way.
  const upToLast = calls.slice(0, calls.indexOf(last) + 1);
  const requests = upToLast.filter((call) => purposeKey(call) === purposeKey(last));

  const lastBreak = requests.findLastIndex(
    (call) => isFailed(call) || call.to.host !== last.to.host || call.from.pid !== last.from.pid,
  );
  return requests.slice(lastBreak + 1);
}

/** Equal for the same request by the same role, on any host and with any result. */
function dutyKey(call: LoggedCall): string {
  return `${call.from.role} ${purposeKey(call)}`;
}

/** Equal for calls that are counted together in one entry. Their hosts may differ. */
function kindKey(call: LoggedCall): string {
  return `${reasonKey(call)} ${purposeKey(call)} ${call.place?.line}`;
}

/** Equal for the same request from the same line, if it got the same reply, or no reply for whatever reason. */
function attemptKey(call: LoggedCall): string {
  const hasReply = call.outcome === 'answered' || call.outcome === 'error';
  return `${call.from.role} ${purposeKey(call)} ${call.place?.line} ${hasReply && resultKey(call)}`;
}

/** Equal for calls between the same two roles that ended in the same way, whatever they requested. */
function reasonKey(call: LoggedCall): string {
  const callee = call.to.role ?? call.to.port;
  const result = resultKey(call.error ? { ...call, outcome: 'error' } : call);
  return `${call.from.role} ${callee} ${result}`;
}

function toFailingCall({ alike, best, call }: CandidateGroup): FailingCall {
  const calls = unique(alike.flatMap(({ calls }) => calls));
  const fromHosts = unique(calls.map(({ from }) => from.host)).sort(byName);
  const toHosts = unique(calls.map(({ to }) => to.host)).sort(byName);
  return {
    ...call,
    count: calls.length,
    firstMs: calls.reduce((first, { startMs }) => Math.min(first, startMs), Infinity),
    ...(fromHosts.length > 1 && { fromHosts }),
    ...(toHosts.length > 1 && { toHosts }),
    ...(best.waitedMs !== undefined && { waitedMs: best.waitedMs }),
  };
}

/** Puts `w9` before `w10`. */
function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

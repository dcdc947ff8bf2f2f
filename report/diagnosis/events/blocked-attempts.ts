/** Finds operations that a process attempted but that a lasting condition, such as a cut link, blocked. */

import { maxBy } from '../../../core/base/util/lists.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { HostProgram, TraceIndex } from './trace-index.ts';

export interface BlockedAttempt {
  /** The events of the attempt, newest first. The oldest is the event that `obstacle` blocked. */
  readonly attempt: readonly TraceRecord[];
  readonly obstacle: TraceRecord;
}

/** The maximum number of events in one attempt. */
const MAX_ATTEMPT_EVENTS = 20;

/** How many of the last events are searched for the source of a livelock. */
const LIVELOCK_WINDOW = 200;
/** The busiest process is blamed for a livelock only if its last event is less than this long before the limit. */
const MAX_LIVELOCK_GAP_US = 100_000;

/**
 * Returns the blocked attempts, oldest first. `since` is in microseconds.
 *
 * From each important event of the actor, it walks back through the events that triggered it, for as long as they are
 * the actor's own. The walk ends at the first event with an obstacle, and counts only if that obstacle lasts.
 */
export function blockedAttempts(
  traceIndex: TraceIndex,
  actor: HostProgram,
  since = 0,
): BlockedAttempt[] {
  const { origins, disturbances, sources } = traceIndex;
  // Count non-daemon processes on the same host as part of the attempt, since the daemon may run scripts.
  const isByActor = (record: TraceRecord) =>
    traceIndex.isEventOf(record, actor) ||
    (record.lane === actor.lane && !traceIndex.isDaemon(record));

  return sources.trace.flatMap((record) => {
    if (record.time < since || !traceIndex.isEventOf(record, actor)) return [];
    if (traceIndex.importanceOf(record) !== 'high') return [];

    const attempt: TraceRecord[] = [];
    let event: TraceRecord | undefined = record;
    while (event && isByActor(event) && attempt.length < MAX_ATTEMPT_EVENTS) {
      attempt.push(event);
      const obstacle = origins.obstacleOf(event);
      if (obstacle) return disturbances.lasts(obstacle) ? [{ attempt, obstacle }] : [];
      event = origins.trigger(event);
    }
    return [];
  });
}

/**
 * Returns the longest blocked attempt that the process retried (the latest on a tie), such as a ZKFC's failed fencing.
 * Ignores attempts that consist only of time-outs, since many daemons also wait for peers that they do not need.
 */
export function retriedAttempt(
  traceIndex: TraceIndex,
  actor: HostProgram,
): BlockedAttempt | undefined {
  const isAction = (record: TraceRecord) =>
    traceIndex.importanceOf(record) === 'high' && record.kind !== EVENT_KIND.timeout;
  const actions = traceIndex.sources.trace.filter(
    (record) => traceIndex.isEventOf(record, actor) && isAction(record),
  );

  // An attempt was retried if the process's next action is of a kind that it had already performed between the
  // obstacle's start and the attempt's last event. In other words, it has begun the same sequence again.
  const isRetried = ({ attempt: [last], obstacle }: BlockedAttempt) => {
    const next = actions[actions.indexOf(last!) + 1];
    const isEarlierOfNextKind = ({ kind, time }: TraceRecord) =>
      kind === next?.kind && time >= obstacle.time && time < last!.time;
    return actions.some(isEarlierOfNextKind);
  };

  const retried = blockedAttempts(traceIndex, actor).filter(
    (blocked) => isAction(blocked.attempt[0]!) && isRetried(blocked),
  );
  return maxBy(retried.reverse(), ({ attempt }) => attempt.length);
}

/** Returns the last event of the livelocked process, which need not be the process that hit the limit. */
export function findLivelockEvent(traceIndex: TraceIndex, limit: TraceRecord): TraceRecord {
  const recentEvents = traceIndex.sources.trace
    .filter(({ time }) => time <= limit.time)
    .slice(-LIVELOCK_WINDOW);
  const counts = new Map<string, number>();
  const processOf = ({ lane, pid }: TraceRecord) => `${lane}/${pid}`;
  for (const record of recentEvents)
    counts.set(processOf(record), (counts.get(processOf(record)) ?? 0) + 1);
  const maxCount = Math.max(...counts.values());
  // A loop that emits no events is not counted above. Fall back to the limit event, which names its process.
  const busiest = recentEvents.findLast((record) => counts.get(processOf(record)) === maxCount);
  if (!busiest || busiest.pid === 0) return limit;

  const isRecent = limit.time - busiest.time < MAX_LIVELOCK_GAP_US;
  return isRecent ? busiest : limit;
}

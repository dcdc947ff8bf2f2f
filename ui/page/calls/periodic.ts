/** Recognises periodic calls by their timing, so that a plugin need not declare its heartbeats. */

import { groupBy } from '../../../core/base/util/lists.ts';
import { requestKey } from '../../../core/trace/calls/fold.ts';
import type { CallEntry, DiagramEntries } from './entries.ts';
import { countChanges } from './repeats.ts';

/** The interval between two consecutive calls of the same kind from one process to one server. */
interface Gap {
  readonly before: CallEntry;
  readonly after: CallEntry;
  readonly ms: number;
}

const MIN_PERIODS = 3;
/** A series must last this long to count as periodic rather than as a burst. */
const MIN_DURATION_MS = 2_000;
/** Less frequent calls never count as periodic. They take few rows, and are often retries that explain a failure. */
const MAX_PERIOD_MS = 10_500;
/** A gap counts as one period if it differs by less than this factor. */
const TOLERANCE = 1.5;
const MIN_STEADY_SHARE = 2 / 3;

/**
 * Returns the calls of each kind that succeeds at regular intervals. Intervals that span a step, a fault or a state
 * change do not count; otherwise a scenario that repeats a failover would make the failover's calls look periodic.
 */
export function findPeriodicCalls({ calls, banners }: DiagramEntries): CallEntry[][] {
  const bannersMs = banners.map(({ timeMs }) => timeMs).sort((a, b) => a - b);
  const isUnprompted = ({ before, after }: Gap) =>
    countChanges(before, bannersMs) === countChanges(after, bannersMs);
  const isPeriodic = (similarCalls: readonly CallEntry[]) => {
    const periods = groupBy(similarCalls, partiesKey).flatMap(steadyPeriods);
    return periods.filter(isUnprompted).length >= MIN_PERIODS;
  };
  return groupBy(calls, kindOf).filter(isPeriodic);
}

/** Equal for the same request between the same roles, on any hosts. */
function kindOf(call: CallEntry): string {
  return `${call.caller.role} ${call.callee.role} ${requestKey(call)}`;
}

function partiesKey({ from, to }: CallEntry): string {
  return `${from.host} ${from.pid} ${to.host} ${to.port}`;
}

/** The gaps of about the usual length, or none if the pace is not steady. */
function steadyPeriods(calls: readonly CallEntry[]): Gap[] {
  const gaps = calls
    .slice(1)
    .map((after, at) => ({ before: calls[at]!, after, ms: after.timeMs - calls[at]!.timeMs }))
    .filter(({ before, after }) => before.outcome === 'answered' && after.outcome === 'answered')
    .filter(({ ms }) => ms <= MAX_PERIOD_MS);
  const usualMs = usualGapMs(gaps);
  const periods = gaps.filter(({ ms }) => ms > usualMs / TOLERANCE && ms < usualMs * TOLERANCE);
  const neededMs = Math.max(MIN_DURATION_MS, MIN_STEADY_SHARE * totalMs(gaps));
  return periods.length >= MIN_PERIODS && totalMs(periods) >= neededMs ? periods : [];
}

/** The median, weighted by length, because one period may have several calls in quick succession. */
function usualGapMs(gaps: readonly Gap[]): number {
  let remainingMs = totalMs(gaps) / 2;
  for (const { ms } of gaps.toSorted((a, b) => a.ms - b.ms)) {
    remainingMs -= ms;
    if (remainingMs <= 0) return ms;
  }
  return 0;
}

function totalMs(gaps: readonly Gap[]): number {
  return gaps.reduce((sum, { ms }) => sum + ms, 0);
}

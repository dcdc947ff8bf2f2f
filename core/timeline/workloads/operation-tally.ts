/**
 * Running totals of a workload's ended operations within one extent. Times are in microseconds.
 *
 * A watched measure is read after every event, so a read must not scan the history. A tally therefore counts each
 * operation once, after it has ended. That is correct as long as the extent changes only in the future: whether an
 * ended operation counts depends on the periods up to its end, and on nothing later. Under `since: cut`, the period
 * 10 s to 12 s becomes 10 s to 13 s, and the tally goes on. Any other change needs a new tally.
 */

import type { Period } from '../../plugin/declarations/workload.ts';
import {
  type LoggedOperation,
  type OperationSubject,
  type Outage,
  periodLength,
} from './subject.ts';

/** The periods of a run over which a measure is computed. */
export interface MeasureExtent {
  readonly periods: readonly Period[];
  /** `touching` counts operations that overlap a period, `inside` only those contained in one. */
  readonly counted: 'all' | 'touching' | 'inside';
  readonly now: number;
}

interface PeriodTally {
  /** The last success in the period, or else its start. */
  gapFrom: number;
  longestGap: Period;
  /** Of each subject's ended outages, the one that overlaps the period most. */
  readonly longestOutages: Map<OperationSubject, Outage>;
}

const NO_GAP: Period = { from: 0, to: 0 };
/** More new latencies than this are cheaper to sort with the others than to insert one by one. */
const MAX_INSERTIONS = 100;

export class OperationTally {
  readonly counts = { acknowledged: 0, failed: 0, unknown: 0 };
  /** Of the acknowledged operations: the writes, and those that the workload has not declared as reads or writes. */
  readonly writes = { declared: 0, undeclared: 0 };
  timeouts = 0;
  /** The subjects with an acknowledged operation. */
  readonly served = new Set<OperationSubject>();
  private readonly periodTallies: PeriodTally[] = [];
  private readonly sortedLatencies: number[] = [];
  private readonly newLatencies: number[] = [];
  private nextIndex: number;

  /** @param ended all ended operations of the workload, in the order of their ends. The list grows */
  constructor(
    private readonly ended: readonly LoggedOperation[],
    private extent: MeasureExtent,
  ) {
    const from = extent.counted === 'all' ? 0 : (extent.periods[0]?.from ?? Infinity);
    this.nextIndex = ended.findLastIndex(({ endedAt }) => endedAt! < from) + 1;
  }

  /** Whether the extent agrees with this tally's own, up to the time of the last update. */
  canAdvanceTo({ periods, counted }: MeasureExtent): boolean {
    const { extent } = this;
    if (counted !== extent.counted || periods.length < extent.periods.length) return false;

    return periods.every(({ from, to }, at) => {
      const known = extent.periods[at];
      if (!known) return from > extent.now;
      return from === known.from && Math.min(to, extent.now) === known.to;
    });
  }

  advanceTo(extent: MeasureExtent): void {
    const { ended, periodTallies } = this;
    this.extent = extent;
    for (const { from } of extent.periods.slice(periodTallies.length))
      periodTallies.push({ gapFrom: from, longestGap: NO_GAP, longestOutages: new Map() });

    for (; this.nextIndex < ended.length; this.nextIndex++) this.add(ended[this.nextIndex]!);
  }

  /** The longest time without a success within one period. */
  get longestGap(): Period {
    return this.extent.periods
      .flatMap(({ to }, at) => {
        const { longestGap, gapFrom } = this.periodTallies[at]!;
        return [longestGap, { from: gapFrom, to }];
      })
      .reduce(longerOf, NO_GAP);
  }

  longestEndedOutage(subject: OperationSubject, periodIndex: number): Outage | undefined {
    return this.periodTallies[periodIndex]!.longestOutages.get(subject);
  }

  /** A percentile of the acknowledged operations' latencies, by the nearest-rank method. */
  percentile(percent: number): number | undefined {
    const { sortedLatencies: sorted } = this;
    const added = this.newLatencies.splice(0);
    if (added.length > MAX_INSERTIONS) {
      for (const latency of added) sorted.push(latency);
      sorted.sort((a, b) => a - b);
    } else for (const latency of added) insertSorted(sorted, latency);

    return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)];
  }

  private add(operation: LoggedOperation): void {
    const { end, outage, isWrite, subject, beganAt, endedAt } = operation;
    // An outage can overlap a period although the operation that ended it does not count.
    if (outage) this.addOutage(outage);
    if (end === 'open' || !isInExtent(operation, this.extent)) return;

    this.counts[end]++;
    if (operation.hasTimedOut) this.timeouts++;
    if (end !== 'acknowledged') return;

    if (isWrite) this.writes.declared++;
    if (isWrite === undefined) this.writes.undeclared++;
    this.served.add(subject);
    this.newLatencies.push(endedAt! - beganAt);
    this.endGap(endedAt!);
  }

  private addOutage(outage: Outage): void {
    for (const [at, period] of this.extent.periods.entries()) {
      const { longestOutages } = this.periodTallies[at]!;
      const longest = longestOutages.get(outage.subject);
      if (!longest || overlap(outage, period) > overlap(longest, period))
        longestOutages.set(outage.subject, outage);
    }
  }

  private endGap(time: number): void {
    for (const [at, { to }] of this.extent.periods.entries()) {
      const tally = this.periodTallies[at]!;
      if (time <= tally.gapFrom || time > to) continue;
      tally.longestGap = longerOf(tally.longestGap, { from: tally.gapFrom, to: time });
      tally.gapFrom = time;
    }
  }
}

export function isInExtent(
  operation: LoggedOperation,
  { periods, counted }: MeasureExtent,
): boolean {
  const { beganAt, endedAt = Number.POSITIVE_INFINITY } = operation;
  if (counted === 'all') return true;
  return periods.some(({ from, to }) =>
    counted === 'inside' ? beganAt >= from && endedAt <= to : beganAt <= to && endedAt >= from,
  );
}

/** Negative if the periods are apart. */
export function overlap(first: Period, second: Period): number {
  return Math.min(first.to, second.to) - Math.max(first.from, second.from);
}

/** Prefers the first of two equally long periods. */
function longerOf(first: Period, second: Period): Period {
  return periodLength(second) > periodLength(first) ? second : first;
}

function insertSorted(sorted: number[], value: number): void {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle]! <= value) low = middle + 1;
    else high = middle;
  }
  sorted.splice(low, 0, value);
}

/** Records the operations of a workload. Times are in microseconds of true time. */

import type { EventRef, TraceRecord } from '../../../kernel/trace.ts';
import type { MeasureUnit } from '../../../plugin/measurement.ts';
import type { Period } from '../../../plugin/workload.ts';
import { STANDARD_MEASURES } from '../../../plugin/workload.ts';
import { likeness } from '../failure/answers.ts';

interface LoggedOperation {
  readonly source: string;
  readonly beganAt: number;
  endedAt: number | undefined;
  end: 'acknowledged' | 'failed' | 'unknown' | 'open';
  /** What it said at its end, and the event of its end. */
  answer?: { readonly why: string; readonly event: EventRef };
}

export class OperationLog {
  readonly own = new Map<string, number>();
  private readonly operations = new Map<string, LoggedOperation>();
  private readonly lostBySource = new Map<string, number>();

  /** `source`: distinguishes the processes of a workload on several hosts. */
  began(source: string, id: number, time: number): void {
    const operation = { source, beganAt: time, endedAt: undefined, end: 'open' } as const;
    this.operations.set(`${source}/${id}`, { ...operation });
  }

  ended(source: string, id: number, record: TraceRecord): void {
    const operation = this.operations.get(`${source}/${id}`);
    if (!operation) return;
    const { time, data, lane, sequence } = record;
    operation.endedAt = time;
    operation.end = data.end as LoggedOperation['end'];
    operation.answer = { why: data.why as string, event: { lane, sequence } };
  }

  /** The process has ended. Its open operations have an unknown result. */
  gone(source: string, time: number): void {
    for (const operation of this.operations.values()) {
      if (operation.source !== source || operation.end !== 'open') continue;
      operation.end = 'unknown';
      operation.endedAt = time;
    }
  }

  verified(source: string, lost: number): void {
    this.lostBySource.set(source, lost);
  }

  /** Sets a measure defined by the workload. Values of several hosts are added. */
  measured(source: string, name: string, value: number): void {
    this.own.set(`${source}/${name}`, value);
  }

  get verifications(): number {
    return this.lostBySource.size;
  }

  /** Returns the value over these periods, or the reason why there is none. */
  value(name: string, periods: readonly Period[], which: Counted): number | string {
    if (name === 'lost') return sum([...this.lostBySource.values()]);
    if (!(name in STANDARD_MEASURES)) return this.ownValue(name);
    const meant = this.in(periods, which);
    const acknowledged = meant.filter(({ end }) => end === 'acknowledged');
    switch (name) {
      case 'ops':
        return meant.length;
      case 'acknowledged':
        return acknowledged.length;
      case 'failed':
        return meant.filter(({ end }) => end === 'failed').length;
      case 'unknown':
        return meant.filter(({ end }) => end === 'unknown').length;
      case 'longest-gap':
        return lengthOf(longestGap(acknowledged, periods));
      case 'rate': {
        const micros = sum(periods.map(lengthOf));
        return micros === 0 ? 0 : (acknowledged.length * 1_000_000) / micros;
      }
      default:
        return percentile(acknowledged, name === 'max' ? 100 : Number(name.slice(1)));
    }
  }

  /**
   * Returns the events behind a poor value: the first operation with each message, the most frequent
   * message last. If no operation failed, the one that the longest gap waited for.
   */
  evidence(name: string, periods: readonly Period[], which: Counted): readonly EventRef[] {
    const meant = this.in(periods, which);
    const acknowledged = meant.filter(({ end }) => end === 'acknowledged');
    const gap = name === 'longest-gap' ? longestGap(acknowledged, periods) : undefined;
    const answers = new Map<string, { first: EventRef; count: number }>();
    for (const { end, answer, endedAt } of meant) {
      if (!answer || end === 'acknowledged') continue;
      if (gap && (endedAt! < gap.from || endedAt! > gap.to)) continue;
      const key = likeness(answer.why);
      const known = answers.get(key);
      if (known) known.count += 1;
      else answers.set(key, { first: answer.event, count: 1 });
    }
    if (answers.size === 0 && gap) {
      const waited = meant.find(
        ({ beganAt, endedAt = 0 }) => beganAt < gap.to && endedAt >= gap.to,
      );
      return waited?.answer ? [waited.answer.event] : [];
    }
    const rising = [...answers.values()].sort((a, b) => a.count - b.count);
    return rising.map(({ first }) => first);
  }

  private in(periods: readonly Period[], which: Counted): readonly LoggedOperation[] {
    const counts = which === 'inside' ? isInside : touches;
    return [...this.operations.values()].filter(
      (operation) => which === 'all' || periods.some((period) => counts(operation, period)),
    );
  }

  private ownValue(name: string): number | string {
    const told = [...this.own].filter(([key]) => key.endsWith(`/${name}`));
    return told.length === 0 ? `it never told its \`${name}\`` : sum(told.map(([, one]) => one));
  }
}

/** Whether operations count that are only partly within a period. */
export type Counted = 'all' | 'touching' | 'inside';

function isInside({ beganAt, endedAt }: LoggedOperation, { from, to }: Period): boolean {
  return beganAt >= from && (endedAt ?? Number.POSITIVE_INFINITY) <= to;
}

function touches({ beganAt, endedAt }: LoggedOperation, { from, to }: Period): boolean {
  return beganAt <= to && (endedAt ?? Number.POSITIVE_INFINITY) >= from;
}

function longestGap(acknowledged: readonly LoggedOperation[], periods: readonly Period[]): Period {
  const gaps = periods.flatMap(({ from, to }) => {
    const ends = acknowledged.map(({ endedAt }) => endedAt!).filter((at) => at > from && at < to);
    const moments = [from, ...ends.sort((a, b) => a - b), to];
    return moments.slice(1).map((moment, at) => ({ from: moments[at]!, to: moment }));
  });
  const none = { from: 0, to: 0 };
  return gaps.reduce((longest, gap) => (lengthOf(gap) > lengthOf(longest) ? gap : longest), none);
}

function lengthOf({ from, to }: Period): number {
  return to - from;
}

/** Uses the nearest-rank method. */
function percentile(acknowledged: readonly LoggedOperation[], percent: number): number | string {
  if (acknowledged.length === 0) return 'no operation was acknowledged';
  const took = acknowledged.map(({ beganAt, endedAt }) => endedAt! - beganAt).sort((a, b) => a - b);
  return took[Math.max(0, Math.ceil((took.length * percent) / 100) - 1)]!;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

export function unitOf(
  name: string,
  own: Readonly<Record<string, { readonly unit: MeasureUnit }>>,
): MeasureUnit {
  if (name in STANDARD_MEASURES) {
    return STANDARD_MEASURES[name as keyof typeof STANDARD_MEASURES].unit;
  }
  return own[name]?.unit ?? 'count';
}

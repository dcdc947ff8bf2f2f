/**
 * Records the operations of a workload, and computes its measures. Times are in microseconds.
 *
 * - A source is one process of the workload, as `host/pid`.
 * - A subject is a client, file or region of a source. It is unserved if none of its operations was acknowledged.
 * - An outage lasts from the start of an operation until the next success on the same subject.
 * - A gap is the time between two successes on any subjects, so one healthy client can hide another's outage.
 */

import { type Message, msg, type Text } from '../../base/errors/message.ts';
import { compact, groupBy, maxBy, removeItem } from '../../base/util/lists.ts';
import type { Period } from '../../plugin/declarations/workload.ts';
import { isStandardMeasure, TIMED_OUT } from '../../plugin/declarations/workload.ts';
import type { MeasureValue } from '../../plugin/matchers/measurement.ts';
import type { OperationSeries } from '../../result/chart.ts';
import type { EventRef, RecordOf, TraceRecord } from '../../simulator/kernel/trace.ts';
import { messageSignature } from './error-messages.ts';
import { operationSeries, type TimedOperation } from './operation-series.ts';
import { isInExtent, type MeasureExtent, OperationTally, overlap } from './operation-tally.ts';
import { ASKED_PREFIX, noteOf, TIMEOUT_NOTE } from './operations.ts';
import {
  type LoggedOperation,
  MIN_OUTAGE_US,
  OperationSubject,
  type Outage,
  periodLength,
} from './subject.ts';

const UNNAMED_SUBJECT = '';
/** A loop can name a new period in each round, so only the tallies that were read last are kept. */
const MAX_TALLIES = 64;

/** Whether the server could have answered a request of this source. */
export type TimeoutJudge = (source: string, server: string, request: Period) => boolean;

export class OperationLog {
  /** `source/measure` -> the event that reported the value of `lost` or of a workload-defined measure. */
  private readonly reported = new Map<string, TraceRecord>();
  private readonly operations: LoggedOperation[] = [];
  /** `source/id` -> an operation whose end has not been reported. */
  private readonly pending = new Map<string, LoggedOperation>();
  /** In the order of their ends. */
  private readonly endedOperations: LoggedOperation[] = [];
  /** The least recently read comes first. */
  private readonly tallies: OperationTally[] = [];
  private hasEndedWrite = false;
  /** `source/id` -> an operation that is plotted, but counts for no measure. */
  private readonly historyOnly = new Map<string, TimedOperation>();
  private readonly subjects = new Map<string, OperationSubject>();
  /** Process -> when its first operation was due. The entry is removed when that operation begins. */
  private readonly dueAt = new Map<string, number>();
  /** Process -> its start, or its exit if it gave up. This explains a wait without any operation. */
  private readonly lastChanges = new Map<string, EventRef>();

  /** @param couldAnswer set if the workload counts timeouts */
  constructor(private readonly couldAnswer?: TimeoutJudge) {}

  /** Records the start of a workload process. `source` identifies the process within the workload. */
  started(source: string, dueAt: number, event: EventRef): void {
    this.lastChanges.set(source, event);
    this.dueAt.set(source, dueAt);
    // A placeholder subject, so that a process which never begins an operation has an outage too. `began` removes it.
    this.findOrAddSubject(source, UNNAMED_SUBJECT).waitFrom(dueAt);
  }

  began(source: string, name: Text, record: RecordOf<'workload/begun'>, isWrite?: boolean): void {
    const { time, lane, sequence, data } = record;
    const dueAt = this.dueAt.get(source);
    if (this.dueAt.delete(source)) this.subjects.delete(keyInSource(source, UNNAMED_SUBJECT));
    const subject = this.findOrAddSubject(source, name);

    // If the client was slow to prepare, count its wait from when its first operation was due.
    if (dueAt !== undefined) subject.waitFrom(dueAt);
    const operation = subject.begin(time, { lane, sequence });
    operation.isWrite = isWrite;
    if (this.couldAnswer) operation.server = noteOf(record, ASKED_PREFIX);
    this.operations.push(operation);
    this.pending.set(keyInSource(source, data.id), operation);
  }

  beganForHistory(source: string, { time, data }: RecordOf<'workload/begun'>): void {
    this.historyOnly.set(keyInSource(source, data.id), {
      beganAt: time,
      endedAt: undefined,
      end: 'open',
    });
  }

  ended(source: string, { time, data, lane, sequence, awaits }: RecordOf<'workload/ended'>): void {
    const key = keyInSource(source, data.id);
    const operation = this.pending.get(key);
    const { end } = data;

    if (!operation) {
      this.endForHistory(key, end, time);
      return;
    }

    this.pending.delete(key);
    // A compare-and-set that answers `false` has written nothing.
    if (operation.isWrite && data.output === 'false') operation.isWrite = false;
    operation.answer = { why: data.why as string, event: { lane, sequence } };
    const { server, beganAt } = operation;
    if (server !== undefined && awaits.includes(TIMEOUT_NOTE))
      operation.hasTimedOut = this.couldAnswer!(source, server, { from: beganAt, to: time });
    this.endOperation(operation, end, time);
  }

  /** Records a process's exit. If it failed (`gaveUp`), its clients, files or regions are in an outage from now on. */
  exited(source: string, { time, lane, sequence }: TraceRecord, gaveUp: boolean): void {
    if (gaveUp) this.lastChanges.set(source, { lane, sequence });
    for (const key of this.historyOnly.keys())
      if (key.startsWith(`${source}/`)) this.endForHistory(key, 'unknown', time);
    for (const subject of this.subjects.values()) {
      if (subject.source !== source) continue;
      for (const operation of [...subject.openOperations])
        this.endOperation(operation, 'unknown', time);
      if (gaveUp) subject.waitFrom(time);
      else subject.goneAt ??= time;
    }
  }

  /** Records that a process begins no more operations. Nobody observes its open outages after that. */
  clientsEnded(source: string, time: number): void {
    for (const subject of this.subjectsOf([source])) subject.goneAt = time;
  }

  /** Records the value of `lost` or a workload-defined measure. Values from different hosts are summed. */
  measured(source: string, name: string, record: TraceRecord): void {
    this.reported.set(keyInSource(source, name), record);
  }

  series(endUs: number): OperationSeries[] {
    const uncounted = operationSeries([...this.historyOnly.values()], endUs);
    return [
      ...operationSeries(this.operations, endUs),
      ...uncounted.map((series) => ({ ...series, isHistoryOnly: true })),
    ];
  }

  subjectsOf(sources: readonly string[]): OperationSubject[] {
    return [...this.subjects.values()].filter(({ source }) => sources.includes(source));
  }

  get verifications(): number {
    return this.reportsOf('lost').length;
  }

  /** The sum of what the processes have reported. */
  get lost(): number {
    return sum(this.reportsOf('lost').map(reportedValue));
  }

  /** Returns the value of a measure, or a message that explains why it has no value. */
  value(name: string, extent: MeasureExtent): Exclude<MeasureValue, undefined> | Message {
    if (name === 'lost') return this.lost;
    if (name === 'unserved') return this.unserved(extent).length;
    if (name === 'longest-outage') return this.longestOutageValue(extent);
    if (this.isTimeoutCount(name)) return this.tallyOf(extent).timeouts;
    if (!isStandardMeasure(name)) return this.declaredMeasureValue(name);

    const tally = this.tallyOf(extent);
    const { acknowledged, failed, unknown } = tally.counts;
    const errors = failed + unknown;

    switch (name) {
      case 'ops':
        return acknowledged + errors + inExtent(this.openOperations, extent).length;
      case 'acknowledged':
      case 'failed':
      case 'unknown':
        return tally.counts[name];
      case 'acknowledged-writes':
        return countWrites(tally);
      case 'errors':
        return errors;
      case 'error-rate':
        // An operation in flight is no success, so it must not lower the rate.
        return errors + acknowledged === 0
          ? msg`[no-operation-ended] no operation has ended`
          : (errors * 1_000_000) / (errors + acknowledged);
      case 'longest-gap':
        return periodLength(tally.longestGap);
      case 'rate': {
        const durationUs = sum(extent.periods.map(periodLength));
        return durationUs === 0 ? 0 : (acknowledged * 1_000_000) / durationUs;
      }
      default:
        return (
          tally.percentile(name === 'max' ? 100 : Number(name.slice(1))) ??
          msg`[no-operation-acknowledged] no operation was acknowledged`
        );
    }
  }

  /** Another workload may have a metric of its own with this name. */
  isTimeoutCount(name: string): boolean {
    return name === TIMED_OUT && this.couldAnswer !== undefined;
  }

  private longestOutageValue(extent: MeasureExtent): Exclude<MeasureValue, undefined> | Message {
    const outage = this.longestOutage(extent);
    if (!outage) return msg`[no-operation-started] no operation was started`;

    // A shorter outage that goes on may still become the longest.
    const failing = [...this.subjects.values()].filter(({ isFailing }) => isFailing);
    const isOpen =
      isOngoing(outage, extent) ||
      this.outagesIn(extent, failing).some(
        (other) => isOngoing(other, extent) && periodLength(other) >= MIN_OUTAGE_US,
      );
    return isOpen ? { atLeast: periodLength(outage) } : periodLength(outage);
  }

  /** Whether the workload writes, but only its reads have succeeded in the extent. */
  hasOnlyRead(extent: MeasureExtent): boolean {
    if (countWrites(this.tallyOf(extent)) !== 0) return false;
    return this.hasEndedWrite || this.openOperations.some(({ isWrite }) => isWrite);
  }

  outages(now: number): Outage[] {
    return [...this.subjects.values()].flatMap((subject) => subject.outages(now, false));
  }

  /** How long the client, file or region that has waited longest for a success is waiting by now. */
  longestWait(now: number): number {
    const outages = [...this.subjects.values()].flatMap((subject) => subject.outages(now, true));
    return Math.max(0, ...outages.filter(({ endedBy }) => !endedBy).map(periodLength));
  }

  /** The longest outage, clipped to the periods of the extent. */
  longestOutage(extent: MeasureExtent, subjects = [...this.subjects.values()]): Outage | undefined {
    return maxBy(this.outagesIn(extent, subjects), periodLength);
  }

  /**
   * Returns the events that explain a measure's value: the first operation with each error, most frequent error
   * last. If no operation failed, returns the operation that ended the longest wait or is still waiting.
   */
  evidence(name: string, extent: MeasureExtent): readonly EventRef[] {
    if (this.isTimeoutCount(name))
      return firstOfEachError(
        inExtent(this.operations, extent).filter(({ hasTimedOut }) => hasTimedOut),
      );
    if (name === 'lost' || !isStandardMeasure(name))
      return this.reportsOf(name).filter(reportedValue).slice(0, 1);
    if (name === 'longest-outage' || name === 'unserved') {
      const subjects = name === 'unserved' ? this.unserved(extent) : undefined;
      const outage = this.longestOutage(extent, subjects);
      if (!outage) return [];
      const answers = outageEvidence(outage);
      const { operations, source } = outage.subject;
      const waiting =
        operations.find(({ end }) => end === 'open')?.begin ?? this.lastChanges.get(source);
      return answers.length > 0 || !waiting ? answers : [waiting];
    }

    const selected = inExtent(this.operations, extent);
    if (name !== 'longest-gap') return firstOfEachError(selected);

    const gap = this.tallyOf(extent).longestGap;
    const waited = selected.find(
      ({ beganAt, endedAt = 0 }) => beganAt < gap.to && endedAt >= gap.to,
    );
    return answersIn(gap, selected, waited);
  }

  /** Returns two outages for each subject and period: the longest, and the last, which may still be open. */
  private outagesIn(
    extent: MeasureExtent,
    subjects: readonly OperationSubject[],
  ): readonly Outage[] {
    const { counted, periods, now } = extent;
    if (counted === 'all') return subjects.flatMap((subject) => subject.outages(now, true));

    const tally = this.tallyOf(extent);
    return periods.flatMap((period, at) =>
      subjects.flatMap((subject) => {
        const candidates = [tally.longestEndedOutage(subject, at), subject.latestOutage(now)];
        return longestAndLast(compact(candidates), period);
      }),
    );
  }

  private tallyOf(extent: MeasureExtent): OperationTally {
    const { tallies } = this;
    const tally =
      tallies.findLast((candidate) => candidate.canAdvanceTo(extent)) ??
      new OperationTally(this.endedOperations, extent);
    tally.advanceTo(extent);

    removeItem(tallies, tally);
    tallies.push(tally);
    if (tallies.length > MAX_TALLIES) tallies.shift();
    return tally;
  }

  private get openOperations(): LoggedOperation[] {
    return [...this.subjects.values()].flatMap(({ openOperations }) => openOperations);
  }

  private endOperation(
    operation: LoggedOperation,
    end: LoggedOperation['end'],
    time: number,
  ): void {
    operation.subject.end(operation, end, time);
    this.endedOperations.push(operation);
    if (operation.isWrite) this.hasEndedWrite = true;
  }

  private endForHistory(key: string, end: TimedOperation['end'], time: number): void {
    const operation = this.historyOnly.get(key);
    if (operation?.end !== 'open') return;
    operation.end = end;
    operation.endedAt = time;
  }

  private unserved(extent: MeasureExtent): OperationSubject[] {
    const { served } = this.tallyOf(extent);
    return [...this.subjects.values()].filter((subject) => !served.has(subject));
  }

  private findOrAddSubject(source: string, name: Text): OperationSubject {
    return this.subjects.getOrInsertComputed(
      keyInSource(source, name),
      () => new OperationSubject(source, name),
    );
  }

  private reportsOf(name: string): TraceRecord[] {
    return [...this.reported].flatMap(([key, record]) =>
      key.endsWith(`/${name}`) ? [record] : [],
    );
  }

  private declaredMeasureValue(name: string): number | Message {
    const reports = this.reportsOf(name);
    return reports.length === 0
      ? msg`[never-told] it never reported its \`${name}\``
      : sum(reports.map(reportedValue));
  }
}

function keyInSource(source: string, nameOrId: Text | number): string {
  return `${source}/${nameOrId}`;
}

/** Whether the outage was still in progress when its subject was last observed, so its length is a lower bound. */
function isOngoing({ endedBy, to, subject }: Outage, { now }: MeasureExtent): boolean {
  return !endedBy && !subject.wasCutShort && to >= (subject.goneAt ?? now);
}

function reportedValue({ data }: TraceRecord): number {
  return Number(data.lost ?? data.value);
}

/** The end events of the operations that explain an outage. The last one is the most relevant. */
export function outageEvidence(outage: Outage): readonly EventRef[] {
  return answersIn(outage, outage.subject.operations, outage.endedBy);
}

function answersIn(
  { from, to }: Period,
  operations: readonly LoggedOperation[],
  fallback: LoggedOperation | undefined,
): readonly EventRef[] {
  const ended = operations.filter(({ endedAt = -1 }) => from <= endedAt && endedAt <= to);
  const answers = firstOfEachError(ended);
  return answers.length === 0 && fallback?.answer ? [fallback.answer.event] : answers;
}

function firstOfEachError(operations: readonly LoggedOperation[]): readonly EventRef[] {
  const failed = operations.flatMap(({ end, answer }) =>
    answer && end !== 'acknowledged' ? [answer] : [],
  );
  const groups = groupBy(failed, ({ why }) => messageSignature(why));
  return groups.sort((a, b) => a.length - b.length).map(([first]) => first!.event);
}

function longestAndLast(outages: readonly Outage[], period: Period): readonly Outage[] {
  const longest = maxBy(outages, (outage) => overlap(outage, period));
  return longest ? clipOutages([longest, outages.at(-1)!], period) : [];
}

function clipOutages(outages: readonly Outage[], { from, to }: Period): readonly Outage[] {
  return outages
    .map((outage) => ({
      ...outage,
      from: Math.max(outage.from, from),
      to: Math.min(outage.to, to),
    }))
    .filter((outage) => outage.from <= outage.to);
}

function countWrites({ writes }: OperationTally): number | Message {
  return writes.undeclared > 0
    ? msg`[writes-not-declared] the workload does not declare which of its operations are writes`
    : writes.declared;
}

function inExtent(operations: readonly LoggedOperation[], extent: MeasureExtent) {
  return operations.filter((operation) => isInExtent(operation, extent));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, value) => total + value, 0);
}

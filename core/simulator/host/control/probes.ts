/**
 * Read-only queries to a host. A watched query runs again after every event of the host, and reports its answer if that
 * has changed. If a user's view has read the clock, the query also runs after 100 ms without an event.
 *
 * A large view, such as a master's list of all workers, must therefore be cheap to read. It should keep its answer up
 * to date, and return the same `immutable` object until it changes (view-answers.ts). Once a query's answers add up to
 * 4 MB, only the changed part of such a list is sent.
 */

import { Encoder, type PlainValue } from '../../kernel/codec.ts';
import type { Lane, LaneEvent } from '../../kernel/lane.ts';
import type { File } from '../disk/file.ts';
import { EVENT_KIND } from '../kinds.ts';
import type { HostCommand, HostProbe } from './control.ts';
import { FileMark, type LentLog } from './file-answers.ts';
import { copyOf, isImmutable, isSameAnswer, spliceBetween } from './view-answers.ts';

type Query = Extract<HostCommand, { verb: 'probe' }>;

type WrittenBack = ReturnType<File['writtenBack']>;

const TIMELINE_LANE = 0;
/** A file or a list is sent whole until its answers have this size together, so that recordings keep their traces. */
const WHOLE_ANSWERS_BYTES = 4_000_000;
/** The timeline samples a check that reads the clock at the same interval. */
const CLOCK_POLL_US = 100_000;

interface OpenProbe {
  readonly query: Query;
  /** The fingerprint of the last answer, unless that was only a part. */
  last?: string | undefined;
  /** The last answer, unless that was the content of a file. */
  copy?: PlainValue | undefined;
  mark?: FileMark | undefined;
  sentBytes: number;
  writtenBack: WrittenBack | undefined;
}

export class Probes {
  private readonly monitored = new Map<number, OpenProbe>();
  private dependsOnClock = false;
  private poll: LaneEvent | undefined;

  constructor(
    private readonly lane: Lane,
    private readonly answer: (probe: HostProbe) => PlainValue,
    private readonly fileOf: (probe: HostProbe) => File | undefined,
    private readonly writtenBackOf: (probe: HostProbe) => WrittenBack | undefined,
  ) {}

  query(query: Query): void {
    if (!query.watch) return this.report(query, this.answer(query.probe));
    const monitor = { query, sentBytes: 0, writtenBack: undefined };
    this.monitored.set(query.id, monitor);
    this.refresh(monitor);
    this.lane.afterEvent = () => this.refreshAll();
  }

  forget(id: number): void {
    this.monitored.delete(id);
    if (this.monitored.size === 0) this.lane.afterEvent = undefined;
  }

  /** Says that the answer which is being computed can change without an event. */
  noteClockRead(): void {
    this.dependsOnClock = true;
  }

  private refreshAll(): void {
    this.dependsOnClock = false;
    for (const monitor of this.monitored.values()) this.refresh(monitor);
    this.schedulePoll();
  }

  /** Adds an empty event, which fires only if the host stays quiet until then. */
  private schedulePoll(): void {
    const { lane, poll } = this;
    if (poll && poll.time > lane.now) lane.cancel(poll);
    this.poll = this.dependsOnClock ? lane.at(lane.now + CLOCK_POLL_US, () => {}) : undefined;
  }

  private refresh(monitor: OpenProbe): void {
    const { query } = monitor;
    const file = this.fileOf(query.probe);
    this.followWriteBack(monitor);

    const change = monitor.mark?.changeOf(file) ?? 'replaced';
    if (change === 'none') return;

    monitor.mark = file && new FileMark(file);
    if (file?.isEvicted && query.probe.kind === 'log') {
      const lent = this.answer(query.probe) as LentLog;
      monitor.last = undefined;
      return this.report(query, { ...lent, hasOnlyGrown: change !== 'replaced' });
    }

    if (
      change !== 'replaced' &&
      !monitor.writtenBack?.count &&
      monitor.sentBytes > WHOLE_ANSWERS_BYTES
    ) {
      monitor.last = undefined;
      return this.report(query, change);
    }

    const answer = this.answer(query.probe);
    const before = monitor.copy;
    if (before !== undefined && isSameAnswer(answer, before)) {
      if (isImmutable(answer)) monitor.copy = answer;
      return;
    }

    monitor.copy = file ? undefined : copyOf(answer);
    const splice =
      before && monitor.sentBytes > WHOLE_ANSWERS_BYTES && spliceBetween(before, answer);
    if (splice) {
      monitor.last = undefined;
      return this.report(query, splice);
    }

    const now = fingerprint(answer);
    if (now === monitor.last) return;

    monitor.last = now;
    monitor.sentBytes += now.length;
    this.report(query, answer);
  }

  /** A write-back changes the answer, but is no event. So this adds an empty one, after which watches run again. */
  private followWriteBack(monitor: OpenProbe): void {
    const [before, now] = [monitor.writtenBack, this.writtenBackOf(monitor.query.probe)];
    monitor.writtenBack = now;
    if (before?.count !== now?.count) monitor.mark = undefined;
    if (now && now.nextUs !== before?.nextUs && Number.isFinite(now.nextUs))
      this.lane.at(now.nextUs, () => {});
  }

  private report({ id, isQuiet }: Query, answer: PlainValue): void {
    const { lane } = this;
    if (isQuiet) lane.send(TIMELINE_LANE, lane.now + lane.lookahead, ['answer', id, answer]);
    else lane.emit(EVENT_KIND.answered, { id, answer });
  }
}

function fingerprint(answer: PlainValue): string {
  const encoder = new Encoder();
  encoder.value(answer);
  return Buffer.from(encoder.take()).toString('latin1');
}

/** Repeats a command on one host until its result is as expected, or its window has closed. */

import { english } from '../../base/errors/message.ts';
import type { TypedCommand } from '../actions/commands.ts';
import { Attempts } from '../assertions/attempts.ts';
import {
  mismatchFailure,
  missedWindowFailure,
  type ResultMismatch,
} from '../assertions/compare-result.ts';
import { type CommandAttempt, nextAttemptAt, signalOf } from '../temporal/attempts.ts';
import { type Window, within } from '../temporal/within.ts';
import type { TimelineHost } from '../timeline.ts';

/** An attempt that must end before a bound gets this much more time than the last one took. */
const MARGIN = 1.1;

export class Retries {
  /** When to type the command next. */
  dueAt: number;
  /** When the next attempt is due according to `every`. An extra attempt before a bound does not move it. */
  private regularAt: number;
  private readonly attempts: CommandAttempt[] = [];
  /** What the failed attempts saw, for the failure report. */
  private readonly looks = new Attempts('typed');

  /** Without a window, the command is typed once. */
  constructor(
    private readonly timeline: TimelineHost,
    readonly window: Window | undefined,
    private readonly everyUs: number,
  ) {
    this.dueAt = timeline.now;
    this.regularAt = timeline.now;
  }

  /** The number of attempts before the current one. */
  get count(): number {
    return this.attempts.length;
  }

  get lastMismatchUs(): number | undefined {
    return this.attempts.findLast(({ matched }) => !matched)?.startedAt;
  }

  /**
   * Judges an attempt that has ended. Returns false if the command must be typed again, at `dueAt`.
   * `hosts` is the number of hosts that still need an attempt, one after another. @throws StepFailure
   */
  isDone(command: TypedCommand, mismatch: ResultMismatch | undefined, hosts = 1): boolean {
    const { window, attempts } = this;
    const { startedAt, endedAt } = command;
    attempts.push({ startedAt, endedAt, matched: !mismatch });

    if (!mismatch) {
      const decision = window && within(signalOf(attempts, window), window);
      if (!decision || decision.kind === 'held' || decision.kind === 'undecided') return true;
      throw missedWindowFailure(command, attempts.length, decision, window);
    }

    this.looks.record(startedAt, () => english(mismatch.actual));
    if (startedAt >= this.regularAt) this.regularAt = startedAt + this.everyUs;

    const { now } = this.timeline;
    const neededUs = Math.ceil((now - startedAt) * MARGIN) * hosts;
    const next = window && nextAttemptAt(window, { now, regular: this.regularAt, neededUs });
    if (next === undefined) throw mismatchFailure(command, attempts.length, mismatch, this.looks);

    this.dueAt = next;
    return false;
  }
}

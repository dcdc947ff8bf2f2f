/**
 * Picks the line of a member's output that best explains a failure: its first new error since the latest fault, or else
 * its first new warning, or else its first new line without a level. A line is new if the member printed none like it
 * before the first fault, so a warning of every start does not count.
 */

import { levelOf } from './log-level.ts';

const MAX_KNOWN_LINES = 10_000;

/** Python names the exception after the frames. */
const TRACEBACK = /^Traceback \(most recent call last\):/;
/** The first line of a trace in Go, Java or Node. */
const EXCEPTION =
  /^(panic: |fatal error: |Exception in thread "|(Uncaught )?[\w.$]*(Error|Exception)\b[^:]{0,40}(: |$))/;
const CAUSE = /^\s*(Caused by|\[cause\]): /;
const FRAME = /^\s|^$/;

const RANK = { unlevelled: 1, warning: 2, error: 3 } as const;

export class Complaints {
  line: string | undefined;
  private rank = 0;
  private faultCount = 0;
  private readonly known = new Set<string>();
  /** Set while the lines belong to the stack trace that is being quoted. */
  private trace: 'awaits-exception' | 'awaits-cause' | undefined;

  /** @param faultCount the faults so far. Undefined during the setup */
  read(text: string, faultCount: number | undefined): void {
    if (this.followTrace(text)) return;
    // Only a later fault can replace an error, and a noisy member prints thousands of lines a second.
    if (this.rank === RANK.error && faultCount && faultCount === this.faultCount) return;

    const signature = text.replace(/[\da-f]*\d[\da-f]*/gi, '');
    const isNew = !this.known.has(signature);
    if (!faultCount && this.known.size < MAX_KNOWN_LINES) this.known.add(signature);
    if (faultCount === undefined) return;

    // The heading of a traceback is the same for every exception.
    const isTraceback = TRACEBACK.test(text);
    const rank = isTraceback ? RANK.error : isNew ? rankOf(text, faultCount > 0) : 0;
    const isAfterLaterFault = faultCount > this.faultCount && rank > RANK.unlevelled;
    if (rank <= this.rank && !isAfterLaterFault) return;

    Object.assign(this, { line: text, rank, faultCount });
    if (rank === RANK.error) this.trace = isTraceback ? 'awaits-exception' : 'awaits-cause';
  }

  /** Returns whether the line belongs to the trace. An error that a logger prints may be followed by one. */
  private followTrace(text: string): boolean {
    if (this.trace === undefined) return false;
    if (TRACEBACK.test(text)) this.trace = 'awaits-exception';
    else if (CAUSE.test(text)) this.line = text.trim();
    else if (FRAME.test(text)) return true;
    else if (this.trace === 'awaits-exception' || this.isExceptionOfLoggedError(text)) {
      this.line = text;
      this.trace = 'awaits-cause';
    } else this.trace = undefined;

    return this.trace !== undefined;
  }

  private isExceptionOfLoggedError(text: string): boolean {
    return EXCEPTION.test(text) && levelOf(this.line!) === 'error';
  }
}

function rankOf(text: string, isAfterFault: boolean): number {
  if (EXCEPTION.test(text)) return RANK.error;

  const level = levelOf(text);
  if (level === undefined) return isAfterFault && !FRAME.test(text) ? RANK.unlevelled : 0;
  return level === 'info' ? 0 : RANK[level];
}

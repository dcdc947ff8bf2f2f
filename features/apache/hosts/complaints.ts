/** Picks the warnings and errors from the log of a real daemon, for failure reports and comparisons. */

import type { LoggedError } from '../../../core/result/result.ts';
import { maskSecrets } from '../../../report/redaction/secret-mask.ts';

const ENTRY = /^\d{4}-\d\d-\d\d[ T][\d:,.]+ +(?:\[myid:\d*\] - )?([A-Z]+)\b/;
/** The lines of a banner, and the frames of a stack trace, which would crowd out the error itself. */
const NOISE = /^(STARTUP|SHUTDOWN)_MSG|^\/?\*{20,}|^\s+(at |\.\.\. \d+ more)|^\s*$/;
const EXCEPTION = /^[\w.$]+(Exception|Error)\b/;
/** How many warnings, and how many errors, are kept of a daemon. */
const MAX_KEPT = 3;
const MAX_TEXT_LENGTH = 400;

/** Returns the entries from WARN up with their exceptions, and what the JVM printed outside any entry. */
export function complaintsIn(lines: readonly string[]): string[] {
  let isWanted = true;
  return lines.filter((line) => {
    const [, level] = ENTRY.exec(line) ?? [];
    if (level !== undefined) isWanted = /^(WARN|ERROR|FATAL)$/.test(level);
    return isWanted && !NOISE.test(line);
  });
}

/** The last distinct warnings and errors of one daemon. Warnings never push out an error. */
export class LastErrors {
  private kept: readonly LoggedError[] = [];
  /** The entry whose exception may follow in the next line. */
  private pendingEntry: LoggedError | undefined;

  get entries(): readonly LoggedError[] {
    return this.pendingEntry ? withEntry(this.kept, this.pendingEntry) : this.kept;
  }

  read(line: string, atMs: number): void {
    if (this.pendingEntry && EXCEPTION.test(line))
      this.pendingEntry = { ...this.pendingEntry, text: `${this.pendingEntry.text}: ${line}` };
    this.kept = this.entries;
    const [head = '', level] = ENTRY.exec(line) ?? [];
    const isWanted = level === 'WARN' || level === 'ERROR' || level === 'FATAL';
    this.pendingEntry = isWanted
      ? { atMs, level, text: line.slice(head.length).trim() }
      : undefined;
  }
}

function withEntry(earlier: readonly LoggedError[], rawEntry: LoggedError): LoggedError[] {
  const entry = { ...rawEntry, text: maskSecrets(rawEntry.text.slice(0, MAX_TEXT_LENGTH)) };
  // Retries differ only in their numbers.
  const withoutNumbers = ({ text }: LoggedError) => text.replace(/\d+/g, '');
  const entries = [
    ...earlier.filter((other) => withoutNumbers(other) !== withoutNumbers(entry)),
    entry,
  ];
  const warnings = entries.filter(({ level }) => level === 'WARN').slice(-MAX_KEPT);
  const errors = entries.filter(({ level }) => level !== 'WARN').slice(-MAX_KEPT);
  return entries.filter((logged) => warnings.includes(logged) || errors.includes(logged));
}

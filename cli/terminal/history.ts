/**
 * Command history, stored in `~/.quorate_history` or `$QUORATE_HISTORY`. An empty variable disables
 * the file, and write errors are ignored.
 */

import { appendFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { tryRead } from '../output/outputs.ts';

export const MAX_HISTORY_LINES = 1_000;

export class History {
  /** Oldest first. */
  readonly lines: string[];

  constructor(
    private readonly file = process.env.QUORATE_HISTORY ?? join(homedir(), '.quorate_history'),
  ) {
    this.lines = (tryRead(file) ?? '').split('\n').filter(Boolean);
  }

  add(line: string): void {
    if (line.trim() === '' || line === this.lines.at(-1)) return;

    this.lines.push(line);
    if (this.file === '') return;

    try {
      if (this.lines.length <= 2 * MAX_HISTORY_LINES) {
        appendFileSync(this.file, `${line}\n`, { mode: 0o600 });
      } else {
        this.lines.splice(0, MAX_HISTORY_LINES);
        writeFileSync(this.file, `${this.lines.join('\n')}\n`);
      }
    } catch {
      // Ignore the error, since the shell works without a history file.
    }
  }

  /** Returns the index of the newest line before `from` that contains `text`, or -1. */
  find(text: string, from = this.lines.length): number {
    return this.lines.findLastIndex((line, at) => at < from && line.includes(text));
  }
}

/** Scans log files for known error messages, and counts the matches. */

import { type LogEntry, LogEntryReader } from '../../../interactive/troubles/log-entries.ts';
import { TroubleMatcher } from '../../../interactive/troubles/match.ts';
import type { Trouble } from '../../../scenario/exercise.ts';

export interface Log {
  readonly name: string;
  readonly lines: AsyncIterable<string> | Iterable<string>;
}

export interface LogOccurrence {
  readonly log: string;
  readonly line: number;
  /** The timestamp of the line's log entry: `2025-01-01 00:00:04.722`. */
  readonly time: string | undefined;
  readonly text: string;
}

export interface FoundTrouble extends Trouble {
  readonly first: LogOccurrence;
  /** The number of matching lines. */
  readonly count: number;
  /** True if the match is ambiguous: several troubles share this message, and the log does not tell them apart. */
  readonly isCandidate: boolean;
}

/** Returns the troubles found, sorted by timestamp if all have one, and otherwise in log order. */
export async function scanLogs(
  logs: readonly Log[],
  troubles: readonly Trouble[],
): Promise<{ found: FoundTrouble[]; lines: number }> {
  const matcher = new TroubleMatcher(troubles);
  const found = new Map<Trouble, FoundTrouble>();
  const record = (log: string, entry: LogEntry) => {
    for (const { trouble, line, isCandidate } of matcher.inEntry(entry)) {
      const known = found.get(trouble);
      // Skip an ambiguous match if the same trouble already has a confirmed match.
      if (isCandidate && known?.isCandidate === false) continue;
      const here = { log, line: line.number, time: line.time, text: line.text.trim() };
      const { first = here, count = 0 } = known?.isCandidate === isCandidate ? known : {};
      const earliest = here.time !== undefined && here.time < (first.time ?? '') ? here : first;
      found.set(trouble, { ...trouble, first: earliest, count: count + 1, isCandidate });
    }
  };
  let lineCount = 0;
  for (const { name, lines } of logs) {
    const reader = new LogEntryReader();
    for await (const line of lines) {
      const entry = reader.add(line);
      if (entry) record(name, entry);
    }
    record(name, reader.end());
    lineCount += reader.lineCount;
  }
  const all = [...found.values()];
  const timeOf = ({ first }: FoundTrouble) => Date.parse(`${first.time?.replace(' ', 'T')}Z`);
  if (all.every(({ first }) => first.time !== undefined)) all.sort((a, b) => timeOf(a) - timeOf(b));
  return { found: all, lines: lineCount };
}

/** Quotes warnings and errors from a host's log, for a failure report. */

import { maxBy } from '../../../core/base/util/lists.ts';
import type { LogQuote } from '../../../core/result/failure.ts';
import { WARNING_LEVEL } from '../../../core/simulator/host/records/log-warnings.ts';
import type { Coordinator } from '../../../core/simulator/kernel/coordinator.ts';
import { readLogs } from '../../../core/trace/host-queries.ts';

const MAX_LINES = 5;

export interface LogSource {
  readonly lane: number;
  readonly program: string;
  readonly since: number;
  /** When the process exited. Later log lines were written after a restart. */
  readonly until?: number;
}

/** Returns an excerpt of whichever log has the most recent warning or error. `end` is the time the run ended. */
export async function quoteLog(
  coordinator: Coordinator,
  hostNames: readonly string[],
  sources: readonly LogSource[],
  end: number,
  select: (lines: readonly string[]) => string[] = lastLines,
): Promise<LogQuote | undefined> {
  const logs = [];
  for (const { lane, program, since, until = end } of sources) {
    const entries = await readLogs(coordinator, [lane], { kind: 'complaints', program });
    const warnings = entries.filter(([time]) => time >= since && time <= until && time < end);
    if (warnings.length > 0) logs.push({ lane, program, warnings });
  }

  const latestLog = maxBy(logs, ({ warnings }) => warnings.at(-1)![0]);
  if (!latestLog) return undefined;

  const lines = latestLog.warnings.flatMap(([, text]) => text.split('\n'));
  return { host: hostNames[latestLog.lane]!, process: latestLog.program, lines: select(lines) };
}

/** Returns the start of the output, for a program that exits at once. Its first error is the cause of the others. */
export function firstLines(lines: readonly string[]): string[] {
  return lines.filter((line) => line.trim() !== '').slice(0, 2 * MAX_LINES);
}

/** Returns the last lines. If they begin in the middle of a log entry, also keeps the entry's first line. */
function lastLines(lines: readonly string[]): string[] {
  const entryStart = lines.findLastIndex((line) => WARNING_LEVEL.test(line));
  const isCut = entryStart >= 0 && entryStart < lines.length - MAX_LINES;
  return isCut ? [lines[entryStart]!, ...lines.slice(1 - MAX_LINES)] : lines.slice(-MAX_LINES);
}

/** Reads warnings and errors from the logs of hosts, for failure reports and failure modes. */

import { maxBy } from '../../core/base/util/lists.ts';
import type { LogQuote } from '../../core/result/failure.ts';
import { encodeHostCommand, type HostProbe } from '../../core/simulator/host/control/control.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import { type LogWarning, WARNING_LEVEL } from '../../core/simulator/host/records/log-warnings.ts';
import type { Coordinator } from '../../core/simulator/kernel/coordinator.ts';

const MAX_LINES = 5;
const MAX_ROUNDS = 100;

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
  names: readonly string[],
  sources: readonly LogSource[],
  end: number,
  select: (lines: readonly string[]) => string[] = lastLines,
): Promise<LogQuote | undefined> {
  const logs = [];
  for (const { lane, program, since, until = end } of sources) {
    const all = await readLogs(coordinator, [lane], { kind: 'complaints', program });
    const warnings = all.filter(([time]) => time >= since && time <= until && time < end);
    if (warnings.length > 0) logs.push({ lane, program, warnings });
  }

  const last = maxBy(logs, ({ warnings }) => warnings.at(-1)![0]);
  if (!last) return undefined;

  const lines = last.warnings.flatMap(([, text]) => text.split('\n'));
  return { host: names[last.lane]!, process: last.program, lines: select(lines) };
}

/** Returns the start of the output, for a program that exits at once. Its first error is the cause of the others. */
export function firstLines(lines: readonly string[]): string[] {
  return lines.filter((line) => line.trim() !== '').slice(0, 2 * MAX_LINES);
}

/** Returns the last lines. If they begin in the middle of a log entry, also keeps the entry's first line. */
function lastLines(lines: readonly string[]): string[] {
  const head = lines.findLastIndex((line) => WARNING_LEVEL.test(line));
  const isCut = head >= 0 && head < lines.length - MAX_LINES;
  return isCut ? [lines[head]!, ...lines.slice(1 - MAX_LINES)] : lines.slice(-MAX_LINES);
}

/** The last warnings and errors of each log on these lanes, before `end`. */
export async function lastWarnings(
  coordinator: Coordinator,
  lanes: readonly number[],
  end: number,
) {
  const all = await readLogs(coordinator, lanes, { kind: 'all-complaints' });
  return all.flatMap(([time, text]) => (time < end ? text : []));
}

/** The distinct ERROR and FATAL entries of the logs on these lanes. */
export async function loggedErrors(
  coordinator: Coordinator,
  lanes: readonly number[],
): Promise<string[]> {
  return (await readLogs(coordinator, lanes, { kind: 'errors' })).map(([, text]) => text);
}

async function readLogs(coordinator: Coordinator, lanes: readonly number[], probe: HostProbe) {
  const entries: LogWarning[] = [];
  for (const lane of lanes) entries.push(...(await askHost<LogWarning>(coordinator, lane, probe)));
  return entries;
}

/** Asks a host for a list, after the run has ended. */
export async function askHost<T>(coordinator: Coordinator, lane: number, probe: HostProbe) {
  const query = encodeHostCommand({ verb: 'probe', id: 0, probe, watch: false });
  // A host that is behind the others stops at each event that it emits, before it reaches the question.
  // So repeat the query until the answer appears. A host that never answers yields an empty list.
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const records = await coordinator.queryHost(lane, query);
    const answer = records.findLast(
      ({ kind, data }) => kind === EVENT_KIND.answered && data.id === 0,
    );
    if (answer) return (answer.data.answer ?? []) as unknown as readonly T[];
  }
  return [];
}

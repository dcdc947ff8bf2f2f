/** Runs the stand-in of a program with a `command`, and turns what the real process does into events. */

import { attachStandIn, hasHealth, type ProgramPlan } from '../../core/plugin/guest.ts';
import type { System } from '../../core/plugin/index.ts';
import { healthReader } from './health.ts';
import { answerReader, lineReader } from './states.ts';
import { traceOf } from './trace.ts';

/** A stack trace often follows the line that explains a crash. */
export const MAX_LINES_AFTER_ERROR = 30;
const ERROR_LINE = /error|exception|fatal|panic/i;

export function startCommand(sys: System, program: ProgramPlan, typed: readonly string[]): void {
  const standIn = attachStandIn(sys);
  let firstLine: string | undefined;
  let hasStarted = false;
  const onState = () => {
    hasStarted = true;
  };
  const readLine = lineReader(sys, program, onState);

  const lastLines: string[] = [];
  standIn.start(typed, {
    onLine(text) {
      if (text !== '' && lastLines.push(text) > MAX_LINES_AFTER_ERROR) lastLines.shift();
      if (text.trim() !== '') firstLine ??= text;
      readLine(text);
    },
    onHealth: hasHealth(program)
      ? healthReader(sys, program.name, (number) => standIn.recheck(number))
      : () => {},
    onAnswer: answerReader(sys, program, onState),
    onUnexpectedExit: (status) =>
      reportExit(sys, program.name, status, lastLines, hasStarted ? undefined : firstLine),
  });
  if (program.http !== undefined) standIn.expose(program.http);
}

/** @param first the first line of a failed start. A wrong flag is reported there, ahead of a long usage text. */
function reportExit(
  sys: System,
  role: string,
  status: number,
  lastLines: readonly string[],
  first: string | undefined,
): void {
  traceOf(sys).observe('quit', { role, status });
  if (status === 0) return;

  const error = lastErrorLine(lastLines) ?? lastLines.at(-1) ?? '';
  traceOf(sys).observe('crashed', {
    role,
    error,
    place: '',
    status,
    ...(first && first !== error && { first }),
  });
}

export function lastErrorLine(lines: readonly string[]): string | undefined {
  return lines.findLast((line) => ERROR_LINE.test(line));
}

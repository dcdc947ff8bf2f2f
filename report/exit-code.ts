/**
 * Exit codes: 0 success; 1 an expectation or invariant failed; 2 invalid input, or nothing matched;
 * 3 a defect in code; 129, 130 and 143 after a signal. The highest of 3, 2, 1 wins.
 */

import { exitCodeForError } from '../core/base/errors/table.ts';
import type { ScenarioReport } from './reporter.ts';

export type StopSignal = 'SIGHUP' | 'SIGINT' | 'SIGTERM';

export const USAGE_EXIT = 2;
export const SIGNAL_EXIT: Readonly<Record<StopSignal, number>> = {
  SIGHUP: 129,
  SIGINT: 130,
  SIGTERM: 143,
};

export function exitCodeForRun(
  scenarios: readonly ScenarioReport[],
  problems: readonly { readonly code: string }[],
  interrupted: StopSignal | undefined,
): number {
  if (interrupted) return SIGNAL_EXIT[interrupted];
  const codes = scenarios.map(({ passed, failure }) => failure?.exit ?? (passed ? 0 : 1));
  // A sweep can have more runs than a call can have arguments.
  return Math.max(0, ...problems.map(({ code }) => exitCodeForError(code)), ...new Set(codes));
}

/** `--retry-stalled`: repeats a run with real processes if a stall of the machine could have changed its verdict. */

import { joinTexts, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Note } from '../../../core/result/note.ts';
import { readNotes, withAddedNotes } from '../../../core/result/stored-notes.ts';
import { machineTooSlow } from '../../../core/rules/real-processes/machine-too-slow.ts';
import { memberExited } from '../../../features/services/rules/member-exited.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import type { ExecutedRun } from './execute-run.ts';
import type { RunSettings } from './settings.ts';

export interface Attempts {
  execute(): Promise<ExecutedRun>;
  /** Called for each attempt whose verdict does not count. */
  discard(attempt: ExecutedRun, why: string): Promise<unknown>;
}

/** Only an attempt that is beyond doubt can replace a failure. */
export async function withRetries(
  { execute, discard }: Attempts,
  { stallRetries, isStrict }: RunSettings,
): Promise<ExecutedRun> {
  const mayRepeat = ({ report }: ExecutedRun) =>
    report.realProcesses?.isRepeatable === true && !hasOtherFinding(report, isStrict);

  const attempts = [await execute()];
  while (attempts.length <= stallRetries && mayRepeat(attempts.at(-1)!))
    attempts.push(await execute());

  const last = attempts.at(-1)!;
  if (attempts.length === 1) return last;

  const lastFailure = attempts.findLast(({ report }) => !report.passed);
  const counted = mayRepeat(last) ? (lastFailure ?? last) : last;

  const discarded = attempts.filter((attempt) => attempt !== counted);
  for (const attempt of discarded) await discard(attempt, 'the machine stalled');
  const notes = discarded.map((attempt) =>
    noteOnDiscarded(attempt.report, attempts.indexOf(attempt) + 1, attempts.length),
  );
  return { ...counted, report: withAddedNotes(counted.report, notes) };
}

/** A member's exit, or a note that fails the run by itself, may show a rare defect. */
export function hasOtherFinding(report: ScenarioReport, isStrict: boolean): boolean {
  return readNotes(report)
    .filter(({ effect }) => effect !== 'informs')
    .some(({ code }) => code === memberExited.code || (isStrict && code !== machineTooSlow.code));
}

function noteOnDiscarded(report: ScenarioReport, number: number, count: number): Note {
  const message = msg`[stall-discarded] attempt ${number} of ${count} does not count, because a stall of this machine may have changed its verdict`;
  const stallNote = readNotes(report).find(({ code }) => code === machineTooSlow.code)!;
  const hint = describeDiscarded(report);
  return { ...stallNote, message, hint, effect: 'informs', mayCauseFailure: false };
}

export function describeDiscarded(report: ScenarioReport): Text {
  const outcome = report.passed
    ? msg`[stall-discarded-pass] Its checks held.`
    : msg`[stall-discarded-failure] It failed.`;
  const logs = report.realProcesses?.logs;
  return joinTexts(
    compact([outcome, logs && msg`[stall-discarded-logs] Its logs are in \`${logs}\`.`]),
    ' ',
  );
}

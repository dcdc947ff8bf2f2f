/** `--retry-stalled`: repeats a run with real processes if a stall of the machine could have changed its verdict. */

import { msg } from '../../../core/base/errors/message.ts';
import { type Note, STALLED } from '../../../core/result/note.ts';
import { readNotes, withAddedNotes } from '../../../core/result/released-notes.ts';
import { failingLevel } from '../../../core/scenario/strict-levels.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import type { ExecutedRun } from './execute-run.ts';
import type { RunSettings } from './settings.ts';

interface Attempts {
  execute(): Promise<ExecutedRun>;
  /** Called for each attempt whose verdict does not count. */
  discard(attempt: ExecutedRun): Promise<unknown>;
}

/** Only an attempt that is beyond doubt can replace a failure. */
export async function withRetries(
  { execute, discard }: Attempts,
  { stallRetries, strictLevel }: RunSettings,
): Promise<ExecutedRun> {
  const mayRepeat = ({ report }: ExecutedRun) =>
    report.realProcesses?.isRepeatable === true && !failsForOtherNote(report, strictLevel);

  const attempts = [await execute()];
  while (attempts.length <= stallRetries && mayRepeat(attempts.at(-1)!))
    attempts.push(await execute());

  const last = attempts.at(-1)!;
  if (attempts.length === 1) return last;

  const lastFailure = attempts.findLast(({ report }) => !report.passed);
  const counted = mayRepeat(last) ? (lastFailure ?? last) : last;

  const discarded = attempts.filter((attempt) => attempt !== counted);
  for (const attempt of discarded) await discard(attempt);
  const notes = discarded.map(({ report }) => noteOnDiscarded(report));
  return { ...counted, report: withAddedNotes(counted.report, notes) };
}

/** Such a note, as about a member that has crashed, may show a rare defect. */
function failsForOtherNote(report: ScenarioReport, strictLevel: number | undefined): boolean {
  const fails = (note: Note) => strictLevel !== undefined && failingLevel(note) <= strictLevel;
  return readNotes(report).some((note) => note.code !== STALLED && fails(note));
}

function noteOnDiscarded(report: ScenarioReport): Note {
  const message = report.passed
    ? msg`[stall-discarded-pass] another attempt passed, but a stall of this machine may have changed this result`
    : msg`[stall-discarded-failure] another attempt failed, but a stall of this machine may have changed this result`;
  const logs = report.realProcesses?.logs;
  const hint =
    logs === undefined
      ? msg`[stall-discarded] It does not count.`
      : msg`[stall-discarded-logs] It does not count. Its logs are in \`${logs}\`.`;
  const stallNote = readNotes(report).find(({ code }) => code === STALLED)!;
  return { ...stallNote, message, hint, isMinor: true };
}

/**
 * Finds out whether the background jobs that outlived a run would have caused a disruption, by waiting for them in a
 * replay.
 */

import { messageAt } from '../../base/errors/message.ts';
import type { ScenarioResult } from '../../result/result.ts';
import { readNotes, readWaivedNotes, withNotes } from '../../result/stored-notes.ts';
import { jobRunning } from '../../rules/commands/job-running.ts';
import { noteKey, notesOn } from '../../rules/judge.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { Replayer } from '../replay/replay.ts';

/** Replaces the notes about running jobs: with one about their disruption, or with none if they are harmless. */
export async function withPendingJobsVerified(
  result: ScenarioResult,
  scenario: ScenarioModel,
  replay: Replayer,
): Promise<ScenarioResult> {
  const notes = readNotes(result);
  const jobs = [...notes, ...readWaivedNotes(result)].filter(
    ({ code }) => code === jobRunning.code,
  );
  if (!result.passed || jobs.length === 0) return result;

  const { passed, failure } = await replay({ until: 'end', next: 'await-jobs' });
  const otherNotes = notes.filter((note) => !jobs.includes(note));
  if (!failure && !passed) return result;

  const blamed = noteKey({ code: jobRunning.code, at: failure?.at });
  const { subject: title, at } = jobs.find((job) => noteKey(job) === blamed) ?? jobs.at(-1)!;
  const disruption = failure && messageAt(failure, 'message');
  return withNotes(result, [
    ...otherNotes,
    ...notesOn({ kind: 'job-awaited', disruption }, { title, at: at! }, scenario),
  ]);
}

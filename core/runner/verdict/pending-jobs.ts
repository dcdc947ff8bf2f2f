/**
 * Finds out whether the background jobs that outlived a run would have caused a disruption, by waiting for them in a
 * replay.
 */

import { messageAt } from '../../base/errors/message.ts';
import { readNotes, withNotes } from '../../result/released-notes.ts';
import type { ScenarioResult } from '../../result/result.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import { createNote, noteKey } from '../../scenario/strict.ts';
import { JOB_RUNNING } from '../../timeline/assertions/job-disruptions.ts';
import type { Replayer } from '../replay/replay.ts';

export const HARM_PENDING = 'check/harm-pending';

/** Replaces the notes about running jobs: with one about their disruption, or with none if they are harmless. */
export async function withPendingJobsVerified(
  result: ScenarioResult,
  scenario: ScenarioModel,
  replay: Replayer,
): Promise<ScenarioResult> {
  const notes = readNotes(result);
  const jobs = notes.filter(({ code }) => code === JOB_RUNNING);
  if (!result.passed || jobs.length === 0 || scenario.silencedNotes?.includes(HARM_PENDING))
    return result;

  const { passed, failure } = await replay({ until: 'end', next: 'await-jobs' });
  const otherNotes = notes.filter((note) => !jobs.includes(note));
  if (!failure) return passed ? withNotes(result, otherNotes) : result;

  const blamed = noteKey({ code: JOB_RUNNING, at: failure.at });
  const { subject, at } = jobs.find((job) => noteKey(job) === blamed) ?? jobs.at(-1)!;
  const harm = messageAt(failure, 'message');
  return withNotes(result, [...otherNotes, createNote(subject, HARM_PENDING, { harm }, at!)]);
}

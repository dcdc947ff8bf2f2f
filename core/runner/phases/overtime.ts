/**
 * The phase after the last step of a strict run: the cluster goes on until the watched checks have lasted. The trace,
 * the measures and the final checks are complete by then, and so are the same as in a run that is not strict. If overtime came
 * before the final checks, the extra time to recover could let a strict run pass where the other one fails.
 */

import type { ScenarioResult } from '../../result/result.ts';
import { withAddedNotes } from '../../result/stored-notes.ts';
import type { WatchEvidence } from '../../timeline/watch/experiment.ts';
import { conclude } from '../verdict/verdict.ts';
import type { PreparedRun } from './prepare.ts';

export async function playOvertime(
  { timelineRun, coordinator, options, startedAtMs }: PreparedRun,
  result: ScenarioResult,
): Promise<ScenarioResult & WatchEvidence> {
  const { runWatch, judge, timeline } = timelineRun;
  if (!runWatch) return result;
  const hasFailed = !result.passed || result.expectedFailure !== undefined;
  if (!timeline.mayResume || !runWatch.needsOvertime || hasFailed || options.replays?.length)
    return { ...result, watchRecord: runWatch.record };

  const earlierNotes = judge.notes;
  runWatch.beginOvertime();
  const interrupted = (await coordinator.resume()) === 'interrupted';

  const newNotes = judge.notes.filter((note) => !earlierNotes.includes(note));
  const watched = {
    ...withAddedNotes(result, newNotes),
    watchRecord: runWatch.record,
    wallTimeMs: performance.now() - startedAtMs,
  };
  return conclude(watched, { interrupted });
}

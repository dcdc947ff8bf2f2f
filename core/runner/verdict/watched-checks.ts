/**
 * Makes the replays that the judge of the watch asks for, until it has decided.
 *
 * A strict run watches its checks: it records whether they stay true after they have passed. `judgeWatches` judges that
 * record, but runs nothing itself. Where the record is not enough, it asks for replays, called experiments.
 */

import type { ScenarioResult } from '../../result/result.ts';
import { readNotes } from '../../result/stored-notes.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { Experiment, MadeExperiment } from '../../timeline/watch/experiment.ts';
import {
  type Judgement,
  judgeWatches,
  type RecordedRun,
} from '../../timeline/watch/judge/judge.ts';
import type { WatchNotes } from '../../timeline/watch/judge/notes.ts';
import type { WatchRecord } from '../../timeline/watch/record.ts';
import type { Replayer } from '../replay/replay.ts';

/** Stands in for the result of a replay that ended without one. */
const UNFINISHED = { record: undefined, isComplete: false, hasOtherFailure: false } as const;

/** Runs tasks that do not depend on each other, in any order. Returns their results in the given one. */
export type RunAll = <T>(tasks: readonly (() => Promise<T>)[]) => Promise<T[]>;

const inTurn: RunAll = async (tasks) => {
  const results = [];
  for (const task of tasks) results.push(await task());
  return results;
};

export async function watchChecks(
  result: ScenarioResult,
  {
    record,
    made: madeInRun,
  }: { readonly record: WatchRecord; readonly made: readonly MadeExperiment[] },
  { watchProfile, waivers }: ScenarioModel,
  replay: Replayer | undefined,
  runAll: RunAll = inTurn,
): Promise<Extract<Judgement, WatchNotes>> {
  const unreplayable = result.realProcesses ? 'real-processes' : 'unavailable';
  const run: RecordedRun = {
    record,
    profile: watchProfile!,
    notes: readNotes(result),
    waivers,
    replays: replay ? 'possible' : unreplayable,
  };

  const make = async (experiment: Experiment): Promise<MadeExperiment> => {
    const { steps, clientAnswers } = record;
    const replayed = await replay!({ until: experiment, next: 'watch', steps, clientAnswers });
    const result = replayed.experiment ?? { ...UNFINISHED, error: replayed.failure?.message };
    return { experiment, result };
  };

  const made = [...madeInRun];
  for (;;) {
    const judgement = judgeWatches(run, made);
    if ('notes' in judgement) return judgement;
    made.push(...(await runAll(judgement.experiments.map((experiment) => () => make(experiment)))));
  }
}

/**
 * The phase after overtime: the run goes on for the long watch of its last checks, which saves a replay from the start.
 * Its record is complete by then, so nothing that happens here counts against another check.
 */

import type { ScenarioResult } from '../../result/result.ts';
import type { WatchEvidence } from '../../timeline/watch/experiment.ts';
import { findLastWatch } from '../../timeline/watch/last-watch.ts';
import { suitsLastWatch } from '../outlasting.ts';
import type { PreparedRun } from './prepare.ts';

type Watched = ScenarioResult & WatchEvidence;

/** Adds `lastWatch` if the checks have lasted. Anything else is left to a replay, which the judge then asks for. */
export async function playLastWatch(run: PreparedRun, result: Watched): Promise<Watched> {
  const { timelineRun, coordinator, scenario, options, mode, startedAtMs } = run;
  const { runWatch, timeline } = timelineRun;
  const hasPassed = result.passed && result.expectedFailure === undefined;
  if (!runWatch || !hasPassed || !timeline.mayResume || !suitsLastWatch(scenario, options, mode))
    return result;

  const experiment = findLastWatch(runWatch.record, scenario);
  if (!experiment) return result;

  // The result shares its lists with the run, which would add to them.
  const sealed = structuredClone(result);
  const watch = runWatch.beginLastWatch(experiment);
  if (!watch) return result;

  await coordinator.resume(() => watch.hasFailed);
  const lastWatch = watch.result && { experiment, result: watch.result };
  return { ...sealed, lastWatch, wallTimeMs: performance.now() - startedAtMs };
}

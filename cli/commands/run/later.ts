/**
 * Finds out when a failed check would have held, by giving that one step more time. The run itself has done so if it
 * could (core/runner/phases/longer-wait.ts). Otherwise it takes a replay.
 *
 * If a command still fails, and a pending timeout needs longer, another replay waits for that timeout and retries the
 * command rarely. None of this changes the verdict.
 */

import type { Failure } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { LongerWait, LongerWaitEvidence } from '../../../core/runner/phases/longer-wait.ts';
import { LONGER_WAIT_EVENTS } from '../../../core/runner/replay/budget.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { runningTimeouts } from '../../../report/failure/later.ts';
import { planSecondRun, type SecondRun } from '../../../report/failure/second-run/plan.ts';

/** Adds `failure.later`. Calls `onRepeat` before the replay starts, so that the failure can be printed at once. */
export async function withLaterOutcome(
  { longerWait, ...result }: ScenarioResult & LongerWaitEvidence,
  request: RunRequest,
  pool: RunPool,
  onRepeat: (failed: ScenarioResult) => void,
): Promise<ScenarioResult> {
  const { failure } = result;
  const { scenario } = request;
  const extended = planSecondRun(scenario, result);
  if (!failure || !extended) return result;
  if (longerWait) return withLater(result, laterOutcome(failure, extended, longerWait));

  onRepeat(result);
  const beganMs = performance.now();

  let later = await replayExtended(failure, extended, request, pool);
  const hasFailedAgain = later && later.heldAfterMs === undefined && !later.wasStopped;
  const longer = hasFailedAgain && planSecondRun(scenario, result, 'rarely');
  if (longer && longer.limitMs > extended.limitMs) {
    const muchLater = await replayExtended(failure, longer, request, pool);
    // Infrequent retries can miss a short period in which the check holds, so use this result only if it passed.
    if (muchLater?.heldAfterMs !== undefined) later = muchLater;
  }

  const wallTimeMs = result.wallTimeMs + performance.now() - beganMs;
  return withLater({ ...result, wallTimeMs }, later);
}

function withLater(result: ScenarioResult, later: Failure['later']): ScenarioResult {
  return later ? { ...result, failure: { ...result.failure!, later } } : result;
}

async function replayExtended(
  failure: Failure,
  extended: SecondRun,
  request: RunRequest,
  pool: RunPool,
): Promise<Failure['later']> {
  const budget = { fromUs: failure.atMs * 1_000, events: LONGER_WAIT_EVENTS };
  const replayed = await pool.replay(request, extended.replay, {
    collect: { timeouts: true },
    budget,
  });
  return laterOutcome(failure, extended, replayed);
}

/**
 * Interprets the replay. The result has `heldAfterMs` if the step passed, `wasStopped` if the replay was cut
 * short while it waited, and neither if the step failed again. It is undefined if the replay shows nothing new.
 */
function laterOutcome(
  failure: Failure,
  { limitMs, hadLimit, expectsError, earliestEndMs }: SecondRun,
  replayed: LongerWait,
): Failure['later'] {
  const step = replayed.steps.find(({ path }) => path === failure.step);
  if (!step) {
    const hasGoneOn =
      replayed.interrupted && replayed.virtualTimeMs > Math.max(failure.atMs, earliestEndMs);
    if (!hasGoneOn) return undefined;
    return { limitMs: replayed.virtualTimeMs - earliestEndMs, hadLimit, wasStopped: true };
  }

  // The replay is inconclusive if it failed at another step, or no later than the original run.
  const hasWaited = step.endMs > failure.atMs && replayed.failure?.step === failure.step;
  if (!step.passed && !hasWaited) return undefined;

  const heldAfterMs = step.heldAfterMs ?? step.endMs - step.startMs - (step.heldForMs ?? 0);
  const timeOuts = runningTimeouts(failure, replayed);
  // `attempts` counts only the earlier attempts, so add the last one.
  const timesTyped = Math.max(0, ...step.commands.map(({ attempts }) => attempts)) + 1;

  return {
    limitMs,
    hadLimit,
    ...(expectsError && { expectsError }),
    ...(step.passed && { heldAfterMs }),
    ...(step.passed && timesTyped > 1 && { timesTyped }),
    ...(timeOuts.length > 0 && { timeOuts }),
  };
}

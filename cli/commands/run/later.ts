/**
 * Finds out when a failed check would have held, by replaying the run with more time for that one step.
 *
 * The first replay extends the step's `within`. A check gets enough time to outlast the pending timeouts that expire
 * within `HORIZON_MS`, but a command gets only `USUAL_EXTRA_US`. If the command still fails, and a pending timeout
 * needs longer, a second replay waits for that timeout and retries the command rarely. Neither replay changes the
 * verdict.
 */

import type { Failure, PendingTimeout } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { stepOfResult } from '../../../core/runner/replay/adapt-scenario.ts';
import type { KeepWaiting } from '../../../core/runner/replay/replay.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import type { RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import { runningTimeouts, USUAL_EXTRA_MS } from '../../../report/failure/later.ts';
import { isPastWaiting } from './past-waiting.ts';

const SECOND_US = 1_000_000;
const USUAL_EXTRA_US = USUAL_EXTRA_MS * 1_000;
/** A pending timeout is worth waiting for if it expires this soon. */
const HORIZON_MS = 420_000;
/** The extra time that the cluster gets to recover after a pending timeout has expired. */
const RECOVERY_US = 60 * SECOND_US;
/** The minimum retry interval for a command while the replay waits for a pending timeout. */
const RARE_RETRY_US = 30 * SECOND_US;
/** Limits the replay to a few seconds of CPU, in case daemons retry in a tight loop. */
const BUDGET_EVENTS = 200_000;

/** Adds `failure.later`. Calls `onRepeat` before the replay starts, so that the failure can be printed at once. */
export async function withLaterOutcome(
  result: ScenarioResult,
  request: RunRequest,
  pool: RunPool,
  onRepeat: () => void,
): Promise<ScenarioResult> {
  const { failure } = result;
  const { scenario } = request;
  const extended = failure?.kind === 'expectation' && withMoreTime(scenario, result, 'usually');
  if (!extended || isPastWaiting(failure, scenario, result.steps)) return result;

  onRepeat();
  const beganMs = performance.now();

  let later = await replayExtended(failure, extended, request, pool);
  const hasFailedAgain = later && later.heldAfterMs === undefined && !later.wasStopped;
  const longer = hasFailedAgain && withMoreTime(scenario, result, 'rarely');
  if (longer && longer.limitMs > extended.limitMs) {
    const muchLater = await replayExtended(failure, longer, request, pool);
    // Infrequent retries can miss a short period in which the check holds, so use this result only if it passed.
    if (muchLater?.heldAfterMs !== undefined) later = muchLater;
  }

  const wallTimeMs = result.wallTimeMs + performance.now() - beganMs;
  return { ...result, wallTimeMs, failure: { ...failure, ...(later && { later }) } };
}

async function replayExtended(
  failure: Failure,
  extended: PatientRun,
  request: RunRequest,
  pool: RunPool,
): Promise<Failure['later']> {
  const budget = { fromUs: failure.atMs * 1_000, events: BUDGET_EVENTS };
  const replayed = await pool.replay(request, extended.replay, {
    collect: { timeouts: true },
    budget,
  });
  return laterOutcome(failure, extended, replayed);
}

/** A replay in which the failed step may take `limitMs`. `hadLimit` says whether the step had its own `within`. */
interface PatientRun {
  readonly replay: KeepWaiting;
  readonly limitMs: number;
  readonly hadLimit: boolean;
  /** When the step would have ended, had its check been true at once. */
  readonly earliestEndMs: number;
}

/**
 * Interprets the replay. The result has `heldAfterMs` if the step passed, `wasStopped` if the replay was cut
 * short while it waited, and neither if the step failed again. It is undefined if the replay shows nothing new.
 */
function laterOutcome(
  failure: Failure,
  { limitMs, hadLimit, earliestEndMs }: PatientRun,
  replayed: ScenarioResult,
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
    ...(step.passed && { heldAfterMs }),
    ...(step.passed && timesTyped > 1 && { timesTyped }),
    ...(timeOuts.length > 0 && { timeOuts }),
  };
}

/** A replay with a long `within` at the failed step. Undefined if waiting is unlikely to help. */
function withMoreTime(
  scenario: ScenarioModel,
  { steps, failure }: ScenarioResult,
  retryRate: 'usually' | 'rarely',
): PatientRun | undefined {
  const failed = steps.find(({ path, setup }) => path === failure?.step && !setup);
  if (!failed) return undefined;

  const step = stepOfResult(scenario, failed);
  if (step?.verb !== 'expect' && step?.verb !== 'run' && step?.verb !== 'wait') return undefined;
  // Repeating a slow command until it is quick would only hide the delay.
  if (step.verb === 'run' && step.result.took) return undefined;

  const hadLimit = step.within !== undefined;
  // A command that hung has already waited longer than the replay would.
  const hasHung = () =>
    failed.commands.some(({ exit, endMs }) => exit === undefined && endMs === 0);
  if (step.verb === 'run' && !hadLimit && hasHung()) return undefined;

  // Without `within`, retry a command only if a fault preceded it, and a check only if some action did.
  const actions = step.verb === 'run' ? ['fault', 'heal'] : ['fault', 'heal', 'run', 'type'];
  const followsAction = steps.some(({ verb, setup }) => !setup && actions.includes(verb));
  if (!hadLimit && !followsAction) return undefined;

  const isFrequent = step.verb === 'run' && retryRate === 'usually';
  const extraUs = isFrequent ? USUAL_EXTRA_US : timeToOutlastUs(failure?.pendingTimeouts);
  const originalWindow = step.within ?? {
    min: 0,
    max: 0,
    every: SECOND_US,
    since: undefined,
    at: step.at,
  };
  const every =
    retryRate === 'rarely' ? Math.max(originalWindow.every, RARE_RETRY_US) : originalWindow.every;
  const within = { ...originalWindow, every, max: originalWindow.max + extraUs };
  const replay: KeepWaiting = { until: failed, next: 'wait', within };
  const throughoutUs = (step.verb === 'expect' && step.throughout) || 0;
  const earliestEndMs = failed.startMs + throughoutUs / 1_000;
  return { replay, limitMs: within.max / 1_000, hadLimit, earliestEndMs };
}

function timeToOutlastUs(pending: readonly PendingTimeout[] = []): number {
  const neededUs = pending
    .filter(({ remainingMs }) => remainingMs <= HORIZON_MS)
    .map(({ remainingMs }) => Math.ceil(remainingMs / 1_000) * SECOND_US + RECOVERY_US);
  return Math.max(USUAL_EXTRA_US, ...neededUs);
}

/**
 * Decides whether a failed step gets a second run with more time, and how much. The command line and the page share it.
 *
 * A check gets enough time to outlast the pending timeouts that expire within `HORIZON_MS`. A command is expensive to
 * repeat, so it gets only `USUAL_EXTRA_US`, unless it is retried rarely.
 */

import type { PendingTimeout } from '../../../core/result/failure.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { stepOfResult } from '../../../core/runner/replay/adapt-scenario.ts';
import type { KeepWaiting } from '../../../core/runner/replay/replay.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { isPastWaiting } from './past-waiting.ts';

const SECOND_US = 1_000_000;
const USUAL_EXTRA_US = 120 * SECOND_US;
/** A pending timeout is worth waiting for if it expires this soon. */
const HORIZON_MS = 420_000;
/** The extra time that the cluster gets to recover after a pending timeout has expired. */
const RECOVERY_US = 60 * SECOND_US;
/** The minimum retry interval for a command while the replay waits for a pending timeout. */
const RARE_RETRY_US = 30 * SECOND_US;

/** A replay in which the failed step may take `limitMs`. `hadLimit` says whether the step had its own `within`. */
export interface SecondRun {
  readonly replay: KeepWaiting;
  readonly limitMs: number;
  /** How much longer that is than before. */
  readonly extraMs: number;
  readonly hadLimit: boolean;
  /** The step is a command that should fail. */
  readonly expectsError: boolean;
  /** When the step would have ended, had its check been true at once. */
  readonly earliestEndMs: number;
}

/** A replay with a long `within` at the failed step. Undefined if waiting is unlikely to help. */
export function planSecondRun(
  scenario: ScenarioModel,
  { steps, failure }: ScenarioResult,
  retryRate: 'usually' | 'rarely' = 'usually',
): SecondRun | undefined {
  if (failure?.kind !== 'expectation' || isPastWaiting(failure, scenario, steps)) return undefined;

  const failed = steps.find(({ path, setup }) => path === failure.step && !setup);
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
  const extraUs = isFrequent ? USUAL_EXTRA_US : timeToOutlastUs(failure.pendingTimeouts);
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
  const expectsError = step.verb === 'run' && step.result.exit === 'nonzero';
  return {
    replay,
    limitMs: within.max / 1_000,
    extraMs: extraUs / 1_000,
    hadLimit,
    expectsError,
    earliestEndMs,
  };
}

function timeToOutlastUs(pending: readonly PendingTimeout[] = []): number {
  const neededUs = pending
    .filter(({ remainingMs }) => remainingMs <= HORIZON_MS)
    .map(({ remainingMs }) => Math.ceil(remainingMs / 1_000) * SECOND_US + RECOVERY_US);
  return Math.max(USUAL_EXTRA_US, ...neededUs);
}

/** The three verdicts of a run. */

import type { Failure } from './failure.ts';
import type { ScenarioResult } from './result.ts';

/** `fail` means that the claim was seen to break, and `unknown` that the run did not prove it. */
export type RunVerdict = 'pass' | 'fail' | 'unknown';

const UNDECIDED_HISTORIES = ['no-write', 'no-read', 'no-final-read', 'undecided'];

/** A run that was interrupted, or ended with an error, has proved nothing either. */
export function verdictOf({
  passed,
  failure,
}: Pick<ScenarioResult, 'passed' | 'failure'>): RunVerdict {
  if (passed) return 'pass';
  return failure?.exit === 1 && !failure.isUnknown ? 'fail' : 'unknown';
}

/** Whether a run failed only because its history proves nothing, which is neither harm nor an outage. */
export function isHistoryUndecided(failure: Failure | undefined): boolean {
  return UNDECIDED_HISTORIES.some((kind) => failure?.kind === `history/${kind}`);
}

/** Whether all steps and final checks have passed, even if a note then decided the verdict. */
export function hasRunToEnd({
  passed,
  failure,
}: Pick<ScenarioResult, 'passed' | 'failure'>): boolean {
  return passed || failure?.kind === 'strict';
}

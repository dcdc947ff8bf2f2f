/** A finished run, as the page keeps it. */

import type { RunChart } from '../../core/result/chart.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import type { ScenarioLocation } from '../../report/web/embedded.ts';

export interface Run extends ScenarioLocation {
  readonly seed: number;
  readonly result: ScenarioResult;
  /** Undefined if the chart was dropped to save memory. Running the scenario again recreates it. */
  readonly chart: RunChart | undefined;
  /** The id of the run in the engine. Undefined for a run that is embedded in a report. */
  readonly engineId?: number;
}

export function hasFailed({ result }: Run): boolean {
  return !result.passed && !isUnknown({ result });
}

export function isUnknown({ result }: Pick<Run, 'result'>): boolean {
  return result.failure?.isUnknown === true;
}

/** Puts failed runs first, and then those that proved nothing. */
export function worstFirst(runs: readonly Run[]): Run[] {
  const rankOf = (run: Run) => (hasFailed(run) ? 0 : isUnknown(run) ? 1 : 2);
  return runs.toSorted((a, b) => rankOf(a) - rankOf(b));
}

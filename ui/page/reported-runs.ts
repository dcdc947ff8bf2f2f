/** Checks that a rerun in the browser matches the run in a report, so that a mismatch never replaces its verdict. */

import type { ScenarioResult } from '../../core/result/result.ts';
import { isRealRun } from '../../report/outcome.ts';
import type { PageData } from '../../report/web/embedded.ts';
import type { ReportedSelection } from '../engine/protocol.ts';

/** Failure kinds that are assigned after the simulation, when the run is judged. */
const JUDGED_KINDS: readonly unknown[] = ['strict', 'sometimes', 'over-seeds'];

export function hasRealRuns({ runs }: PageData): boolean {
  return runs.some(({ result }) => isRealRun(result));
}

/** Undefined unless the page is a report. */
export function selectionOf({ mode, runs, isShard }: PageData): ReportedSelection | undefined {
  if (mode !== 'report') return undefined;
  return {
    isShard: isShard === true,
    runs: runs.map(({ file, index, seed, result }) => ({
      file,
      index,
      seed,
      line: result.cut?.line,
    })),
  };
}

/**
 * Compares trace hashes. If unread values were stripped from the files (`isReduced`), the hash can differ, so only the
 * duration and whether the run failed are compared.
 */
export function isSameRun(
  known: ScenarioResult,
  again: ScenarioResult,
  isReduced: boolean,
): boolean {
  if (!isReduced) return known.traceHash === again.traceHash;
  return known.virtualTimeMs === again.virtualTimeMs && hasFailed(known) === hasFailed(again);
}

function hasFailed({ failure }: ScenarioResult): boolean {
  return failure !== undefined && !JUDGED_KINDS.includes(failure.kind);
}

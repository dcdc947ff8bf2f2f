/** Compares a rerun with the run in a report. What the page cannot repeat must not replace the report's verdict. */

import type { PageData } from '../../core/report/web/embedded.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';
import type { ReportedSelection } from '../engine/protocol.ts';

/** The kinds of failure that a run gets only once it is judged. */
const JUDGED_KINDS: readonly unknown[] = ['strict', 'sometimes', 'over-seeds'];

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

/** Reduced files can give another trace, so only the course of the run is compared then. */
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

/**
 * Finds out whether a failed check would have passed later, by repeating the run with longer time limits.
 *
 * The page shows this run, so it extends every `within` and plays the rest of the timeline. The command line
 * (cli/commands/run/later.ts) stops after the failed step, and has other rules for when and how long to wait.
 */

import type { RunChart } from '../../../core/result/chart.ts';
import { USUAL_EXTRA_MS } from '../../../report/failure/later.ts';
import type { SelectedEvent } from '../chart/picking.ts';
import type { Run } from '../finished-run.ts';
import type { Workspace } from '../workspace.ts';

export interface ExtendedRun {
  /** The run with the longer limit. */
  readonly run: Run;
  /** When the check held; undefined if it never did. */
  readonly passedAtMs: number | undefined;
  /** The amount by which the limit was extended. */
  readonly longerMs: number;
}

/** Whether the run failed on a polling check with a deadline, the only kind that could pass with more time. */
export function mayPassLater({ result }: Run): boolean {
  const { failure } = result;
  return (failure?.looks?.times ?? 0) > 1 && failure?.step !== undefined;
}

export async function runExtended(workspace: Workspace, run: Run): Promise<ExtendedRun> {
  const later = await workspace.runWithoutStoring(run, {
    seed: run.seed,
    longerMs: USUAL_EXTRA_MS,
    needsVerdict: false,
  });
  const path = run.result.failure?.step;
  const step = later.result.steps.find((result) => result.path === path);
  return {
    run: later,
    passedAtMs: step?.passed ? step.endMs : undefined,
    longerMs: USUAL_EXTRA_MS,
  };
}

/** The last state change before a time, taken as the event that made the check pass. */
export function lastStateChange(chart: RunChart, timeMs: number): SelectedEvent | undefined {
  let last: SelectedEvent | undefined;
  for (const { name, bands } of chart.hosts) {
    for (const { role, spans } of bands) {
      const span = spans.findLast(({ fromMs }) => fromMs <= timeMs);
      if (!span || span.fromMs < (last?.timeMs ?? 0)) continue;
      last = { host: name, process: role, timeMs: span.fromMs, event: span.event };
    }
  }
  return last;
}

/** Runs a scenario to its end, and collects its result, chart and text report. */

import { msg, TranslatableError } from '../../core/base/errors/message.ts';
import type { TraceReader } from '../../core/diagnosis/trace/trace-reader.ts';
import { maskOfFiles } from '../../core/redaction/secret-mask.ts';
import type { Replay } from '../../core/runner/replay/replay.ts';
import { settleNotes } from '../../core/runner/verdict/verdict.ts';
import type { CallLog } from '../../core/scenario/call-log.ts';
import type { RunChart } from '../../core/scenario/chart.ts';
import type { ScenarioResult } from '../../core/scenario/result.ts';
import { maskCalls, NO_CALLS } from './calls.ts';
import { isScenario, type LoadedModel } from './open-files.ts';
import type { RunProgress, RunRequest } from './protocol.ts';
import { renderRunReport } from './report-text.ts';
import { runInline } from './run-inline.ts';

export interface FinishedRun {
  readonly reader: TraceReader;
  readonly result: ScenarioResult;
  readonly chart: RunChart;
  readCalls(): CallLog;
  readonly text: string;
}

/** The minimum wall-clock time between two progress updates. */
const PROGRESS_EVERY_MS = 50;

export async function runAndCollect(
  { files, model: scenario }: LoadedModel,
  request: RunRequest,
  watch: {
    readonly current: { readonly stopped: boolean };
    readonly progress: (progress: RunProgress) => void;
  },
): Promise<FinishedRun> {
  if (!isScenario(scenario)) {
    throw new TranslatableError(
      msg`[no-scenario-to-run] there is no scenario ${request.scenario} to run`,
    );
  }
  const { seed = scenario.seed, longerMs = 0 } = request;
  const all = scenario.setup.length + scenario.timeline.length;
  let done = 0;
  let reportedAt = performance.now();
  const {
    result,
    reader,
    calls = NO_CALLS,
  } = await runInline(scenario, {
    seed,
    replays: waitLonger(longerMs),
    collect: {
      timeouts: longerMs > 0,
      waits: true,
      calls: { withValues: true },
      aborts: Object.keys(scenario.cell).length > 0,
    },
    interrupted: () => watch.current.stopped,
    onStep: ({ path, setup }) => {
      // Counts only top-level steps. Setup steps are nested one level deeper, with paths such as `0.1`.
      if (path.split('.').length === (setup ? 2 : 1)) done++;
    },
    onProgress: (time, title) => {
      const now = performance.now();
      if (now - reportedAt < PROGRESS_EVERY_MS) return;
      reportedAt = now;
      watch.progress({ timeMs: time / 1_000, step: title, share: Math.min(1, done / (all + 1)) });
    },
  });
  const report = await renderRunReport(files.loaded, scenario, await settleNotes(result, scenario));
  const readCalls = () => maskCalls(calls, maskOfFiles(files.loaded));
  return { ...report, reader, readCalls, chart: reader.chart() };
}

/** The replay in which a step that missed its deadline waits longer, if the user has asked for that. */
export function waitLonger(longerMs: number): Replay[] {
  if (longerMs === 0) return [];
  return [{ until: 'missed-deadline', next: 'extend-limits', extraUs: longerMs * 1_000 }];
}

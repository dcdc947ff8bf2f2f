/** Says what a run has waited for, whether it passed or not, so that settings can be compared. */

import { maxBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { TimeSpent } from '../../../core/result/outage.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { limitMsOf } from '../../../core/simulator/host/records/timeout.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { MIN_OUTAGE_US, periodLength } from '../../../core/timeline/workloads/subject.ts';
import type { TraceReader } from '../../../core/trace/trace-reader.ts';
import { explainerOf } from '../events/explainer-cache.ts';
import { awaitedTimeouts } from './awaited-timeouts.ts';
import { describeTimeout, explainOutage } from './time-spent.ts';

export function explainWaits(
  timelineRun: TimelineRun,
  reader: TraceReader,
  failure: Failure | undefined,
): Pick<ScenarioResult, 'outages' | 'longestWait'> {
  const outages = timelineRun.workloads.longestOutages
    .filter(({ outage }) => periodLength(outage) >= MIN_OUTAGE_US)
    .map(
      ({ model, outage }) =>
        // Prefer the failure's explanation of the outage, which also lists the timeouts that are still running.
        failure?.outages?.find(
          ({ workload, fromMs }) => workload === model.name && fromMs === outage.from / 1_000,
        ) ?? explainOutage(model, outage, reader, []),
    );
  const clientWaits = outages.flatMap(({ spent }) => spent);

  // A cell is one combination of a matrix. The matrix's table compares the longest waits of its cells, so a cell whose
  // clients did not wait falls back to the timeouts that its steps waited for.
  const isCell = Object.keys(timelineRun.scenario.cell).length > 0;
  const waits =
    clientWaits.length === 0 && isCell ? waitsOfSteps(timelineRun, reader) : clientWaits;
  const longestWait = maxBy(waits, ({ ms }) => ms);
  return { ...(outages.length > 0 && { outages }), ...(longestWait && { longestWait }) };
}

function waitsOfSteps({ steps }: TimelineRun, reader: TraceReader): TimeSpent[] {
  const explainer = explainerOf(reader);
  return steps
    .flatMap((step) => awaitedTimeouts(step, explainer))
    .map((record) => {
      const limitMs = limitMsOf(record);
      return { ms: limitMs, limitMs, ...describeTimeout(record, explainer.traceIndex) };
    });
}

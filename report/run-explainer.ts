/** Diagnosis and redaction, in the form in which the runner is given them. */

import type { RunExplainer } from '../core/runner/run-explainer.ts';
import { explainerOf } from './diagnosis/events/explainer-cache.ts';
import { explainFailure } from './diagnosis/failure.ts';
import { withAwaitedTimeouts } from './diagnosis/waits/awaited-timeouts.ts';
import { spentLimits } from './diagnosis/waits/spent-limits.ts';
import { explainWaits } from './diagnosis/waits/waits.ts';
import { planSecondRun } from './failure/second-run/plan.ts';
import { loadConsoleMask } from './redaction/console-mask.ts';

export const RUN_EXPLAINER: RunExplainer = {
  explainFailure,
  explainWaits: ({ timelineRun, reader }, failure) => explainWaits(timelineRun, reader, failure),
  withAwaitedTimeouts: (steps, { reader }) => withAwaitedTimeouts(steps, explainerOf(reader)),
  spentLimits: ({ timelineRun, reader, annotations }) =>
    spentLimits(explainerOf(reader).traceIndex, annotations, timelineRun.registry),
  planLongerWait: (scenario, result) => planSecondRun(scenario, result)?.replay.within,

  causesOfLastChange(reader, lanes) {
    const explainer = explainerOf(reader);
    return explainer.causes(explainer.lastChange(lanes));
  },
  lastEvents: (reader, lanes, count) => explainerOf(reader).lastEvents(lanes, count),

  loadConsoleMask,
};

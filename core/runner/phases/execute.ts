/** The second phase of a run: advances virtual time until the run ends, and gathers the evidence for its verdict. */

import type { RunOutcome } from '../../simulator/kernel/coordinator.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { WorkloadHistories } from '../../timeline/workloads/histories.ts';
import type { TraceReader } from '../../trace/trace-reader.ts';
import type { ExecutionEvidence } from '../verdict/failure-rules.ts';
import type { PreparedRun } from './prepare.ts';

export interface Execution {
  readonly outcome: RunOutcome;
  readonly evidence: ExecutionEvidence;
  readonly histories: WorkloadHistories;
  readonly reader: TraceReader;
  readonly annotations: readonly Annotation[];
}

export async function execute(run: PreparedRun): Promise<Execution> {
  const { timelineRun, coordinator, histories, options } = run;
  await histories.open();

  // The first event calls `TimelineRunner.run`, which runs the steps.
  const outcome = await coordinator.run();

  const { reason, end, log } = outcome;
  const wasInterrupted =
    reason === 'interrupted' || timelineRun.observers.some(({ hasStoppedRun }) => hasStoppedRun);
  const { draft: failure, failedIn } = timelineRun.failures;
  const evidence: ExecutionEvidence = {
    endUs: end,
    wasInterrupted,
    isSweep: options.ofSweep ?? false,
    timelineFailure: failure && { failure, failedIn },
    stalledStep:
      reason === 'idle' ? { title: timelineRun.runner.current, at: run.scenario.at } : undefined,
    sightings: timelineRun.sightings,
    historyFailure: wasInterrupted ? undefined : histories.check(end),
    isLossUnknown: timelineRun.workloads.isLossUnknown,
    knownFailure: timelineRun.knownFailure,
  };
  const reader = run.readTrace((wants) => log.merged(wants), end);
  return { outcome, evidence, histories, reader, annotations: log.annotations(end) };
}

/** The phase after a failed run: finds the causes of its failure in the trace and on the hosts. */

import type { Failure } from '../../result/failure.ts';
import { GOALS_PATH } from '../../scenario/step-path.ts';
import type { FailureDraft } from '../../timeline/failure-draft.ts';
import type { TraceReader } from '../../trace/trace-reader.ts';
import type { Execution } from './execute.ts';
import type { PreparedRun } from './prepare.ts';

type EndedTrace = Pick<Execution, 'outcome' | 'reader' | 'annotations'>;

export function diagnose(
  run: PreparedRun,
  execution: EndedTrace,
  draft: FailureDraft,
): Promise<Failure> {
  const { explainer, timelineRun, coordinator, names } = run;
  const { outcome, annotations } = execution;
  const reader = readerUpToFailure(run, execution, draft);

  return explainer.explainFailure(draft, {
    timelineRun,
    coordinator,
    outcome,
    reader,
    annotations,
    names,
  });
}

/** What the later checks of `eventually` did cannot explain the failure of an earlier one. */
function readerUpToFailure(
  { readTrace }: PreparedRun,
  { outcome, reader }: EndedTrace,
  { step, time: failedAtUs }: FailureDraft,
): TraceReader {
  if (step !== GOALS_PATH || failedAtUs >= outcome.end) return reader;
  return readTrace(
    (wants) => outcome.log.merged(wants).filter(({ time }) => time <= failedAtUs),
    failedAtUs,
  );
}

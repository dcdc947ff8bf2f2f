/** The phase that lets each requested collector gather its data. */

import type { Failure } from '../../result/failure.ts';
import type { ScenarioResult } from '../../result/result.ts';
import type { Collected, FinishedRun } from '../collectors/collector.ts';
import type { Execution } from './execute.ts';
import type { PreparedRun } from './prepare.ts';

/** Returns the result with the details that the collectors add, and the data that they gather beside it. */
export async function collect(
  { collectors, explainer, timelineRun, coordinator, spec, names }: PreparedRun,
  { outcome, reader, annotations }: Execution,
  failure: Failure | undefined,
  judged: ScenarioResult,
): Promise<Collected & Pick<FinishedRun, 'result' | 'reader'>> {
  const hostLanes = spec.cluster.hosts.map(({ index }) => index);
  const run = {
    explainer,
    timelineRun,
    coordinator,
    spec,
    names,
    hostLanes,
    outcome,
    reader,
    annotations,
    failure,
  };

  let gathered = { result: judged, reader };
  for (const collector of collectors) {
    const { result } = gathered;
    const contribution = await collector.collect?.({ ...run, result });
    gathered = { ...gathered, ...contribution, result: { ...result, ...contribution?.result } };
  }
  return gathered;
}

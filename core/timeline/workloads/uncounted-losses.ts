/** The metric `lost` of a workload that never reads its writes back, and so cannot count its losses. */

import { type Message, msg } from '../../base/errors/message.ts';
import type { Measurement } from '../../plugin/matchers/measurement.ts';
import type { WorkloadModel } from '../../scenario/model.ts';
import type { RunContext } from '../run-context.ts';

const READ_WRITES_BACK = msg`[use-counting-workload] Remove the check, or use a workload that reads its writes back.`;

export function uncountedLosses({ workload }: WorkloadModel): Message {
  return msg`[losses-not-counted] \`${workload}\` does not count lost writes`;
}

/**
 * Returns 0 in place of the metric, marked as assumed, so that a check of it passes with a note
 * (core/rules/workloads/no-operations.ts).
 * @param hasNoSuccess the workload had no acknowledged operation in the measured period
 */
export function assumedLosses(
  model: WorkloadModel,
  hasNoSuccess: boolean,
  { hasAcceptedLoss, scenario }: RunContext,
): Measurement {
  const areInvariantsIntact = !hasAcceptedLoss && scenario.without.length === 0;
  const isSavedFinding = scenario.cluster.finding !== undefined;
  const isMinor = areInvariantsIntact || isSavedFinding;

  return {
    value: 0,
    unit: 'count',
    isIdle: hasNoSuccess && !isMinor,
    assumed: { message: uncountedLosses(model), hint: READ_WRITES_BACK, isMinor },
  };
}

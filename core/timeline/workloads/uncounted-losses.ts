/** `lost` of a workload that never reads its results back. */

import { type Message, msg } from '../../base/errors/message.ts';
import type { Measurement } from '../../plugin/matchers/measurement.ts';
import { READ_WRITES_BACK } from '../../rules/workloads/no-operations.ts';
import type { WorkloadModel } from '../../scenario/model.ts';
import type { RunContext } from '../run-context.ts';

export function uncountedLosses({ workload }: WorkloadModel): Message {
  return msg`[losses-not-counted] \`${workload}\` does not count lost writes`;
}

/**
 * Saved findings check `lost` of every workload, so such a check passes with a note. In other scenarios, the note only
 * informs while the invariants would fail a run that loses data: none is turned off, and no step has accepted a loss.
 */
export function assumedLosses(
  model: WorkloadModel,
  isIdle: boolean,
  { hasAcceptedLoss, scenario }: RunContext,
): Measurement {
  const message = uncountedLosses(model);
  const isGuarded = !hasAcceptedLoss && scenario.without.length === 0;
  const isMinor = isGuarded || scenario.cluster.finding !== undefined;

  return {
    value: 0,
    unit: 'count',
    isIdle: isIdle && !isMinor,
    assumed: { message, hint: READ_WRITES_BACK, isMinor },
  };
}

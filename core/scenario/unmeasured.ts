/**
 * The entry `lost` of a workload that ended without counting its losses. Reporters rely on every finished workload
 * having one, but it holds no value, so Quorate's own code must skip it.
 */

import type { MeasureResult, WorkloadResult } from './result.ts';

/** A 0 would claim that nothing was lost, and JSON has no NaN. So the value is one that no count can have. */
export const UNMEASURED: MeasureResult = {
  value: -1,
  unit: 'count',
  text: 'not measured',
  isUnmeasured: true,
};

/** Returns the metrics of a workload that have a value. */
export function measuredBy({ measures }: WorkloadResult): WorkloadResult['measures'] {
  if (!measures.lost?.isUnmeasured) return measures;

  const { lost: _, ...measured } = measures;
  return measured;
}

/** Completes each fault step with what is known only after its end: the call that triggered it, and the hosts that it hit. */

import type { StepResult } from '../../result/step.ts';
import { readHitCalls } from '../../simulator/host/records/hit-call.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { FaultState } from '../../timeline/view/fault-state.ts';

export function withHitCalls(
  steps: readonly StepResult[],
  annotations: readonly Annotation[],
  { injected, missedBy }: FaultState,
): StepResult[] {
  const byPath = new Map(
    readHitCalls(annotations).map(([id, call]) => [injected.get(id)?.path, call]),
  );
  const faultsByPath = Map.groupBy(injected.values(), ({ path }) => path);
  const missedByPath = new Map([...missedBy].map(([id, hosts]) => [injected.get(id)?.path, hosts]));

  return steps.map((planned) => {
    const missed = missedByPath.get(planned.path);
    const step = missed
      ? { ...planned, hit: (planned.hit ?? []).filter((host) => !missed.includes(host)) }
      : planned;
    if (faultsByPath.get(step.path)?.every(({ times }) => times.beganAt === undefined)) {
      const { hit: _hit, ...unfired } = step;
      return unfired;
    }

    const hitCall = byPath.get(step.path);
    return hitCall ? { ...step, hitCall } : step;
  });
}

/** Measures how long the faults of a run lasted. */

import type { ClusterPlan } from '../plugin/cluster-plan.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import { hostOfLane } from '../simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../simulator/kernel/trace.ts';

/** A fault lasts until it is healed, and a kill until its daemon starts again. One that never ends does not count. */
export function longestFaultMs(trace: readonly TraceRecord[], { hosts }: ClusterPlan): number {
  /** By fault ID, or by lane and program. */
  const beganUs = new Map<string, number>();
  let longestUs = 0;
  const end = (key: string, timeUs: number) => {
    longestUs = Math.max(longestUs, timeUs - (beganUs.get(key) ?? timeUs));
    beganUs.delete(key);
  };

  // Nothing restarts a killed command or container.
  const isDaemon = (lane: number, program: string) =>
    hostOfLane(hosts, lane)!.roles.includes(program);
  for (const { kind, data, lane, time } of trace) {
    if (kind === 'timeline/fault' || kind === EVENT_KIND.fired) beganUs.set(data.id, time);
    else if (kind === 'timeline/healed') end(data.id, time);
    else if (kind === EVENT_KIND.started) end(`${lane} ${data.program}`, time);
    else if (kind === EVENT_KIND.exited && data.signal === 'KILL' && isDaemon(lane, data.program))
      beganUs.set(`${lane} ${data.program}`, time);
  }
  return Math.round(longestUs / 1_000);
}

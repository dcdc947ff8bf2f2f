/** Slows the workloads of a long watch. Busy clients cost far more than an idle cluster, and a few operations meet a fault too. */

import { type Check, leaves } from '../../../scenario/step-parts.ts';
import type { TimelineHost } from '../../timeline.ts';
import type { Workloads } from '../../workloads/workloads.ts';

const FULL_PACE_US = 10_000_000;
const MIN_PAUSE_MS = 4_000;
const MAX_PAUSE_MS = 180_000;
/** An operation that takes seconds, such as a job, is also expensive to simulate. It gets a pause of this many times its length. */
const PAUSE_PER_LATENCY = 30;
/** Measures that longer pauses would distort. A workload keeps the minimum pause if one of these is watched. */
const PACE_MEASURES = ['longest-gap', 'rate'];

/** The pauses grow with the time since the suspension, because most effects show early. */
export function slowDownWorkloads(
  timeline: TimelineHost,
  workloads: Workloads,
  watched: readonly Check[],
): void {
  const beganUs = timeline.now;
  const measures = leaves(watched).map(({ options }) => options.measure);

  const longestPauseMs = (workload: string) =>
    PACE_MEASURES.some((name) => measures.includes(`${workload}.${name}`))
      ? MIN_PAUSE_MS
      : Math.min(MAX_PAUSE_MS, PAUSE_PER_LATENCY * workloads.medianLatencyMs(workload));

  const slowDownAfter = (elapsedUs: number): void => {
    const halfElapsedMs = elapsedUs / 2_000;
    timeline.lane.at(beganUs + elapsedUs, () => {
      workloads.setMinPause((workload) =>
        Math.max(MIN_PAUSE_MS, Math.min(halfElapsedMs, longestPauseMs(workload))),
      );
      slowDownAfter(2 * elapsedUs);
    });
  };

  slowDownAfter(FULL_PACE_US);
}

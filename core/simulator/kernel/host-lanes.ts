/** How lanes are numbered: the timeline has lane 0, and the cluster's hosts follow in their order. */

const FIRST_HOST_LANE = 1;

/** Undefined for the lanes of the timeline and of external clients. */
export function hostOfLane<Host>(hosts: readonly Host[], lane: number): Host | undefined {
  return hosts[lane - FIRST_HOST_LANE];
}

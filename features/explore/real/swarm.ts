/** Fits a swarm storm to real processes, whose cost is the time on the clock and not the number of faults. */

import {
  type BaseStorm,
  isUserAction,
  parseMicrosOrZero,
  type SwarmStorm,
} from '../storm/storm.ts';
import { withSwarm } from '../storm/swarm.ts';
import type { SwarmContext } from '../storm/swarm-features.ts';
import type { OwnService } from '../subject.ts';

const LENGTH_US = 60e6;
const MAX_STRIKES = 60;
/** Even a service with slow failovers gets faults that overlap. */
const MIN_FAULTS = 4;

export function withRealSwarm(base: BaseStorm, own: OwnService, context: SwarmContext): SwarmStorm {
  const storm = withSwarm(base, own, context, MAX_STRIKES);

  let elapsedUs = 0;
  let faults = 0;
  for (const [index, action] of storm.actions.entries()) {
    if (isUserAction(action)) continue;

    if (action.kind !== undefined && ++faults > MIN_FAULTS && elapsedUs >= LENGTH_US)
      return { ...storm, actions: storm.actions.slice(0, index) };
    // With many members down, a wait for an event often takes its whole limit.
    elapsedUs += parseMicrosOrZero(action.step.wait) + parseMicrosOrZero(action.step.within);
  }
  return storm;
}

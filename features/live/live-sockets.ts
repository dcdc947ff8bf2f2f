/** What `serve` lends to a run with real processes, which would otherwise open its own. */

import type { Gateway } from './gateway/gateway.ts';
import type { RealTimeClock } from './real-time-clock.ts';

export interface LiveSockets {
  readonly clock: RealTimeClock;
  readonly gateway: Gateway;
}

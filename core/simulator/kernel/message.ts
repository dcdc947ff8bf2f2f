/** Messages between lanes. */

import type { PlainValue } from './codec.ts';
import type { Cause } from './trace.ts';

/** A message from one lane to another. `body` must not be modified after sending. */
export interface LaneMessage {
  readonly to: number;
  /** Arrival time, microseconds. */
  readonly time: number;
  readonly source: number;
  readonly sequence: number;
  readonly cause: Cause | undefined;
  readonly body: PlainValue;
}

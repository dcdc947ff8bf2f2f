/** Runs the lanes of the hosts. The trace is the same however the lanes are distributed over threads. */

import type { PlainValue } from './codec.ts';
import type { LaneMessage } from './message.ts';

export interface WindowRequest {
  readonly lane: number;
  readonly end: number;
  readonly inbox: readonly LaneMessage[];
}

export interface WindowResult {
  readonly lane: number;
  /** Time of the next event, or Infinity. */
  readonly next: number;
  /** The number of events that the lane has fired so far. */
  readonly fired: number;
  readonly outbox: readonly LaneMessage[];
  readonly trace: Uint8Array;
  /** The stack trace if code of this lane failed, otherwise empty. */
  readonly detail: string;
}

export interface Executor {
  /** Builds the hosts. Returns one result per lane, with the time of its first event. */
  start(): Promise<readonly WindowResult[]>;
  window(
    requests: readonly WindowRequest[],
  ): readonly WindowResult[] | Promise<readonly WindowResult[]>;
  /** Fires one event of a lane. Only executors that run in the caller's thread implement this. */
  step?(lane: number, inbox: readonly LaneMessage[]): WindowResult | Promise<WindowResult>;
  /** Reads the state of a host between windows. The trace does not change. */
  inspect?(lane: number, probe: PlainValue): PlainValue | Promise<PlainValue>;
  stop(): Promise<void>;
}

/**
 * `AlignmentContext`: a client and a server add their state to each call and response, so that a
 * server which lags can hold a call back. The protocol decides what the state is.
 */

import type { JavaException } from '../../../core/stdlib/java/index.ts';

export interface ClientAlignment {
  requestState(): unknown;
  /** Called for each successful response that has a state. */
  receiveState(state: unknown, method: string): void;
}

export interface AlignedCall {
  readonly protocol: string;
  readonly method: string;
  readonly address: string;
  /** Undefined if the client sends none. */
  readonly state: unknown;
}

export interface ServerAlignment {
  /** Calls `start` when the call may run. Until then, it occupies no handler. @throws JavaException to refuse it */
  admit(call: AlignedCall, start: () => void): void;
  /** Called when a call that has a state is answered. */
  responseState(call: AlignedCall, error?: JavaException): unknown;
}

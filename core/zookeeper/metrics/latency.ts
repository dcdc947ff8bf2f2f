/**
 * Measures the time since a transaction was prepared, by the leader's wall clock. Negative values,
 * caused by clock skew, are ignored.
 */

import type { System } from '../../simulator/host/system.ts';
import { JuteReader } from '../protocol/jute.ts';
import type { Summary } from './summary.ts';

/** The byte offset of `time` in `TxnHeader`, after the session id, cxid and zxid. */
const TIME_OFFSET = 20;

/** @param preparedMs the time in the transaction's header */
export function addLatency(summary: Summary, sys: System, preparedMs: number): void {
  const latencyMs = Math.floor(sys.clock.wall()) - Math.floor(preparedMs);
  if (latencyMs >= 0) summary.add(latencyMs);
}

/** Reads the time from a serialized transaction without decoding the rest. */
export function readPreparedTimeMs(bytes: Uint8Array): number {
  return new JuteReader(bytes, TIME_OFFSET).longNumber();
}

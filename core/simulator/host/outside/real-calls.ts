/** The calls of a real process that can trigger a fault. Its disk sees them, and holds each until the host releases it. */

import { matchesPath } from '../control/call-faults.ts';

export const REAL_CALLS: readonly string[] = ['write', 'fsync', 'rename', 'unlink'];

export interface RealCall {
  readonly when: 'before' | 'after';
  readonly name: string;
  /** Relative to the data directory. A rename has two, and a file that has been removed has none. */
  readonly paths: readonly string[];
}

export interface HeldCall extends RealCall {
  /** The disk knows the call by this number. */
  readonly number: number;
}

/** The calls that a fault waits for. */
export interface WatchedCall extends Pick<RealCall, 'when' | 'name'> {
  /** A pattern for the last components of a path. */
  readonly path?: string;
}

export function isWatched(call: RealCall, { when, name, path }: WatchedCall): boolean {
  if (call.when !== when || call.name !== name) return false;
  return path === undefined || call.paths.some((each) => matchesPath(`*/${path}`, `/${each}`));
}

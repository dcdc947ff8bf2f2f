/**
 * The points of a run: the calls, writes, events and changes of state of its daemons. Each is counted from the start of
 * a step, so that a run with the same steps up to there can place a fault at it.
 */

import type { HostCall } from '../simulator/host/records/host-calls.ts';

export interface PointsRequest {
  readonly roles: readonly string[];
  /** Points count from the start of `step` to that of `until`, or to the end of the timeline. Both are paths. */
  readonly windows: readonly { readonly step: string; readonly until: string }[];
}

export interface PointDaemon {
  readonly host: string;
  readonly role: string;
}

export interface Point extends PointDaemon {
  readonly kind: HostCall['kind'] | 'event' | 'state';
  /** The method, system call, kind of event, or new state. */
  readonly name: string;
  /** The path of a remote call, with wildcards. Empty if it has none. */
  readonly path: string;
  /** The line of the user's code that makes a remote call or changes the disk, such as `server.ts:131`. Otherwise empty. */
  readonly place: string;
  /** A function that tells a remote call from others with its method and path, or empty. Unlike a line, it survives edits. */
  readonly caller: string;
  /** The state of the daemon when it came to the point. */
  readonly state: string;
  /** The states of all daemons at that time, without their hosts. */
  readonly situation: string;
  /** The name of the daemon's previous point, which tells the uses of one call apart. */
  readonly previous: string;
  /** The daemon that a remote call goes to. For other points: the leader of the role, if that is another daemon. */
  readonly peer: PointDaemon | undefined;
  readonly step: string;
  /** The time since the start of `step`. `atMs` counts from the start of the run. */
  readonly delayMs: number;
  readonly atMs: number;
  /** Which occurrence of this call, event or state it is on the host since the start of `step`, counting from 1. */
  readonly nthOnHost: number;
  /** The same count for this process alone. Undefined if it started after the step, which thus cannot name it. */
  readonly nthOfProcess: number | undefined;
}

/** What the timeline knows of the hosts: their events and their processes. */

import type { Published } from '../../simulator/host/published.ts';
import type { Deletion } from '../../simulator/host/records/deletion.ts';
import type { TraceValue } from '../../simulator/host/system.ts';

/** An event of the trace. */
export interface TraceEvent<D = Readonly<Record<string, TraceValue>>> {
  /** Microseconds since the start of the run. */
  readonly time: number;
  /** The index of the host. 0 is the timeline. */
  readonly hostIndex: number;
  /** The name of the host. */
  readonly host: string;
  /** The event's position in its host's trace. */
  readonly sequence: number;
  /** The process ID, or 0 for an event from the host itself. */
  readonly pid: number;
  /** The program that created the event. */
  readonly process: string;
  /** The named terminal in which the process was started, if any. */
  readonly terminal?: string | undefined;
  /** `plugin/event`. */
  readonly kind: string;
  /** The fields that the event declares. */
  readonly data: D;
  /**
   * For `process/exited` and `terminal/waits`: what the command has deleted since its previous event of either kind.
   */
  readonly deletion?: Deletion;
  /** The event that was being handled when this one was created. */
  readonly cause: { readonly hostIndex: number; readonly sequence: number } | undefined;
}

/** A running process, as a check sees it. */
export interface ProcessView {
  /** The name of its host. */
  readonly host: string;
  /** Its process ID on that host. */
  readonly pid: number;
  /** The name of its role or command. */
  readonly program: string;
  /** Whether `jps` lists it. */
  readonly jvm: boolean;
  /** The state that it last reported. */
  readonly state: string | undefined;
  /** The rank that it reported with that state. */
  readonly rank: number;
  /** The values that it has published with `sys.publish`. */
  readonly published: Published;
  /** Whether it is paused. */
  readonly stopped: boolean;
  /** When it started, in microseconds. */
  readonly startedAt: number;
  /** The event that last changed the process. */
  readonly changed: EventPlace;
}

/** An ensemble, a nameservice or a shard. */
export interface RoleGroup {
  /** Its name, if it has one. */
  readonly name: string | undefined;
  /** The hosts on which its daemons run, have run or should run. */
  readonly hosts: readonly string[];
}

/** The position of an event in the trace. */
export interface EventPlace {
  /** The index of the event's host. */
  readonly hostIndex: number;
  /** The position among that host's events. */
  readonly sequence: number;
}

/** A read-only query to a host. The answer arrives as a trace event. */
export type Probe =
  | {
      readonly kind: 'view';
      readonly host: string;
      readonly program: string;
      readonly view: string;
      readonly argument: string;
      /** The answer is used only for `saw`. It is not traced, and the check does not wait for it, so it may be null. */
      readonly isDetail?: boolean;
    }
  | {
      readonly kind: 'file';
      readonly host: string;
      readonly path: string;
      /** Whether the synced part of the answer includes data that background write-back has flushed. */
      readonly withWrittenBack?: boolean;
    }
  | {
      readonly kind: 'log';
      readonly host: string;
      readonly program: string;
      /** The answer's `oldBytes` is the size of the log at this time. @internal */
      readonly newFromUs?: number;
    };

/** A cluster after loading and checking, as plain data for the threads of a run. */

import type { ClusterPlan } from '../plugin/define.ts';
import type { ProgramPlan } from '../plugin/programs.ts';
import type { Versions } from '../plugin/releases.ts';
import type { Values } from '../plugin/type.ts';
import type { SYSTEMD_OPTIONS } from './check/sections.ts';

/** Microseconds of virtual time. */
export type Micros = number;

export type Systemd = Values<typeof SYSTEMD_OPTIONS>;

export interface ClusterModel extends ClusterPlan {
  readonly file: string;
  /** Specifiers from the cluster file, resolved to absolute paths or built-in names. */
  readonly plugins: readonly string[];
  /** The scripts that run as roles; undefined if there are none. */
  readonly programs?: readonly ProgramPlan[];
  /** The releases that the cluster or `--software` names; undefined if there are none. */
  readonly software?: Versions;
  readonly network: {
    /** One-way, between different hosts. */
    readonly latency: Micros;
    /** Maximum random delay added to each packet, chosen by the seed: 0..jitter. */
    readonly jitter: Micros;
    readonly bytesPerSecond: number;
    /** How a powered-off host appears: no response, or "No route to host" after 3 s. */
    readonly unreachable: 'silent' | 'neighbour';
  };
  readonly disk: { readonly fsync: Micros; readonly capacityBytes: number };
  /** If undefined, daemons are started only by steps. */
  readonly systemd?: Systemd;
  /** Milliseconds since 1970 at time zero. */
  readonly epochMs: number;
  /** Startup times by program name. They override the programs' defaults. */
  readonly startup: Readonly<Record<string, { readonly minMs: number; readonly maxMs: number }>>;
  /** Startup times that apply once the timeline has begun. */
  readonly restartTimes?: ClusterModel['startup'];
  readonly limits: { readonly events: number; readonly time: Micros; readonly bytes: number };
}

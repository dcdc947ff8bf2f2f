/** What a plugin writes for a cluster that says who runs what. */

import type { Text } from '../../base/errors/message.ts';
import type { HostPlan } from '../cluster-plan.ts';

/** Maps each file name to its keys or its text. */
export type WiredFiles = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

export interface Wiring {
  /** Maps each file name to its keys or its text. Each value applies only to hosts where the cluster does not set it. */
  readonly conf?: WiredFiles;
  /**
   * Replaces `conf` if the keys depend on a host's own files. It is called for one of the hosts that share those
   * files.
   */
  confOf?(host: HostPlan): WiredFiles;
  /**
   * Settings from a daemon's own host, such as its port, in the form that other hosts need. They replace the keys in
   * `conf` on each host that does not set them, and count as essential.
   */
  readonly shared?: WiredFiles;
  /**
   * The files in which the cluster itself names the masters, if any. If one is given as a whole file, no keys are
   * generated.
   */
  readonly placedIn?: readonly string[];
  /** The keys that are generated even if the cluster's own keys place every daemon. */
  readonly essential?: readonly string[];
  /** The missing roles that these daemons depend on. */
  readonly missing?: readonly MissingRole[];
  /**
   * The cluster's keys that contradict its roles. Keys that only change the result of `runsOn` are detected
   * automatically.
   */
  readonly conflicts?: readonly KeyConflict[];
  /** Warnings that do not apply to these keys. */
  readonly without?: readonly string[];
}

/** A key that contradicts the placement of a role. */
export interface KeyConflict {
  /** The name of the key. The message points to it. */
  readonly key: string;
  /** The role, as `jps` prints it. */
  readonly role: string;
}

/** A role that the cluster lacks. */
export interface MissingRole {
  /** Its name, as `jps` prints it. */
  readonly role: string;
  /** The role that needs it. The message points to it in the cluster file. */
  readonly neededBy: string;
  /** Set if the role must run on this host. */
  readonly host?: string;
  /** Why it is needed, without a full stop. */
  readonly why: Text;
  /** The cluster works without it, so its absence is a warning instead of an error. */
  readonly isOptional?: boolean;
}

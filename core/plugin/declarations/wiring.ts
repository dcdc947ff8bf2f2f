/** What a plugin writes for a cluster that says who runs what. */

import type { Text } from '../../base/errors/message.ts';
import type { HostPlan } from '../cluster-plan.ts';

/** File name -> its keys, or its text. */
export type WiredFiles = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

export interface Wiring {
  /** File name -> its keys, or its text. Each key or text counts only on hosts where the cluster does not set it. */
  readonly conf?: WiredFiles;
  /** Replaces `conf` where the keys depend on a host's own files. It is called for one of the hosts that share them. */
  confOf?(host: HostPlan): WiredFiles;
  /**
   * What a daemon's own host says of it, such as its port, in the form that the other hosts need. These keys replace
   * those of `conf` on each host that does not set them, and are essential.
   */
  readonly shared?: WiredFiles;
  /** The files in which the cluster itself names the masters, if it does. If one is a whole file, nothing is written. */
  readonly placedIn?: readonly string[];
  /** The keys that are written even if the cluster's own keys place every daemon. */
  readonly essential?: readonly string[];
  /** The roles without which these daemons cannot work. */
  readonly missing?: readonly MissingRole[];
  /** The keys of the cluster that contradict its roles. Those that only change the answer of `runsOn` are found anyway. */
  readonly conflicts?: readonly KeyConflict[];
  /** Warnings that do not apply to these keys. */
  readonly without?: readonly string[];
}

/** A key that does not fit the hosts of a role. */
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
  /** The cluster works without it, and gets a warning in place of an error. */
  readonly isOptional?: boolean;
}

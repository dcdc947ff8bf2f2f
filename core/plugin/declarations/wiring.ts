/** What a plugin writes for a cluster that says who runs what. */

import type { Text } from '../../base/errors/message.ts';
import type { HostPlan } from '../cluster-plan.ts';

/** Maps each file name to its properties or its text. */
export type WiredFiles = Readonly<Record<string, string | Readonly<Record<string, string>>>>;

export interface Wiring {
  /** Maps each file name to its properties or its text. Each value applies only to hosts where the cluster does not set it. */
  readonly conf?: WiredFiles;
  /**
   * Use this instead of `conf` if the properties depend on a host's own files. If several hosts share the same files, it is
   * called for only one of them.
   */
  confOf?(host: HostPlan): WiredFiles;
  /**
   * Settings from a daemon's own host, such as its port, in the form that other hosts need. They override the properties in
   * `conf` on each host that does not set them itself, and are treated as if listed in `essential`.
   */
  readonly shared?: WiredFiles;
  /**
   * The files in which the user's configuration already names the masters, if any. If the user provides one of them as
   * a complete file, no properties are generated.
   */
  readonly placedIn?: readonly string[];
  /** The properties that are generated even if the user's configuration already assigns every daemon to a host. */
  readonly essential?: readonly string[];
  /** The missing roles that these daemons depend on. */
  readonly missing?: readonly MissingRole[];
  /**
   * The cluster's properties that contradict its roles. Properties that only change the result of `runsOn` are detected
   * automatically.
   */
  readonly conflicts?: readonly KeyConflict[];
  /** The codes of warnings to disable because they do not apply to the generated properties. */
  readonly without?: readonly string[];
}

/** A property that contradicts the placement of a role. */
export interface KeyConflict {
  /** The name of the property. The message points to it. */
  readonly key: string;
  /** The role, as `jps` prints it. */
  readonly role: string;
}

/** A role that the cluster lacks. */
export interface MissingRole {
  /** Its name, as `jps` prints it. */
  readonly role: string;
  /** The role that needs the missing role. The message points to its entry in the cluster file. */
  readonly neededBy: string;
  /** Set if the role must run on this host. */
  readonly host?: string;
  /** Why it is needed, without a full stop. */
  readonly why: Text;
  /** True if the cluster works without the role. Its absence then causes a warning instead of an error. */
  readonly isOptional?: boolean;
}

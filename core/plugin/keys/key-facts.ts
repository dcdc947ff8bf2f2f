/** What a plugin declares about a key beside its type and default. `assess` and `rehearse` read it through the catalogue. */

import type { VersionRange } from '../../simulator/host/release.ts';
import type { HostPlan } from '../cluster-plan.ts';
import type { KeyFloor } from '../declarations/failure-mode.ts';
import type { ChangeJudgement } from '../declarations/procedure.ts';

export interface KeyFacts {
  /** The roles that read the key, and `clients` if clients do. Default: all that load its file. */
  readonly readBy?: readonly string[];
  /** The roles that can load a new value without a restart, each with the releases in which it can. */
  readonly reloadedBy?: Readonly<Record<string, VersionRange>>;
  /** Says what a change means. The first rule with an answer counts. */
  readonly onChange?: ChangeRule | readonly ChangeRule[];
  /** The amounts that are fine however far they are from the old one and the default. With 0, it may be switched off. */
  readonly safe?: readonly [lowest: number, highest: number];
  /** For a key that names Java classes: all that the product ships for it. A misspelt one gets a warning. */
  readonly classes?: readonly string[];
  /** The amount that a negative value stands for. */
  readonly ifNegative?: number;
  /** Without the key, clients work on their own host and do not use the cluster. `run --why` takes such a run for no evidence. */
  readonly isLocalIfUnset?: boolean;
  /** The lowest sensible amount of a limit, with its reason. */
  readonly floor?: Omit<KeyFloor, 'present' | 'unit'> & { readonly value: number };
  /** For a key that names folders: who opens them, and what their failure does. */
  readonly folder?: KeyFolder;
}

/** How a daemon or client uses the folders that a key names. */
export interface KeyFolder {
  /** The role that opens them, or `clients`. */
  readonly openedBy: string;
  /** Whether they are on the disk of its host, or in the cluster's file system. */
  readonly place: 'host' | 'cluster';
  /** What follows if it cannot write to them. */
  readonly ifUnusable: 'ends' | 'volume-fails' | 'unhealthy' | 'jobs-fail' | 'files-stay';
  /** Set if a missing folder counts as unusable. Otherwise it is created. */
  readonly mustExist?: boolean;
}

export type ChangeRule = (change: KeyUpdate) => ChangeJudgement | undefined;

/**
 * The change of one key on one host. A side that does not set the key has its default.
 * An amount is a number, a time in milliseconds, a size in bytes, or 0 or 1 for a switch; else NaN.
 */
export interface KeyUpdate {
  /** The name of the key. */
  readonly key: string;
  /** The old value. */
  readonly before: string | undefined;
  /** The new value. */
  readonly after: string | undefined;
  /** The host with its old files. */
  readonly host: HostPlan;
  /** The host with its new files. */
  readonly next: HostPlan;
  /** The old amount. */
  readonly was: number;
  /** The new amount. */
  readonly is: number;
  /** The amount of any key in the old files, in the new ones, and by default. */
  readonly amounts: Readonly<Record<'old' | 'next' | 'usual', (key: string) => number>>;
}

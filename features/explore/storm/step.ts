/** The steps of a storm's timeline, in the form in which a scenario file has them. */

import type { Plain } from '../../trials/yaml-text.ts';

export const IF_POSSIBLE = 'if possible';

/**
 * Any step. A user's timeline and a plugin's commands can use every verb, so the union of verbs is open: the keys below
 * are those that storms write or read, and the scenario loader validates the rest.
 */
export type StormStep = Partial<FaultStep & WaitStep & HealStep & CheckStep>;

/** A fault's further options are declared by its plugin. */
export interface FaultStep extends CommonKeys, Trigger {
  readonly fault: string;
  readonly host?: Selector;
  readonly process?: Selector;
  readonly for?: string;
}

/** Delays a fault until its victim reaches a system call or an event. */
export interface Trigger {
  readonly before?: TriggerPoint;
  readonly after?: TriggerPoint;
}

export interface WaitStep extends CommonKeys {
  /** A duration, or the fields of an event. */
  readonly wait: string | Plain;
}

interface HealStep extends CommonKeys {
  /** `everything`, `daemons`, or the name that a fault has bound with `as`. */
  readonly heal: string;
  /** With `daemons`: the roles to restart. */
  readonly roles?: readonly string[];
}

interface CheckStep extends CommonKeys {
  readonly expect: Plain | readonly Plain[];
}

interface CommonKeys extends Plain {
  readonly name?: string;
  readonly as?: string;
  readonly since?: string;
  readonly within?: string;
  readonly [IF_POSSIBLE]?: boolean;
}

type Selector = string | readonly string[];
type TriggerPoint = Readonly<{ call?: string; event?: string; nth?: number }>;

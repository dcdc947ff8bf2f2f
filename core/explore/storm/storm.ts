/** A storm as plain data: a list of actions, which the generator builds and the shrinker shortens. */

import { syntheticSpan, toSourceNode } from '../../scenario/load/plain.ts';
import { formatFlow } from '../../scenario/load/write-yaml.ts';
import type { Plain } from '../../trials/yaml-text.ts';

export type { Plain };

export interface Storm {
  /** The position of its scenario in the file's matrix. */
  readonly subject: number;
  readonly seed: number;
  /** Layers of `conf:` that override the cluster's configuration. */
  readonly keys: readonly Plain[];
  readonly actions: readonly StormAction[];
  /** A final fault on the healed cluster. It lasts until the clients are served again. */
  readonly lasting?: StormAction | undefined;
  /** `lasting` is injected a second time after healing, so that leadership moves away and back. */
  readonly isRepeated?: boolean | undefined;
  /** A `wait` step after which `lasting` is injected, while a command is in progress. The storm then has no other fault. */
  readonly trigger?: Plain | undefined;
  /** Workloads that the failure does not need. */
  readonly idle?: readonly string[];
  readonly skipsAudits?: boolean;
}

/** One step of the timeline. */
export interface StormAction {
  readonly step: Plain;
  /** Set for a fault or an operator's command. Other actions wait, restart daemons, or check. */
  readonly kind?: string | undefined;
  /** True if the step comes from the user's timeline. */
  readonly isOwn?: boolean;
  readonly victims?: readonly Victim[];
  readonly audit?: Plain | undefined;
  readonly undo?: Plain | undefined;
  readonly stops?: boolean | undefined;
  readonly conf?: Plain | undefined;
}

/** The hosts and role that a fault may hit. */
export interface Victim {
  readonly hosts: readonly string[];
  /** True if the fault hits only one of `hosts`, chosen during the run. */
  readonly hitsOne: boolean;
  /** If set, the fault hits only this daemon, not the whole host. */
  readonly role?: string | undefined;
  /** With `hitsOne`: the role and state that select the host. */
  readonly selectedBy?: { readonly role: string; readonly state: string };
}

export const IF_POSSIBLE = 'if possible';
export const RESTART_DAEMONS_ACTION: StormAction = { step: { heal: 'daemons' } };

export function createWaitAction(ms: number): StormAction {
  return { step: { wait: formatStormDuration(ms) } };
}

/** Formats a duration in ms or fractional seconds, which are easier to read and add up than minutes. */
export function formatStormDuration(ms: number): string {
  return ms < 1_000 ? `${ms}ms` : `${ms / 1_000}s`;
}

export function isUserAction(action: StormAction): boolean {
  return action.isOwn === true;
}

/** The faults and commands, ending with the lasting fault. */
export function stormFaults({ actions, lasting }: Storm): StormAction[] {
  return [...actions, ...(lasting ? [lasting] : [])].filter(({ kind }) => kind !== undefined);
}

export function withoutActions(storm: Storm, isGone: (action: StormAction) => boolean): Storm {
  const { actions, lasting } = storm;
  return {
    ...storm,
    actions: actions.filter((action) => !isGone(action)),
    lasting: lasting && !isGone(lasting) ? lasting : undefined,
  };
}

/** The kind of a fault with its variant: `disk full`, `clock behind`. */
export function describeFaultVariant({ kind, step }: StormAction): string {
  return [kind, step.is, step.behind && 'behind'].filter(Boolean).join(' ');
}

export function formatAction({ step: { [IF_POSSIBLE]: _, ...step } }: StormAction): string {
  return formatFlow(toSourceNode(step, syntheticSpan(''))) ?? JSON.stringify(step);
}

/** A storm as plain data: a list of actions, which the generator builds and the shrinker shortens. */

import { parseDuration } from '../../../core/plugin/values/duration.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import { formatFlow } from '../../../core/scenario/load/write-yaml.ts';
import type { Phase } from '../../trials/facts.ts';
import type { Plain } from '../../trials/yaml-text.ts';

export type { Plain };

export interface Storm {
  /** The index of the scenario under test in the file's matrix. */
  readonly subject: number;
  readonly seed: number;
  /** How long the cluster idles first. Never set if the user's files have an `uptime`. */
  readonly uptimeUs?: number | undefined;
  /** Layers of `conf:` that override the cluster's configuration. */
  readonly keys: readonly Plain[];
  readonly actions: readonly StormAction[];
  /** A final fault, injected after healing. It stays active until the clients have recovered. */
  readonly lasting?: StormAction | undefined;
  /** If true, `lasting` is injected a second time after healing, so that leadership fails over and back. */
  readonly isRepeated?: boolean | undefined;
  /** A `wait` step that times `lasting` to strike during a command. If set, the storm has no other fault. */
  readonly trigger?: Plain | undefined;
  /** Workloads that the shrinker disabled, since the failure reproduces without them. */
  readonly idle?: readonly string[];
  readonly skipsAudits?: boolean;
  /**
   * Set for a round or a chain. Its entries override the wait before the recovery check, after a fault or after
   * healing.
   */
  readonly paced?: Readonly<Partial<Record<'fault' | 'repair', string>>>;
  /** True for a storm of many faults (swarm.ts), which `nemesis.faults` limits only if the user has set it. */
  readonly isSwarm?: boolean;
  /** Set for a long outage: its length before any shrinking. */
  readonly outageMs?: number;
  /** For a storm of the opening: its name in the report. */
  readonly opening?: string;
  /** For a series (real/series.ts): the storms of the opening that it joins. */
  readonly items?: readonly OpeningStorm[];
  /** True if the storm goes on after healing, to see whether a restarted real member crashes. */
  readonly watchesRestart?: boolean;
  /** True if the clients of a real service write in bursts. */
  readonly hasBursts?: boolean;
  /** For a chain of the sweep: the fault and point that it tries. */
  readonly combination?: string;
  /** Set by the shrinker if the failure shows without the waits before the checks of a recovery. */
  readonly skipsWaits?: boolean;
  /** Set for a second run, which ends by waiting for the servers, or for a write of these workloads (history-audit.ts). */
  readonly awaits?: { readonly servers: boolean; readonly writesOf: readonly string[] };
  /** A shorter recovery limit, used only while the shrinker tries candidates. It is never saved in a finding. */
  readonly shortLimit?: string | undefined;
}

export interface OpeningStorm extends Storm {
  readonly opening: string;
}

/** One step of the timeline. */
export interface StormAction {
  readonly step: Plain;
  /** The kind of fault or operator command. Undefined for waits, restarts and checks. */
  readonly kind?: string | undefined;
  /** True if the step comes from the user's timeline, or prepares the storm, as the clients' warm-up does. */
  readonly isOwn?: boolean;
  /** True for the wait in which clients write something that a round or a chain can lose. */
  readonly isWarmUp?: boolean;
  /** In a series: the index of the item that the step belongs to. */
  readonly item?: number;
  /** Set if the step checks that the service works. */
  readonly phase?: Phase | undefined;
  /** For a check before healing: the survivable fault that justifies it. */
  readonly loss?: StormAction;
  /** The steps that put one fault at its point share this object. `host` is unset if the run chooses it. */
  readonly link?: Readonly<{ role: string; point: string; host?: string }> | undefined;
  /** True for a fault that lasts until a step heals it, whenever that is. */
  readonly isUntimed?: boolean;
  readonly victims?: readonly Victim[];
  /** This field and the next three are set only for commands. `OperatorCommand` describes them. */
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
export const HEAL_EVERYTHING_ACTION: StormAction = { step: { heal: 'everything' } };
/** A history without a write does not pass, so even slow clients get the time for one before the first fault. */
export const UNTIL_WRITTEN_ACTION: StormAction = { step: { wait: '30s' }, isOwn: true };

export function withoutLongWait(storm: Storm): Storm {
  return withoutActions(storm, (action) => action === UNTIL_WRITTEN_ACTION);
}

/** Makes a fault last until a step heals it. */
export function untimed({ step: { for: _, ...step }, ...fault }: StormAction): StormAction {
  return { ...fault, step, isUntimed: true };
}

export function createWaitAction(ms: number): StormAction {
  return { step: { wait: formatStormDuration(ms) } };
}

/** Formats a duration in ms or fractional seconds, which are easier to read and add up than minutes. */
export function formatStormDuration(ms: number): string {
  return ms < 1_000 ? `${ms}ms` : `${ms / 1_000}s`;
}

/** Parses a duration to microseconds. Returns 0 for any other value, such as a wait for an event. */
export function parseMicrosOrZero(text: unknown): number {
  const parsed = typeof text === 'string' && parseDuration(text);
  return parsed && 'value' in parsed ? parsed.value : 0;
}

/** How long the timed faults among these actions can go on after the last of them. */
export function remainingFaultMs(actions: readonly StormAction[]): number {
  let remainingUs = 0;
  for (const { step } of actions)
    remainingUs = Math.max(remainingUs - parseMicrosOrZero(step.wait), parseMicrosOrZero(step.for));
  return Math.ceil(remainingUs / 1_000);
}

export function isUserAction(action: StormAction): boolean {
  return action.isOwn === true;
}

/** Whether the step holds a call only to place another fault. */
export function isHold({ step, kind, isOwn }: StormAction): boolean {
  return step.fault === 'hold-call' && kind === undefined && !isOwn;
}

/** Returns the storm's faults and operator commands in order, with `lasting` last. */
export function stormFaults({
  actions,
  lasting,
}: Pick<Storm, 'actions' | 'lasting'>): StormAction[] {
  return [...actions, ...(lasting ? [lasting] : [])].filter(({ kind }) => kind !== undefined);
}

/** Like {@link stormFaults}, but without those of the user's timeline. */
export function drawnFaults(storm: Pick<Storm, 'actions' | 'lasting'>): StormAction[] {
  return stormFaults(storm).filter(({ isOwn }) => !isOwn);
}

export function withoutActions(storm: Storm, isGone: (action: StormAction) => boolean): Storm {
  const { actions, lasting } = storm;
  return {
    ...storm,
    actions: actions.filter((action) => !isGone(action)),
    lasting: lasting && !isGone(lasting) ? lasting : undefined,
  };
}

/** The longest time that the generated waits can take. The checks between them come on top. */
export function totalWaitUs(actions: readonly StormAction[]): number {
  return actions
    .filter(({ step, isOwn }) => step.wait && !isOwn)
    .reduce((sum, { step }) => sum + parseMicrosOrZero(step.within ?? step.wait), 0);
}

/** The kind of a fault with its variant: `disk full`, `clock behind`. */
export function describeFaultVariant({ kind, step }: StormAction): string {
  return [kind, step.is, step.behind && 'behind'].filter(Boolean).join(' ');
}

export function describeLink({ point, role, host }: NonNullable<StormAction['link']>): string {
  return `\`${point}\` of the ${role}${host === undefined ? '' : ` on ${host}`}`;
}

export function formatAction({ step: { [IF_POSSIBLE]: _, ...step } }: StormAction): string {
  return formatFlow(toSourceNode(step, syntheticSpan(''))) ?? JSON.stringify(step);
}

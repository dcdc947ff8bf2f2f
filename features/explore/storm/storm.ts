/** A storm as plain data: a list of actions, which the generator builds and the shrinker shortens. */

import { parseDuration } from '../../../core/plugin/values/duration.ts';
import { syntheticSpan, toSourceNode } from '../../../core/scenario/load/plain.ts';
import { formatFlow } from '../../../core/scenario/load/write-yaml.ts';
import type { Phase } from '../../trials/facts.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { IF_POSSIBLE, type StormStep } from './step.ts';

export type { Plain };

/** One of the seven kinds of generated storm, or the base that they all extend. */
export type Storm =
  | BaseStorm
  | OpeningStorm
  | SwarmStorm
  | RoundStorm
  | ChainStorm
  | LongStorm
  | BlackoutStorm
  | OutageStorm;

/** The user's own timeline. The runs that prepare a search add their own steps to it. */
export interface BaseStorm extends CommonFields {
  readonly kind: 'base';
  /** Set for the run without a fault of a user's own service. */
  readonly paced?: PacedWaits;
  /** Set if that run waits for the custom events: how long it would wait without them. */
  readonly usualWaitMs?: number;
}

/** One of the fixed storms with which a search begins (opening.ts). */
export interface OpeningStorm extends CommonFields {
  readonly kind: 'opening';
  /** Its name in the report. */
  readonly opening: string;
  /** Unset for an outage at an event, which has `outageMs` instead. */
  readonly paced?: PacedWaits;
  /** For a series (real/series.ts): the storms that it joins. */
  readonly items?: readonly OpeningStorm[];
  /** True if the storm goes on after healing, to see whether a restarted real member crashes. */
  readonly watchesRestart?: boolean;
  /** True if the clients of a real service write in bursts. */
  readonly hasBursts?: boolean;
}

/** Many overlapping faults (swarm.ts), which `nemesis.faults` limits only if the user has set it. */
export interface SwarmStorm extends CommonFields {
  readonly kind: 'swarm';
  readonly paced: PacedWaits;
}

/** A short pattern of related faults (rounds.ts). */
export interface RoundStorm extends CommonFields {
  readonly kind: 'round';
  readonly paced: PacedWaits;
}

/** An earlier storm up to a point, and one more fault there (chain/chains.ts). */
export interface ChainStorm extends CommonFields {
  readonly kind: 'chain';
  readonly paced: PacedWaits;
  /** The fault and point that a chain of the sweep tries. Unset for a deep chain. */
  readonly combination?: string;
}

/** Random faults and waits (storm-generator.ts). */
export interface LongStorm extends CommonFields {
  readonly kind: 'long';
  /** If true, `lasting` is injected a second time after healing, so that leadership fails over and back. */
  readonly isRepeated: boolean;
  /** A step that times `lasting` to strike during a command. If set, the storm has no other fault. */
  readonly trigger?: StormStep | undefined;
}

/** Repeated power failures of all hosts or a majority (blackout.ts). */
export interface BlackoutStorm extends CommonFields {
  readonly kind: 'blackout';
}

/** A single fault that outlasts every configured timeout (outages.ts). */
export interface OutageStorm extends CommonFields {
  readonly kind: 'outage';
  readonly outageMs: number;
}

/** Overrides the wait before the recovery check, after a fault or after healing. `{}` keeps the default waits. */
type PacedWaits = Readonly<Partial<Record<'fault' | 'repair', string>>>;

interface CommonFields extends RerunFields {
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
  /** True for a crash at a custom event (event-crashes.ts), which is a chain or a storm of the opening. */
  readonly isCrashAtEvent?: boolean;
}

/** What the shrinker and the history audit may change in a storm of any kind, before they run it again. */
interface RerunFields {
  /** Workloads that are disabled, since the failure reproduces without them. */
  readonly idle?: readonly string[];
  readonly skipsAudits?: boolean;
  /** True to omit the waits before the checks of a recovery. */
  readonly skipsWaits?: boolean;
  /** A shorter recovery limit, used only while the shrinker tries candidates. It is never saved in a finding. */
  readonly shortLimit?: string | undefined;
  /** The clients slow down once nothing new has happened for this long (slow-clients.ts). */
  readonly quietMs?: number | undefined;
  /** The length of a single long fault, before it is shortened. The shrinker can replace several faults by one. */
  readonly outageMs?: number;
  /** Set for a second run, which ends by waiting for the servers, or for a write of these workloads (history-audit.ts). */
  readonly awaits?: {
    readonly servers: boolean;
    readonly writesOf: readonly string[];
    /** True if the clients have had time to read from every server before the first fault. */
    readonly hasEarlyReads?: boolean;
  };
}

/** One step of the timeline. */
export interface StormAction {
  readonly step: StormStep;
  /** The kind of fault or operator command. Undefined for waits, restarts and checks. */
  readonly kind?: string | undefined;
  /** True if the step comes from the user's timeline, or prepares the storm, as the clients' warm-up does. */
  readonly isOwn?: boolean;
  /** True for the wait in which clients write something that a round or a chain can lose. */
  readonly isWarmUp?: boolean;
  /** True for a fault that only prepares a later one, and so completes no case of the opening. */
  readonly isPreparation?: boolean;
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
  readonly audit?: StormStep | undefined;
  readonly undo?: StormStep | undefined;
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

export const RESTART_DAEMONS_ACTION: StormAction = { step: { heal: 'daemons' } };
export const HEAL_EVERYTHING_ACTION: StormAction = { step: { heal: 'everything' } };
/** A history without a write does not pass, so even slow clients get the time for one before the first fault. */
export const UNTIL_WRITTEN_ACTION: StormAction = { step: { wait: '30s' }, isOwn: true };

/** Undefined unless the storm is "paced": timed by the service's failover, as swarm storms, rounds and chains are. */
export function pacedWaitsOf(storm: Storm): PacedWaits | undefined {
  return 'paced' in storm ? storm.paced : undefined;
}

export function isSeries(
  storm: Storm,
): storm is OpeningStorm & Required<Pick<OpeningStorm, 'items'>> {
  return storm.kind === 'opening' && storm.items !== undefined;
}

export function strikesDuringCommand(storm: Storm): storm is LongStorm & { trigger: StormStep } {
  return storm.kind === 'long' && storm.trigger !== undefined;
}

/** Appends `actions` to `base`, as the storm of the opening with this name. */
export function openingStorm(
  opening: string,
  base: BaseStorm,
  actions: readonly StormAction[],
): OpeningStorm {
  return { ...base, kind: 'opening', opening, actions: [...base.actions, ...actions] };
}

export function withoutLongWait(storm: BaseStorm): BaseStorm {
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

/** Whether the user's timeline has any step. The steps that wait for the clients do not count. */
export function hasUsersSteps({ actions }: Storm): boolean {
  const waitsForClients = ({ isWarmUp, phase, step }: StormAction) =>
    isWarmUp || phase === 'before-faults' || step === UNTIL_WRITTEN_ACTION.step;
  return actions.some((action) => action.isOwn && !waitsForClients(action));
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

export function withoutActions<S extends Storm>(
  storm: S,
  isGone: (action: StormAction) => boolean,
): S {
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

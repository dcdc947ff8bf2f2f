/**
 * Draws random faults, operator commands and waits. It knows the kinds of faults, but no specific bug.
 *
 * Adding or reordering a draw changes the storms of every seed.
 */

import { type FaultDefinition, faultLasts } from '../../../core/plugin/declarations/define.ts';
import type { FaultRandom, OperatorCommand } from '../../../core/plugin/declarations/storms.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { areBuiltIn, STEP_KEYS } from '../../../core/plugin/loading/reserved.ts';
import type { Nemesis } from '../../../core/scenario/nemesis.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { BLACKOUT_FAULT, drawBlackout } from './blackout.ts';
import { ODDS } from './odds.ts';
import {
  type FaultStep,
  IF_POSSIBLE,
  type StormStep,
  type Trigger,
  type WaitStep,
} from './step.ts';
import {
  createWaitAction,
  formatStormDuration,
  type Plain,
  parseMicrosOrZero,
  RESTART_DAEMONS_ACTION,
  type StormAction,
} from './storm.ts';
import {
  type FaultTargets,
  mayHit,
  NoTargetError,
  type PreferredTarget,
  StormRandom,
  type TargetRole,
} from './storm-random.ts';

/** Ranges of durations: below any timeout, around a session timeout, around an RPC timeout, and above most timeouts. */
const RANGES_MS = {
  brief: [50, 3_000],
  session: [3_000, 15_000],
  call: [15_000, 70_000],
  long: [70_000, 150_000],
} as const;
/** An overlapping fault begins within this share of the previous fault's duration. */
const LATEST_OVERLAP_SHARE = 0.7;

/** Faults that can be triggered by a system call or an event. They get double weight, like partitions. */
const SEVERE_KINDS: readonly string[] = ['kill', 'power-off', 'pause'];
/** Faults that rarely change the state of a healthy cluster. */
const MILD_KINDS: readonly string[] = ['delay', 'loss', 'clock'];

type Range = readonly [minMs: number, maxMs: number];
type KindRules = Pick<Nemesis, 'kinds' | 'except'>;

interface FaultDuringCommand {
  readonly command: StormAction;
  readonly trigger: StormStep;
  readonly lasting: StormAction;
}

/** What happens between two faults. */
interface Interlude {
  /** One wait, or none. */
  readonly delay: readonly StormAction[];
  readonly restart?: StormAction | undefined;
}

export class FaultGenerator {
  /** The kinds of faults and commands that have a target in this cluster. */
  readonly kinds: readonly string[];

  constructor(
    private readonly registry: Registry,
    private readonly targets: FaultTargets,
    private readonly commands: readonly (OperatorCommand & { readonly plugin: string })[],
    rules: KindRules,
    /** Changes each fault to suit the cluster. Returns undefined for one that cannot. */
    private readonly adapt: (fault: StormAction) => StormAction | undefined = (fault) => fault,
  ) {
    const declaredKinds = new Set([...registry.faults.keys(), ...commands.map(({ kind }) => kind)]);
    this.kinds = [...declaredKinds].filter(
      (kind) => isAllowed(kind, rules) && this.fault(kind, new RandomStream(0, kind)),
    );
  }

  /** Returns a generator for other targets, with the faults and commands of only some plugins. */
  aimedAt(targets: FaultTargets, isKept: (plugin: string) => boolean): FaultGenerator {
    const { registry, kinds } = this;
    const commands = this.commands.filter(({ plugin }) => isKept(plugin));
    const except = [...registry.faults].flatMap(([kind, { plugin }]) =>
      isKept(plugin) ? [] : kind,
    );
    return new FaultGenerator(registry, targets, commands, { kinds, except }, this.adapt);
  }

  /** The kinds that come from users' plugins. */
  get usersKinds(): string[] {
    return this.kinds.filter((kind) => {
      const source =
        this.registry.faults.get(kind) ?? this.commands.find((command) => command.kind === kind);
      return !areBuiltIn([source!.plugin]);
    });
  }

  /** Picks a small subset of fault kinds for one storm, so that those kinds often interact (swarm testing). */
  pickKinds(random: RandomStream): readonly string[] {
    const weighted = this.kinds.flatMap((kind) => {
      const plugin = this.registry.faults.get(kind)?.plugin;
      const isFromUser = plugin !== undefined && !areBuiltIn([plugin]);
      return isFromUser || SEVERE_KINDS.includes(kind) || kind === 'partition'
        ? [kind, kind]
        : kind;
    });
    return [...new Set(random.shuffle(weighted))].slice(0, ODDS.common.faultKindCount(random));
  }

  /**
   * Draws a fault of the given kind. `draw` overrides the kind's own generator. Returns undefined if there is no
   * target.
   */
  fault(
    kind: string,
    random: RandomStream,
    preferred: PreferredTarget = {},
    draw?: (random: FaultRandom) => Plain,
  ): StormAction | undefined {
    const registered = this.registry.faults.get(kind);
    if (!registered) return random.pick(this.commands.filter((command) => command.kind === kind));

    const { definition, plugin } = registered;
    const targets = kind === 'disk' ? withDisks(this.targets) : this.targets;
    const faultRandom = new StormRandom(random, targets, preferred);
    const roles = this.rolesOf(plugin);
    try {
      const drawByDefinition = () =>
        definition.draw
          ? definition.draw(faultRandom)
          : drawFromExample(definition, faultRandom, roles);
      const options = draw ? draw(faultRandom) : drawByDefinition();
      if (!options) return undefined;
      const durationField = faultLasts(definition) && { for: drawDuration(random) };
      const step: FaultStep = { fault: kind, ...options, ...durationField, [IF_POSSIBLE]: true };
      return this.adapt({ kind, step, victims: faultRandom.victims });
    } catch (error) {
      if (error instanceof NoTargetError) return undefined;
      throw error;
    }
  }

  /**
   * Draws the fault that follows `before`, preceded by any waits and restarts.
   *
   * The fault is timed in one of three ways: by a random delay, by a state change of a role that `before` has affected,
   * or by a system call after the delay. Unless it waits for a state, it may aim at the previous victim or its
   * host. The fault is always the last action. The list is empty if the fault has no target.
   */
  next(
    kinds: readonly string[],
    before: StormAction | undefined,
    random: RandomStream,
  ): StormAction[] {
    const kind = random.pick(kinds);
    const preferred = drawRepeatedTarget(before, random);
    const interlude = this.drawInterlude(before, random);

    const affected = before ? this.rolesAffectedBy(before, interlude.restart) : [];
    if (affected.length > 0 && ODDS.long.waitsForStateChange(random))
      return this.faultAtStateChange(kind, random.pick(affected), interlude, random);
    return this.faultAfterDelay(kind, preferred, interlude, random);
  }

  /** Draws a restart. Some roles may stay down, so that daemons start without their dependencies. */
  restart(random: RandomStream): StormAction {
    const targetRoles = this.targets.roles.map(({ role }) => role);
    const roles = targetRoles.filter(() => ODDS.long.partialRestartIncludesRole(random));
    const isPartial =
      roles.length > 0 && roles.length < targetRoles.length && ODDS.long.restartIsPartial(random);
    return isPartial ? { step: { ...RESTART_DAEMONS_ACTION.step, roles } } : RESTART_DAEMONS_ACTION;
  }

  /**
   * Draws an operator's command, and a fault from `losses` to inject while the command runs. The fault must hit a
   * daemon of the command's plugin. Returns undefined if there is no such pair.
   */
  faultDuringCommand(
    losses: readonly StormAction[],
    random: RandomStream,
  ): FaultDuringCommand | undefined {
    const kinds = this.kinds.filter((kind) => !this.registry.faults.has(kind));
    if (kinds.length === 0) return undefined;

    const kind = random.pick(kinds);
    const command = random.pick(this.commands.filter((candidate) => candidate.kind === kind));
    const roles = this.rolesOf(command.plugin);
    const pluginLosses = losses.filter(({ victims }) => roles.includes(victims![0]!.role ?? ''));
    // Hit only leaders during an undoable command such as a decommission, which may already remove the spare worker.
    const leaderLosses = pluginLosses.filter(hitsLeader);
    const hitsOnlyLeaders =
      command.undo || (leaderLosses.length > 0 && ODDS.duringCommand.hitsLeader(random));
    const candidateLosses = hitsOnlyLeaders ? leaderLosses : pluginLosses;
    if (candidateLosses.length === 0) return undefined;

    const loss = random.pick(candidateLosses);
    const { role, states } = this.targets.roles.find(
      ({ role }) => role === loss.victims![0]!.role,
    )!;
    if (states.length === 0 || ODDS.duringCommand.isTimedByDelay(random))
      return { command, trigger: this.gap(random).step, lasting: loss };

    const state = random.pick(states);
    const { host } = loss.step as PreferredTarget;
    if (host) return { command, trigger: untilState({ host, role, state }), lasting: loss };

    const lasting = { ...loss, step: { ...loss.step, process: `any ${state} ${role}` } };
    return { command, trigger: untilState({ role, state }), lasting };
  }

  /** Draws `count` blackouts in a row, or none if the rules of the storms leave no host whose power may fail. */
  blackouts(count: number, hasClients: boolean, random: RandomStream): StormAction[] {
    if (!this.kinds.includes(BLACKOUT_FAULT) || this.targets.hosts.length === 0) return [];
    return Array.from({ length: count }, () => drawBlackout(this.targets, hasClients, random))
      .flat()
      .flatMap((action) => this.adapt(action) ?? []);
  }

  withNewDuration(action: StormAction, random: RandomStream): StormAction {
    if (action.isOwn || action.step.for === undefined) return action;
    return { ...action, step: { ...action.step, for: drawDuration(random) } };
  }

  gap(random: RandomStream, isLast = false): StormAction {
    return createWaitAction(drawMs(rangesOf(isLast ? ODDS.long.lastGap : ODDS.long.gap), random));
  }

  private drawInterlude(before: StormAction | undefined, random: RandomStream): Interlude {
    const odds = ODDS.long;
    const lastsMs = parseMicrosOrZero(before?.step.for) / 1_000;
    const overlaps = lastsMs > 0 && odds.overlapsPreviousFault(random);
    const gaps: Range[] = overlaps
      ? [[1, Math.ceil(lastsMs * LATEST_OVERLAP_SHARE)]]
      : rangesOf(odds.gap);

    const isOff = before?.kind === 'power-off';
    const restarts =
      lastsMs > 0 && !isOff ? odds.restartsAfterTimedFault : odds.restartsAfterInstantFault;
    const restart = before && restarts(random) ? this.restart(random) : undefined;

    // Nothing can start on a host without power, so a restart waits until that fault ends.
    const delayMs = isOff && restart ? lastsMs + 1_000 : drawMs(gaps, random);
    const isImmediate = !before || (!isOff && odds.followsImmediately(random));
    return { delay: isImmediate ? [] : [createWaitAction(delayMs)], restart };
  }

  private faultAtStateChange(
    kind: string,
    { role, states }: TargetRole,
    { delay, restart }: Interlude,
    random: RandomStream,
  ): StormAction[] {
    const preferred = { role, state: random.pick(states) };
    const fault = this.fault(kind, random, preferred);
    if (!fault) return [];

    const injection = [{ step: untilState(preferred) }, fault];
    return restart ? [...delay, restart, ...injection] : injection;
  }

  private faultAfterDelay(
    kind: string,
    preferred: PreferredTarget,
    { delay, restart }: Interlude,
    random: RandomStream,
  ): StormAction[] {
    const fault = this.fault(kind, random, preferred);
    if (!fault) return [];

    const atCall = drawCallTrigger(fault, random);
    const injection = (atCall && this.adapt(atCall)) ?? fault;
    if (!restart) return [...delay, injection];
    return [...delay, restart, this.gap(random), injection];
  }

  /** Returns the roles likely to change state after an action. Waiting on any other role would mostly time out. */
  private rolesAffectedBy(
    { kind = '', victims = [] }: StormAction,
    restart: StormAction | undefined,
  ): TargetRole[] {
    if (MILD_KINDS.includes(kind)) return [];

    const restartedRoles = restart?.step.roles;
    return this.targets.roles.filter((target) => {
      const { role, states, leads } = target;
      const isHit = victims.some((victim) => mayHit(victim, target));
      const mayChangeState = restart
        ? isHit && (restartedRoles?.includes(role) ?? true)
        : leads && (isHit || victims.length === 0);
      return mayChangeState && states.length > 0;
    });
  }

  private rolesOf(plugin: string): string[] {
    return [...this.registry.roles].flatMap(([role, registered]) =>
      registered.plugin === plugin ? role : [],
    );
  }
}

export function isAllowed(kind: string, { kinds, except }: KindRules): boolean {
  return (kinds?.includes(kind) ?? true) && !except?.includes(kind);
}

/** Leaves out the roles that are known to write nothing, and the hosts that run no other. */
function withDisks(targets: FaultTargets): FaultTargets {
  const roles = targets.roles.filter(({ use }) => use?.usesDisk ?? true);
  const hosts = targets.hosts.filter((host) => roles.some((role) => role.hosts.includes(host)));
  return { ...targets, roles, hosts };
}

export function hitsLeader({ victims }: StormAction): boolean {
  return victims?.[0]?.hitsOne === true;
}

export function untilState(preferred: PreferredTarget, withinMs = 15_000): WaitStep {
  return untilEvent({ event: EVENT_KIND.state, ...preferred }, withinMs);
}

/** Builds a step that waits for an event, and goes on without it after a time, which it rounds to two digits. */
export function untilEvent(wait: Plain, withinMs: number): WaitStep {
  const within = formatStormDuration(Math.ceil(Number(withinMs.toPrecision(2))));
  return { wait, within, [IF_POSSIBLE]: true };
}

/** Makes a fault fire on a system call or event. Undefined if its kind does not allow that or it hits several hosts. */
export function withTrigger(fault: StormAction, trigger: Trigger): StormAction | undefined {
  const { [IF_POSSIBLE]: _, ...step } = fault.step;
  if (!SEVERE_KINDS.includes(fault.kind ?? '') || Array.isArray(step.host)) return undefined;
  return { ...fault, step: { ...step, ...trigger, [IF_POSSIBLE]: true } };
}

/** Most faults get none. */
function drawCallTrigger(fault: StormAction, random: RandomStream): StormAction | undefined {
  const call = { call: random.pick(ODDS.long.systemCall), nth: ODDS.long.nthSystemCall(random) };
  if (!ODDS.long.waitsForSystemCall(random)) return undefined;
  return withTrigger(fault, { [random.pick(['before', 'after'])]: call });
}

/** Prefers the victim of `before`, its host, or nothing. */
function drawRepeatedTarget(
  before: StormAction | undefined,
  random: RandomStream,
): PreferredTarget {
  if (!before || !ODDS.long.repeatsVictim(random)) return {};

  const target = targetOf(before);
  return target.host && ODDS.long.repeatsOnlyHost(random) ? { host: target.host } : target;
}

/** Returns a fault's victim as a preferred target: by host, or by state if the host is chosen during the run. */
function targetOf({ victims: [victim] = [] }: StormAction): PreferredTarget {
  return victim?.selectedBy ?? { host: victim?.hosts[0], role: victim?.role };
}

function drawDuration(random: RandomStream): string {
  return formatStormDuration(drawMs(rangesOf(ODDS.common.faultDuration), random));
}

function rangesOf(names: readonly (keyof typeof RANGES_MS)[]): Range[] {
  return names.map((name) => RANGES_MS[name]);
}

/** Draws a duration from one of the ranges, rounded to two significant digits. */
function drawMs(ranges: readonly Range[], random: RandomStream): number {
  return Number(random.int(...random.pick(ranges)).toPrecision(2));
}

/** Draws a fault that has no `draw` function, by randomizing its `example`. `roles` are its plugin's roles. */
function drawFromExample(
  { options, example }: FaultDefinition,
  faultRandom: FaultRandom,
  roles: readonly string[],
) {
  const drawn = Object.fromEntries(
    Object.entries(example).filter(([key]) => !STEP_KEYS.includes(key)),
  );
  const isSelector = (name: string) => options[name]?.kind === 'selector';
  const target = () => faultRandom.process(...roles);

  for (const [name, type] of Object.entries(options)) {
    const choices = type.schema().enum;
    if (type.kind === 'choice' && Array.isArray(choices)) drawn[name] = faultRandom.pick(choices);
    else if ([drawn[name]].flat().includes('rest') && type.kind === 'list')
      drawn[name] = [faultRandom.host(), 'rest'];
    else if (isSelector(name) && name !== 'process') {
      const { process, host } = target();
      drawn[name] = [host ?? process].flat()[0];
    }
  }
  if (!isSelector('process')) return drawn;

  const { process, host } = target();
  if (isSelector('host')) return { ...drawn, process, host: host ?? process };
  return { ...drawn, process: process.replace(/^each/, 'any') };
}

/**
 * Draws a swarm storm against a user's own service: many overlapping faults of a few kinds.
 *
 * Booting a cluster and checking it cost more than a fault, so a long storm tries more per second than a short one.
 * The faults come in waves. Within one, any number of members can be down, so the service is checked only between two
 * waves, after healing everything.
 */

import { faultLasts } from '../../../core/plugin/declarations/define.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import type { OwnRole, OwnService } from '../subject.ts';
import { obeysRules, START_MICROS } from './budget.ts';
import { untilState } from './fault-generator.ts';
import { type Chance, ODDS } from './odds.ts';
import { drawLogFailovers, untilAnswers } from './pace.ts';
import {
  type BaseStorm,
  createWaitAction,
  drawnFaults,
  formatStormDuration,
  HEAL_EVERYTHING_ACTION,
  isHold,
  RESTART_DAEMONS_ACTION,
  remainingFaultMs,
  type StormAction,
  type SwarmStorm,
  totalWaitUs,
} from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';
import { chooseCallFaults, chooseFeatures, type SwarmContext } from './swarm-features.ts';

const STRIKES = 20;
/** The rest of `limits.time` is for the startup, the last strike and the recoveries. */
const MAX_SHARE_OF_TIME = 0.25;
/** The strikes between two recoveries. A fault at a call fires only once, and is armed again after each recovery. */
const WAVE_LENGTHS = { withCallFaults: [1, 2, 3], without: [4, 10, Infinity] };

/** Bounds of a time, in multiples of the service's failover time. */
type FailoverRange = readonly [min: number, max: number];
const BEYOND_FAILOVER: FailoverRange = [1.2, 4];
const STALE_PAUSE: FailoverRange = [1.5, 3];
const ANSWERS_AFTER_PAUSE = 3;
/** A storm takes one range for its faults, and one for the gaps between them. */
const DURATIONS = [[0.3, 4], BEYOND_FAILOVER, [0.03, 2]] as const;
const GAPS = [
  [0.1, 2],
  [0.02, 1.5],
] as const;
const MAX_ELECTION_FAILOVERS = 1.5;

type Aim = (typeof ODDS.swarm.aim)[number];
type Cue = (typeof ODDS.swarm.cue)[number];

/** Appends the faults to `base`. The rules of the storms may leave few of them, or none. */
export function withSwarm(
  base: BaseStorm,
  own: OwnService,
  context: SwarmContext,
  strikes = STRIKES,
): SwarmStorm {
  const { random } = context;
  const features = chooseFeatures(context);
  const aims = drawSome(ODDS.swarm.aim, 3, random);
  const cues = drawSome(ODDS.swarm.cue, 3, random);
  const swarm = new Swarm([...base.actions], own, context);
  const roles = [...own.roles, ...own.roles.filter(({ leads }) => leads)];

  const callFaults = chooseCallFaults(context);
  const waveLength = random.pick(WAVE_LENGTHS[callFaults ? 'withCallFaults' : 'without']);

  // A recovery takes about as long as a strike, so it counts as one.
  for (let left = strikes; left > 0 && features.length > 0; left--) {
    swarm.recover();
    for (const fault of callFaults?.() ?? []) swarm.add([fault]);

    for (let count = 0; count < waveLength && left > 0; count++, left--) {
      const role = random.pick(roles);
      const cue = random.pick(cues);
      // An election comes only if the leader is away for long enough.
      const forcesElection = cue === 'election';
      const target = drawTarget(forcesElection ? 'leader' : random.pick(aims), role, random);
      const strike = random.pick(features)(target);

      if (strike.some(isHold)) swarm.addStalePause(strike);
      else if (swarm.add(strike, forcesElection ? BEYOND_FAILOVER : undefined))
        swarm.waitFor(cue, role);
    }
  }
  return { ...base, kind: 'swarm', actions: swarm.actions, paced: {} };
}

function drawSome<T>(items: readonly T[], count: number, random: RandomStream): T[] {
  return Array.from({ length: count }, () => random.pick(items));
}

function drawTarget(aim: Aim, target: OwnRole, random: RandomStream): PreferredTarget {
  const { role, leads, states, settledStates } = target;
  if (aim === 'cluster') return {};
  if (aim === 'all') return { role, count: 'each' };

  if (aim === 'leader' && leads !== undefined && states.includes(leads)) {
    const count = random.pick(ODDS.swarm.whichLeader) === 'any' ? 'any' : undefined;
    return { role, state: leads, count };
  }
  if (aim === 'state' && states.length > 0) {
    const state = random.pick([...settledStates, ...states]);
    return { role, state, count: random.pick(['any', 'each']) };
  }
  return { role, count: 'any' };
}

/** A swarm storm under construction. */
class Swarm {
  private readonly durations: FailoverRange;
  private readonly gaps: FailoverRange;
  private readonly restarts: Chance;

  constructor(
    readonly actions: StormAction[],
    private readonly own: OwnService,
    private readonly context: SwarmContext,
  ) {
    this.durations = context.random.pick(DURATIONS);
    this.gaps = context.random.pick(GAPS);
    this.restarts = context.random.pick(ODDS.swarm.restarts);
  }

  waitFor(cue: Cue, { role, leads }: OwnRole): void {
    const { pace } = this.own;
    const { random } = this.context;

    if (cue === 'election' && leads !== undefined) {
      const withinMs = MAX_ELECTION_FAILOVERS * pace.failoverMs;
      this.actions.push({ step: untilState({ role, state: leads }, withinMs) });
    } else if (cue === 'answers')
      this.actions.push(untilAnswers(pace, ODDS.swarm.awaitedAnswers(random)));
    else this.actions.push(createWaitAction(drawLogFailovers(pace, ...this.gaps, random)));

    if (this.restarts(random)) this.actions.push(RESTART_DAEMONS_ACTION);
  }

  /** Ends a wave, if one is under way. Without this check, the next restart could free a service that is stuck. */
  recover(): void {
    const { subject, random } = this.context;
    const { actions } = this;
    const { pace } = this.own;
    const wave = actions.slice(actions.findLastIndex(({ phase }) => phase) + 1);
    // A command such as a decommission is undone only at the end of the storm.
    if (drawnFaults({ actions: wave }).length === 0 || actions.some(({ undo }) => undo)) return;
    if (!subject.isWhole) return;

    const since = unusedName(`healed-${actions.length}`, subject.takenNames);
    actions.push(
      createWaitAction(drawLogFailovers(pace, 0.4, 1.5, random)),
      // Healing everything would disarm the faults that wait for the calls of a returning member.
      RESTART_DAEMONS_ACTION,
      createWaitAction(drawLogFailovers(pace, 0.1, 0.5, random)),
      { step: { ...HEAL_EVERYTHING_ACTION.step, as: since } },
      { step: { name: CHECK_NAMES['after-healing'], since }, phase: 'after-healing' },
    );
  }

  /**
   * Adds a strike if the rules allow it, and returns whether they did. If `nemesis.spare` has no room for it, the
   * earlier victims get time to return first.
   */
  add(strike: readonly StormAction[], durations = this.durations): boolean {
    const { subject } = this.context;
    if (strike.length === 0) return false;
    if (totalWaitUs(this.actions) > MAX_SHARE_OF_TIME * subject.cluster.limits.time) return false;

    // Such a command may take a member out until the storm ends, so several could leave too few.
    const mustBeUndone = ({ undo }: StormAction) => undo !== undefined;
    if (strike.some(mustBeUndone) && this.actions.some(mustBeUndone)) return false;

    // It is not known when a fault at a call or event fires, so it could overlap with any later fault.
    const isArmed = strike.some(({ step }) => step.before ?? step.after ?? step.method);
    if (isArmed && subject.nemesis.spare?.some(({ kind }) => kind === 'role')) return false;

    const steps = strike.map((action) => this.withDuration(action, durations));
    const addition = [steps, [...this.untilAllAreBack(), ...steps]].find((actions) =>
      obeysRules({ kind: 'swarm', actions: [...this.actions, ...actions] }, subject),
    );
    this.actions.push(...(addition ?? []));
    return addition !== undefined;
  }

  /**
   * Adds a pause during a call. The response is stale only if a successor has done some work by the time it is read, so
   * the pause outlasts a failover, and no further strike disturbs the successor meanwhile.
   */
  addStalePause(strike: readonly StormAction[]): void {
    if (!this.add(strike, STALE_PAUSE)) return;
    this.actions.push(
      RESTART_DAEMONS_ACTION,
      createWaitAction(remainingFaultMs(this.actions)),
      untilAnswers(this.own.pace, ANSWERS_AFTER_PAUSE),
    );
  }

  private untilAllAreBack(): StormAction[] {
    return [
      createWaitAction(remainingFaultMs(this.actions) + 100),
      RESTART_DAEMONS_ACTION,
      createWaitAction(START_MICROS / 1_000),
    ];
  }

  private withDuration(fault: StormAction, durations: FailoverRange): StormAction {
    const definition = this.context.subject.registry.faults.get(fault.kind ?? '')?.definition;
    if (!definition || !faultLasts(definition)) return fault;

    const ms = drawLogFailovers(this.own.pace, ...durations, this.context.random);
    return { ...fault, step: { ...fault.step, for: formatStormDuration(ms) } };
  }
}

/**
 * Draws a swarm storm against a user's own service: many overlapping faults of a few kinds.
 *
 * Booting a cluster and checking it cost more than a fault, so a long storm tries more per second than a short one.
 * Any number of members can be down at once. The storm therefore has no check of the service of its own; that comes
 * after the final healing. An item that is listed twice is drawn twice as often.
 */

import { faultLasts } from '../../../core/plugin/declarations/define.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { OwnRole, OwnService } from '../subject.ts';
import { obeysRules, START_MICROS } from './budget.ts';
import { untilState } from './fault-generator.ts';
import { drawLogFailovers, untilAnswers } from './pace.ts';
import {
  createWaitAction,
  formatStormDuration,
  parseMicrosOrZero,
  RESTART_DAEMONS_ACTION,
  type Storm,
  type StormAction,
} from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';
import { drawFeatures, type SwarmContext } from './swarm-features.ts';

const STRIKES = 24;
/** These ranges are in failovers. A storm takes one of each list. */
const DURATIONS = [
  [0.3, 4],
  [1, 4],
  [0.03, 2],
] as const;
const GAPS = [
  [0.1, 2],
  [0.02, 1.5],
] as const;
const MAX_ELECTION_FAILOVERS = 1.5;
const RESTART_PERCENTS = [35, 60, 100];

const AIMS = ['leader', 'leader', 'leader', 'member', 'member', 'state', 'all', 'cluster'] as const;
type Aim = (typeof AIMS)[number];

/** What the storm waits for between two strikes. */
const CUES = ['time', 'time', 'election', 'answers'] as const;
type Cue = (typeof CUES)[number];

/** Appends the faults to `base`. The rules of the storms may leave few of them, or none. */
export function withSwarm(
  base: Storm,
  own: OwnService,
  context: SwarmContext,
  strikes = STRIKES,
): Storm {
  const { random } = context;
  const features = drawFeatures(context);
  const aims = drawSome(AIMS, 3, random);
  const cues = drawSome(CUES, 3, random);
  const swarm = new Swarm([...base.actions], own, context);
  const roles = [...own.roles, ...own.roles.filter(({ leads }) => leads)];

  for (let count = 0; count < strikes && features.length > 0; count++) {
    const role = random.pick(roles);
    const faults = random.pick(features)(drawTarget(random.pick(aims), role, random));
    if (swarm.strike(faults)) swarm.waitFor(random.pick(cues), role);
  }
  return { ...base, actions: swarm.actions, isSwarm: true };
}

function drawSome<T>(items: readonly T[], count: number, random: RandomStream): T[] {
  return Array.from({ length: count }, () => random.pick(items));
}

function drawTarget(aim: Aim, target: OwnRole, random: RandomStream): PreferredTarget {
  const { role, leads, states, settledStates } = target;
  if (aim === 'cluster') return {};
  if (aim === 'all') return { role, count: 'each' };

  // With overlapping faults, several members can claim to lead.
  if (aim === 'leader' && leads !== undefined && states.includes(leads))
    return { role, state: leads, count: random.pick(['any', undefined]) };
  if (aim === 'state' && states.length > 0) {
    const state = random.pick([...settledStates, ...states]);
    return { role, state, count: random.pick(['any', 'each']) };
  }
  return { role, count: 'any' };
}

/** A swarm storm under construction. */
class Swarm {
  private readonly durations: readonly [number, number];
  private readonly gaps: readonly [number, number];
  private readonly restartPercent: number;

  constructor(
    readonly actions: StormAction[],
    private readonly own: OwnService,
    private readonly context: SwarmContext,
  ) {
    this.durations = context.random.pick(DURATIONS);
    this.gaps = context.random.pick(GAPS);
    this.restartPercent = context.random.pick(RESTART_PERCENTS);
  }

  /** Adds those of the faults that the rules allow. Returns true if the service now has something to react to. */
  strike(faults: readonly StormAction[]): boolean {
    const added = faults.filter((fault) => this.add(this.withDuration(fault)));
    return added.some((fault) => !this.definitionOf(fault)?.isAtCall);
  }

  waitFor(cue: Cue, { role, leads }: OwnRole): void {
    const { pace } = this.own;
    const { random } = this.context;

    if (cue === 'election' && leads !== undefined) {
      const withinMs = MAX_ELECTION_FAILOVERS * pace.failoverMs;
      this.actions.push({ step: untilState({ role, state: leads }, withinMs) });
    } else if (cue === 'answers') this.actions.push(untilAnswers(pace, random.int(1, 6)));
    else this.actions.push(createWaitAction(drawLogFailovers(pace, ...this.gaps, random)));

    if (random.int(1, 100) <= this.restartPercent) this.actions.push(RESTART_DAEMONS_ACTION);
  }

  /** If `nemesis.spare` has no room for the fault, the earlier victims get time to return first. */
  private add(fault: StormAction): boolean {
    const { subject } = this.context;
    // No one knows when a fault at a call or event fires, so it would count against `spare` for the rest of the storm.
    const isArmed = fault.step.before || fault.step.after || this.definitionOf(fault)?.isAtCall;
    if (isArmed && subject.nemesis.spare?.some(({ kind }) => kind === 'role')) return false;

    const addition = [[fault], [...this.untilAllAreBack(), fault]].find((actions) =>
      obeysRules({ actions: [...this.actions, ...actions], isSwarm: true }, subject),
    );
    this.actions.push(...(addition ?? []));
    return addition !== undefined;
  }

  private untilAllAreBack(): StormAction[] {
    let remainingUs = 0;
    for (const { step } of this.actions)
      remainingUs = Math.max(
        remainingUs - parseMicrosOrZero(step.wait),
        parseMicrosOrZero(step.for),
      );

    return [
      createWaitAction(Math.ceil(remainingUs / 1_000) + 100),
      RESTART_DAEMONS_ACTION,
      createWaitAction(START_MICROS / 1_000),
    ];
  }

  private withDuration(fault: StormAction): StormAction {
    const definition = this.definitionOf(fault);
    if (!definition || !faultLasts(definition)) return fault;

    const ms = drawLogFailovers(this.own.pace, ...this.durations, this.context.random);
    return { ...fault, step: { ...fault.step, for: formatStormDuration(ms) } };
  }

  /** Undefined for an operator's command. */
  private definitionOf({ kind = '' }: StormAction) {
    return this.context.subject.registry.faults.get(kind)?.definition;
  }
}

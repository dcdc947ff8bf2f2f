/**
 * Generates the next storm, guided by coverage. Runs are deterministic, so a storm with the prefix of an
 * earlier one reaches the same states, and can inject a fault in the least covered of them.
 *
 * "Paced" storms are swarm storms (swarm.ts), rounds (rounds.ts) and chains (chains.ts). A user's own service
 * (`subject.own`) gets them whenever the rules allow. Built-in roles mostly get "long" storms of random faults, which
 * are `fresh`, `targeted` or `mutated`. `losses` are the faults that the cluster should survive without healing.
 */

import { unique } from '../../../core/base/util/lists.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { pickUptimeUs, TRIAL_UPTIME } from '../../../core/scenario/uptime.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { EventAfterStep, RunCoverage } from '../../../core/trace/coverage.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import { Chains } from '../chain/chains.ts';
import { withRealSwarm } from '../real/swarm.ts';
import type { OwnService, ScenarioUnderTest } from '../subject.ts';
import { obeysRules } from './budget.ts';
import { checkedLoss, withEnding } from './ending.ts';
import { EventCrashes, untilCustomEvents, withoutLateRepeats } from './event-crashes.ts';
import { hitsLeader, withTrigger } from './fault-generator.ts';
import { ODDS } from './odds.ts';
import { briefOutage, listOpening, type OpeningContext } from './opening.ts';
import { withOutage } from './outages.ts';
import { untilAnswers, untilFailover } from './pace.ts';
import { Rounds } from './rounds.ts';
import { slowedOutage } from './slow-clients.ts';
import { IF_POSSIBLE } from './step.ts';
import {
  type BaseStorm,
  type BlackoutStorm,
  type ChainStorm,
  createWaitAction,
  formatStormDuration,
  HEAL_EVERYTHING_ACTION,
  isUserAction,
  type LongStorm,
  type OpeningStorm,
  type OutageStorm,
  type Plain,
  pacedWaitsOf,
  type RoundStorm,
  type Storm,
  type StormAction,
  type SwarmStorm,
  stormFaults,
  strikesDuringCommand,
  withoutLongWait,
} from './storm.ts';
import { withSwarm } from './swarm.ts';

/** A kind of event at which a fault can be injected, such as the change of a NameNode to `active`. */
interface InjectionPoint {
  /** How many storms have injected a fault at it. */
  tried: number;
  readonly isState: boolean;
  /** The storm that reached this point in the fewest steps, keyed by the kind of the preceding fault. */
  readonly reachedBy: Map<string | undefined, { storm: Storm; moment: EventAfterStep }>;
}

const MAX_CORPUS = 500;
/** A survivable fault is dropped from `losses` once the cluster has failed to survive it this many times in a row. */
const MAX_FAILURES = 2;
/** After this many draws with no fault, too many faults or a `nemesis.spare` violation, the base storm is run. */
const MAX_DRAWS = 200;
/** Events later than this after a fault are not used as injection points, since the faults would not overlap. */
const MAX_DELAY_MS = 120_000;
/**
 * Random faults rarely lose data, so the storms that aim at it come at fixed intervals: often at first, and then
 * rarely.
 */
const BLACKOUT_TURN = { earlyStorms: 20, everyEarly: 4, everyLater: 16 };
/** Lost data is noticed only if it is read before the next write, so a blackout storm repeats its fault this often. */
const MAX_REPEATS = 4;
/** For built-in roles, every fourth storm is a chain, offset so that it does not coincide with the blackout storms. */
const CHAIN_TURN = { every: 4, at: 2 };
/**
 * The strategies against a user's own service take these turns. Rounds find most bugs of a service that runs its own
 * election, and swarm storms those of any other. docs/contributing/explore.md has the measurements.
 */
const TURNS = {
  ownElection: ['swarm', 'round', 'round', 'chain', 'round', 'round'],
  other: ['swarm', 'swarm', 'chain', 'swarm', 'round'],
} as const;
/** Every nth round begins after an uptime, which multiplies its cost. No chain builds on such a round. */
const UPTIME_EVERY = 20;
const CALM_MS = 30_000;
const WARM_UP_ANSWERS = 6;

export class StormGenerator {
  private readonly seenFeatures = new Set<string>();
  /** Storms that reached new coverage. */
  private readonly corpus: Storm[] = [];
  private readonly points = new Map<string, InjectionPoint>();
  private readonly fixes: Plain[] = [];
  /** For each survivable fault, the number of consecutive storms in which the cluster did not survive it. */
  private readonly failures = new Map<StormAction | undefined, number>();
  readonly chains: Chains;
  private readonly eventCrashes: EventCrashes;
  private readonly rounds: Rounds | undefined;
  /** The kinds of commands that have not yet started a chain. */
  private readonly commandsLeft: string[];
  private drawnStorms = 0;
  private drawnRounds = 0;

  constructor(private readonly subject: ScenarioUnderTest) {
    this.chains = new Chains(subject);
    this.eventCrashes = new EventCrashes(subject);
    this.rounds = subject.own && new Rounds(subject, subject.own);
    this.commandsLeft = subject.generator.kinds.filter(
      (kind) => !subject.registry.faults.has(kind),
    );
  }

  /** The storm without a fault. The first chains begin with it. For the opening, it waits for the custom events. */
  calm({ hasOpening = false } = {}): BaseStorm {
    const { own, seed } = this.subject;
    const base = { ...this.subject.baseStorm(new RandomStream(0, 'calm')), seed };
    if (!own) return base;
    const usualWaitMs = Math.round(Math.max(CALM_MS, own.pace.failoverMs));
    const untilEvents = hasOpening ? untilCustomEvents(this.subject) : [];
    const actions = [...warmedUp(base, own).actions, ...untilEvents, createWaitAction(usualWaitMs)];
    return {
      ...base,
      actions,
      paced: { repair: '1s' },
      ...(untilEvents.length > 0 && { usualWaitMs }),
    };
  }

  /** Lists the storms that come first. Call it once the run without a fault has been learnt. */
  opening(calm: OpeningContext['calm'], random: RandomStream): OpeningStorm[] {
    const { subject } = this;
    const baseStorm = () => {
      const base = this.baseStorm(random);
      return subject.own ? warmedUp(base, subject.own) : base;
    };
    return listOpening({ subject, random, calm, crashes: this.eventCrashes.takeAll(), baseStorm });
  }

  briefly(outage: OpeningStorm): Storm {
    return briefOutage(outage, this.subject);
  }

  withSlowClients(outage: OpeningStorm): Storm | undefined {
    return slowedOutage(outage, this.subject);
  }

  /** False if the rules allow only faults at calls, and no run has shown a call. */
  get canInject(): boolean {
    return this.subject.generator.kinds.length > 0 || this.chains.known.length > 0;
  }

  /** Records the coverage of a storm that passed. */
  learn(storm: Storm, { pairs, transitions, moments, points = [] }: RunCoverage): void {
    // A storm that built on a long outage would be just as slow.
    if (storm.outageMs !== undefined) return;

    // No other strategy builds on a crash at an event, so each draws the same storms with or without the crashes.
    if (storm.isCrashAtEvent) return this.eventCrashes.learn(storm, points);

    this.failures.delete(checkedLoss(storm));
    // Do not build on a storm with a `trigger`: its steps are numbered differently, and it must keep a single fault.
    if (strikesDuringCommand(storm)) return;

    if (!this.subject.own || !storm.uptimeUs) {
      this.chains.learn(storm, withoutLateRepeats(storm, points));
      this.eventCrashes.learn(storm, points);
    }
    if (pacedWaitsOf(storm) || stormFaults(storm).every(isUserAction)) return;

    const seenBefore = this.seenFeatures.size;
    for (const feature of [...pairs, ...transitions.map(String)]) this.seenFeatures.add(feature);
    const newWays = this.learnPoints(storm, moments);
    if (this.seenFeatures.size === seenBefore && newWays === 0) return;

    this.corpus.push(storm);
    if (this.corpus.length > MAX_CORPUS) this.corpus.shift();
  }

  /** Records the injection points that the storm reached. Returns the number of new ways to reach one. */
  private learnPoints(storm: Storm, moments: RunCoverage['moments']): number {
    let newWays = 0;
    for (const moment of moments) {
      const action = storm.actions[stepOf(moment) - 1];
      // The step after the last action is the healing that `stormToScenario` appends.
      const isHealing = stepOf(moment) === storm.actions.length + 1;
      const name = `${moment.role} ${moment.state ? `${moment.from} ${moment.state}` : moment.event}`;
      if (!(action || isHealing) || moment.delayMs > MAX_DELAY_MS) continue;

      const isState = moment.state !== undefined;
      const point = this.points.get(name) ?? { tried: 0, isState, reachedBy: new Map() };
      this.points.set(name, point);

      const earliest = point.reachedBy.get(action?.kind)?.moment;
      if (!earliest) newWays++;
      if (!earliest || stepOf(moment) <= stepOf(earliest))
        point.reachedBy.set(action?.kind, { storm, moment });
    }
    return newWays;
  }

  /** Records that the cluster did not survive the storm's loss. Such runs are slow, so it is retried only once. */
  avoidLossOf(storm: Storm): void {
    const loss = checkedLoss(storm);
    this.failures.set(loss, (this.failures.get(loss) ?? 0) + 1);
  }

  /** Applies these configuration changes to most later storms, so that a known cause does not hide other causes. */
  addFix(keys: Plain): void {
    this.fixes.push(keys);
  }

  /**
   * Draws the first of these that is due and that the rules allow: a paced storm, a series of blackouts, or a long
   * storm. Some long storms try a fault during a command. The last resort is a storm with no added fault.
   */
  next(random: RandomStream, isGuided: boolean): Storm {
    const paced = this.nextPaced(++this.drawnStorms, random);
    if (paced) return paced;
    // Faults at calls need a chain, and the rules have forbidden each one that was drawn.
    if (this.subject.generator.kinds.length === 0) return this.subject.baseStorm(random);

    const blackoutStorm = this.blackouts(this.drawnStorms, random);
    if (blackoutStorm && obeysRules(blackoutStorm, this.subject)) return blackoutStorm;

    for (let draws = 0; draws < MAX_DRAWS; draws++) {
      const storm = this.nextLong(random, isGuided);
      if (obeysRules(storm, this.subject)) return storm;
    }
    return this.subject.baseStorm(random);
  }

  /** Draws a long outage, without affecting what `next` draws. */
  outage(turn: number, random: RandomStream): OutageStorm | undefined {
    return withOutage(this.baseStorm(random), turn, this.subject, random);
  }

  /** Takes the next crash at an event that needs a fault, if there is one, without affecting what `next` draws. */
  crashAtEvent(): ChainStorm | undefined {
    const crash = this.eventCrashes.takeNext();
    if (!crash) return undefined;

    const { name, storm } = crash;
    return withEnding(storm, this.subject, this.losses, new RandomStream(storm.seed, name));
  }

  /** Draws a swarm storm, a round or a chain, if it is the turn of one and the rules allow one. */
  private nextPaced(number: number, random: RandomStream): Storm | undefined {
    const { own, generator } = this.subject;
    const isLong = !own && number % CHAIN_TURN.every !== CHAIN_TURN.at;
    if (isLong && generator.kinds.length > 0) return undefined;

    const strategies = {
      swarm: () => this.swarm(random),
      chain: () => this.chains.next(random),
      round: () => this.round(random),
    };
    const turns = TURNS[hasOwnElection(this.subject) ? 'ownElection' : 'other'];
    const due = turns[(number - 1) % turns.length]!;
    for (const strategy of unique([due, ...turns])) {
      for (let draws = 0; draws < MAX_DRAWS; draws++) {
        const storm = strategies[strategy]();
        if (storm && obeysRules(storm, this.subject))
          return withEnding(storm, this.subject, this.losses, random);
      }
    }
    return undefined;
  }

  private nextLong(random: RandomStream, isGuided: boolean): LongStorm {
    const canBeGuided = isGuided && this.corpus.length > 0;
    const strategy = canBeGuided ? random.pick(ODDS.long.strategy) : 'fresh';

    const triesCommand = ODDS.duringCommand.isTried(random);
    const commandStorm = triesCommand ? this.duringCommand(random) : undefined;
    return commandStorm ?? this[strategy](random);
  }

  private swarm(random: RandomStream): SwarmStorm | undefined {
    const { subject, chains } = this;
    const { own } = subject;
    if (!own) return undefined;
    // Without an exact replay, an accepted failure cannot be told from another one among so many faults.
    if (subject.isReal && subject.nemesis.accept.length > 0) return undefined;

    const base = warmedUp(this.baseStorm(random), own);
    if (subject.isReal) return withRealSwarm(base, own, { subject, random, points: [] });
    return withSwarm(base, own, { subject, random, points: chains.points });
  }

  /** The first rounds only run one command each, so that chains can start from it. */
  private round(random: RandomStream): RoundStorm | undefined {
    const { own, generator } = this.subject;
    if (!own) return undefined;
    const base = warmedUp(this.baseStorm(random), own);
    const emptyRound: RoundStorm = { ...base, kind: 'round', paced: {} };
    const kind = this.commandsLeft.pop();
    if (kind) {
      const command = [generator.fault(kind, random)!, untilFailover(own.pace)];
      return { ...emptyRound, actions: [...base.actions, ...this.healingAfter(base), ...command] };
    }
    const round = { ...emptyRound, actions: [...base.actions, ...this.rounds!.next(random)] };
    return ++this.drawnRounds % UPTIME_EVERY === 0 ? this.withUptime(round) : round;
  }

  private blackouts(number: number, random: RandomStream): BlackoutStorm | undefined {
    const { generator, nemesis, workloads } = this.subject;
    const interval =
      number <= BLACKOUT_TURN.earlyStorms ? BLACKOUT_TURN.everyEarly : BLACKOUT_TURN.everyLater;
    if (number % interval !== 0) return undefined;
    const baseStorm = this.baseStorm(random);
    const count = Math.min(MAX_REPEATS, nemesis.faults);
    const actions = generator.blackouts(count, Object.keys(workloads).length > 0, random);
    return { ...baseStorm, kind: 'blackout', actions: [...baseStorm.actions, ...actions] };
  }

  private fresh(random: RandomStream): LongStorm {
    const { generator, nemesis } = this.subject;
    const baseStorm = this.baseStorm(random);
    const kinds = generator.pickKinds(random);
    const actions: StormAction[] = [];
    // Favor short storms, since in a long one a later restart wipes the in-memory damage of an earlier fault.
    const draw = () => random.int(Math.min(2, nemesis.faults), nemesis.faults);
    const count = Math.min(draw(), draw());
    for (let at = 0; at < count; at++)
      actions.push(...generator.next(kinds, actions.at(-1), random));
    const stormActions = [...baseStorm.actions, ...actions, generator.gap(random, true)];
    return this.longStorm(this.withUptime(baseStorm), stormActions, random);
  }

  /** Derived storms inherit the uptime. */
  private withUptime<S extends Storm>(storm: S): S {
    if (!this.subject.variesUptime) return storm;
    return { ...storm, uptimeUs: pickUptimeUs(TRIAL_UPTIME, storm.seed) };
  }

  /** Draws a storm with a single survivable fault that strikes during an operator's command. */
  private duringCommand(random: RandomStream): LongStorm | undefined {
    const baseStorm = this.baseStorm(random);
    const { generator, isWhole } = this.subject;
    const drawn = generator.faultDuringCommand(this.losses, random);
    if (!drawn || (stormFaults(baseStorm).length > 0 && !isWhole)) return undefined;
    const { command, ...triggeredLoss } = drawn;
    const actions = [...baseStorm.actions, ...this.healingAfter(baseStorm), command];
    return { ...baseStorm, kind: 'long', actions, isRepeated: false, ...triggeredLoss };
  }

  /** Heals the faults of the user's timeline, so that the next fault is the only active one. */
  private healingAfter(baseStorm: Storm): StormAction[] {
    if (stormFaults(baseStorm).length === 0 || !this.subject.isWhole) return [];
    const within = formatDuration(this.subject.nemesis.within);
    const wholeCheck = { name: CHECK_NAMES['after-healing'], expect: { cluster: 'whole' }, within };
    return [HEAL_EVERYTHING_ACTION, { step: wholeCheck, phase: 'after-healing' }];
  }

  private baseStorm(random: RandomStream): BaseStorm {
    const { variations } = this.subject;
    const { variesSetting, appliesKnownFix } = ODDS.common;
    const keys = [
      ...variations.flatMap((choices) => (variesSetting(random) ? [random.pick(choices)] : [])),
      ...this.fixes.filter(() => appliesKnownFix(random)),
    ];
    return { ...this.subject.baseStorm(random), keys };
  }

  /** Replays an earlier storm up to a rarely used injection point, and injects a fault there. */
  private targeted(random: RandomStream): LongStorm {
    const { generator } = this.subject;
    const point = this.drawRarePoint(random);
    if (!point) return this.fresh(random);
    point.tried++;

    const { storm, moment } = random.pick([...point.reachedBy.values()]);
    const { host, role, state, event } = moment;
    const preferred = ODDS.targeted.hitsDaemonOfPoint(random) ? { host, role } : {};
    const kinds = generator.pickKinds(random);
    const fault = generator.fault(random.pick(kinds), random, preferred);
    if (!fault) return this.fresh(random);

    const actions = actionsLeadingTo(moment, storm);
    const triesTrigger = preferred.host && !state && ODDS.targeted.usesEventTrigger(random);
    const triggered = triesTrigger && withTrigger(fault, { after: { event } });
    if (triggered) actions.push(triggered);
    else actions.push(untilMoment(moment), fault);

    // The states that follow the injected fault are also new.
    if (ODDS.targeted.addsSecondFault(random))
      actions.push(...generator.next(kinds, fault, random));
    actions.push(generator.gap(random, true));
    return this.longStorm(storm, actions, random);
  }

  /** Takes the least tried of three random points, which are either all state changes or all other events. */
  private drawRarePoint(random: RandomStream): InjectionPoint | undefined {
    const wantsState = ODDS.targeted.picksStateChange(random);
    const candidates = [...this.points.values()].filter(({ isState }) => isState === wantsState);
    if (candidates.length === 0) return undefined;

    const sample = Array.from({ length: 3 }, () => random.pick(candidates));
    return sample.reduce((rarest, point) => (point.tried < rarest.tried ? point : rarest));
  }

  /** Mutates an earlier storm: adds a fault, and changes the durations of some others. */
  private mutated(random: RandomStream): LongStorm {
    const { generator } = this.subject;
    const storm = random.pick(this.corpus);
    const actions = storm.actions.map((action) =>
      ODDS.mutated.changesDuration(random) ? generator.withNewDuration(action, random) : action,
    );

    // Insert after the user's steps and the first generated action.
    const earliest = Math.min(actions.findLastIndex(isUserAction) + 2, actions.length);
    const at = random.int(earliest, actions.length);
    const before = actions.slice(0, at).findLast(({ victims }) => victims);
    const addedActions = generator.next(generator.pickKinds(random), before, random);
    const replacedCount = ODDS.mutated.replacedSteps(random);
    const restart = generator.restart(random);
    const restarts = random.pick(ODDS.mutated.afterNewFault) === 'restart' ? [restart] : [];
    actions.splice(at, replacedCount, ...addedActions, ...restarts);

    const finalGap = 'wait' in actions.at(-1)!.step ? [] : [generator.gap(random, true)];
    return this.longStorm(storm, [...actions, ...finalGap], random);
  }

  private longStorm(base: Storm, actions: readonly StormAction[], random: RandomStream): LongStorm {
    return { ...base, kind: 'long', actions, ...this.drawLasting(random) };
  }

  /** Draws an optional final fault, since hidden damage often shows only at the next failover or failback. */
  private drawLasting(random: RandomStream): Pick<LongStorm, 'lasting' | 'isRepeated'> {
    const ending = random.pick(ODDS.long.ending);
    const isRepeated = ending === 'repeated-loss';
    const isFailover = (action: StormAction) => action.kind === 'kill' && hitsLeader(action);
    const losses =
      ending === 'no-loss' ? [] : this.losses.filter((loss) => !isRepeated || isFailover(loss));
    return losses.length > 0
      ? { lasting: random.pick(losses), isRepeated }
      : { lasting: undefined, isRepeated: false };
  }

  private get losses(): StormAction[] {
    return this.subject.lasting.filter((action) => (this.failures.get(action) ?? 0) < MAX_FAILURES);
  }
}

/** Whether a role has a leader, and no other system to choose it. The connections of real processes are not seen. */
function hasOwnElection({ own, isReal }: ScenarioUnderTest): boolean {
  const roles = own && !isReal ? own.roles : [];
  return roles.some(({ leads, use }) => leads !== undefined && use.systems.length <= 1);
}

/** Clients first write something that can be lost. That takes a few answers, and not the usual long wait. */
function warmedUp(storm: BaseStorm, { pace }: OwnService): BaseStorm {
  const { actions } = withoutLongWait(storm);
  const answers = untilAnswers(pace, WARM_UP_ANSWERS);
  return { ...storm, actions: [...actions, { ...answers, isOwn: true, isWarmUp: true }] };
}

/** The start of a storm up to this event. It never omits a step of the user. */
function actionsLeadingTo(moment: EventAfterStep, { actions }: Storm): StormAction[] {
  const followsHealing = stepOf(moment) > actions.length;
  if (followsHealing) return [...actions, HEAL_EVERYTHING_ACTION];

  const lastUserStep = actions.findLastIndex(isUserAction) + 1;
  return actions.slice(0, Math.max(stepOf(moment), lastUserStep));
}

function untilMoment({ event, host, role, state, delayMs }: EventAfterStep): StormAction {
  const wait = { event, host, ...(state !== undefined && { role, state }) };
  const within = formatStormDuration((Math.ceil(delayMs / 10_000) + 1) * 10_000);
  return { step: { wait, within, [IF_POSSIBLE]: true } };
}

/** Returns the 1-based number of the action that precedes this event. */
function stepOf({ step }: EventAfterStep): number {
  return Number.parseInt(step, 10);
}

/**
 * Chooses the features of one swarm storm. swarm.ts decides when each is injected, and at which victim it aims.
 *
 * Swarm testing enables only a small random subset of features in each test. That matters here because faults mask each
 * other: a kill wipes the stale state that a pause has left, so a storm with every kind would rarely keep it for long.
 *
 * A feature is one kind of fault, with fixed options and one of three timings: at any time, during a leader's remote
 * call, or at an event or system call. A storm may also arm faults on remote calls (`chooseCallFaults`).
 *
 * A `choose…` function runs once per storm, and the function that it returns runs once per injection. Both consume
 * random numbers, so reordering their statements can change the storms of every seed.
 */

import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { FaultRandom } from '../../../core/plugin/declarations/storms.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Point } from '../../../core/trace/point.ts';
import { pointName } from '../chain/link.ts';
import { isRead } from '../chain/point-faults.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import { hitsLeader, untilEvent, withTrigger } from './fault-generator.ts';
import { ODDS } from './odds.ts';
import { drawLogFailovers, paceOf } from './pace.ts';
import { type FaultStep, IF_POSSIBLE, type Trigger } from './step.ts';
import { createWaitAction, type Plain, type StormAction } from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';

/** Generates the steps of one injection, or none if there is no victim. A feature with a timing picks its own victim. */
export type SwarmFeature = (target: PreferredTarget) => StormAction[];

export interface SwarmContext {
  readonly subject: ScenarioUnderTest;
  readonly random: RandomStream;
  /** The injection points that earlier storms have reached: the distinct calls and events of the user's roles. */
  readonly points: readonly Point[];
}

/** Replaces the options that a kind of fault would generate itself. */
type OptionGenerator = (faultRandom: FaultRandom) => Plain;

const odds = ODDS.swarmFeatures;

/** How often a fault is generated in search of the variant that the storm has enabled. */
const MAX_ATTEMPTS = 12;
/** The kinds of fault that an event or a system call can trigger. */
const TRIGGERED_KINDS = ['kill', 'pause', 'power-off'];
/** Long enough for the timeline to pause the caller, but too short to cause a timeout. */
const HOLD_DURATION = '10ms';
/** The time in which a leader may act on a lost response before it is killed, in multiples of the failover time. */
const REACTION_FAILOVERS = [0.01, 0.2] as const;
const MAX_ARMED_CALLS = 3;

/** The first feature takes a member away from its peers if the rules allow that, so that the service fails over. */
export function chooseFeatures(context: SwarmContext): SwarmFeature[] {
  const { subject, random } = context;
  const { kinds, usersKinds } = subject.generator;
  if (kinds.length === 0) return [];

  const disruptiveKinds = odds.disruptiveKind.filter((kind) => kinds.includes(kind));
  const firstKind = random.pick(disruptiveKinds.length > 0 ? disruptiveKinds : kinds);
  const first = chooseVariant(firstKind, context);

  // Disruptive and custom kinds are in `kinds` too, so they get extra weight.
  const weightedKinds = [...disruptiveKinds, ...kinds, ...usersKinds];
  const extraCount = random.pick(odds.extraFeatureCount);
  const extras = Array.from({ length: extraCount }, () => chooseExtra(weightedKinds, context));
  return [first, ...extras];
}

/** If the chosen timing is impossible in this cluster, falls back to a fault at any time. */
function chooseExtra(kinds: readonly string[], context: SwarmContext): SwarmFeature {
  const timing = context.random.pick(odds.extraFeatureTiming);
  const kind = context.random.pick(kinds);

  let timed: SwarmFeature | undefined;
  if (timing === 'leader-call') timed = chooseFaultAtLeaderCall(context);
  if (timing === 'event-or-system-call') timed = chooseTriggeredFault(context);
  return timed ?? chooseVariant(kind, context);
}

/**
 * Enables one variant of a kind, such as a full disk but not a slow one. A plugin does not list its variants, so the
 * first fault that is generated selects one, and later faults are regenerated until they match (rejection sampling).
 */
function chooseVariant(kind: string, context: SwarmContext): SwarmFeature {
  const { subject, random } = context;
  const generateOptions = chooseOptions(kind, context);
  let enabledVariant: string | undefined;

  return (target) => {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      const fault = subject.generator.fault(kind, random, target, generateOptions);
      if (!fault) continue;

      enabledVariant ??= variantOf(fault);
      if (variantOf(fault) === enabledVariant) return [fault];
    }
    return [];
  };
}

/** Two faults are the same variant if they set the same options, apart from `host`, and have the same `is`. */
function variantOf({ step: { host: _, ...step } }: StormAction): string {
  return [...Object.keys(step), step.is].join(' ');
}

/** May choose options that the kind itself rarely or never generates. Undefined leaves the options to the kind. */
function chooseOptions(kind: string, context: SwarmContext): OptionGenerator | undefined {
  if (kind === 'power-off') return chooseTornWrites(context);
  if (kind === 'partition') return choosePartitionSide(context);
  return undefined;
}

function chooseTornWrites({ subject, random }: SwarmContext): OptionGenerator | undefined {
  const canLoseWrites = !subject.isReal || subject.cluster.disk.isolated;
  const usesDisk = subject.own?.roles.some(({ use }) => use.usesDisk);
  if (!canLoseWrites || !usesDisk || !odds.tearsWrites(random)) return undefined;

  return (faultRandom) => ({ host: faultRandom.host(), torn: true });
}

function choosePartitionSide({ subject, random }: SwarmContext): OptionGenerator | undefined {
  const side = random.pick(odds.partitionFrom);
  const daemonHosts = hostsWithRole(subject, () => true);
  if (side === 'as-generated' || daemonHosts.length < 2) return undefined;

  // A member that is partitioned only from the other daemons keeps its clients.
  const farSide = side === 'daemons' ? daemonHosts : 'rest';
  return (faultRandom) => ({ between: [faultRandom.host(), farSide] });
}

/**
 * Hits a leader during one of its remote calls, in one of two ways:
 * - Hold the call and pause the leader, so that it resumes with a stale response.
 * - Lose the response and kill the leader, so that its successor finds what the call has left behind.
 */
function chooseFaultAtLeaderCall(context: SwarmContext): SwarmFeature | undefined {
  const { subject, random, points } = context;
  const callKind = random.pick(['hold-call', 'lose-answer']);
  const processKind = callKind === 'hold-call' ? 'pause' : 'kill';
  const isAllowed = subject.kinds.includes(callKind) && subject.kinds.includes(processKind);

  const leaderPoints = points.filter((point) => isLeaderPoint(point, subject));
  const nextCall = chooseCalls(leaderPoints, random);
  if (!nextCall || !isAllowed) return undefined;

  const pace = paceOf(subject);
  return () => {
    const call = nextCall();
    const { role, state } = call;
    const processFault = subject.generator.fault(processKind, random, { role, state });
    if (!processFault || !hitsLeader(processFault)) return [];

    // The `link` lets the shrinker remove a fault together with the steps that time it.
    const link = { role, point: pointName(call) };
    const step = callFaultStep(callKind, { process: processFault.step.process }, call);
    const untilFired = { step: untilEvent({ event: EVENT_KIND.fired }, pace.failoverMs / 2), link };

    if (callKind === 'hold-call') {
      // The hold only times the pause. It has no `kind`, so it does not count as a fault.
      const hold = { step: { ...step, for: HOLD_DURATION }, link };
      return [hold, untilFired, { ...processFault, link }];
    }

    const lostResponse = { ...processFault, kind: callKind, step, link };
    const reactionTime = createWaitAction(drawLogFailovers(pace, ...REACTION_FAILOVERS, random));
    return [lostResponse, untilFired, reactionTime, processFault];
  };
}

function isLeaderPoint({ role, state }: Point, { targets }: ScenarioUnderTest): boolean {
  return targets.roles.some((target) => target.role === role && target.leads === state);
}

/** Crashes or pauses a member just as it reaches an event or a system call. */
function chooseTriggeredFault(context: SwarmContext): SwarmFeature | undefined {
  const { subject, random, points } = context;
  const kinds = TRIGGERED_KINDS.filter((kind) => subject.kinds.includes(kind));
  const triggerPoints = points.filter(({ kind }) => kind === 'event' || kind === 'system-call');
  if (kinds.length === 0 || triggerPoints.length === 0) return undefined;

  const generateFault = chooseVariant(random.pick(kinds), context);
  return () => {
    const point = random.pick(triggerPoints);
    const trigger = triggerAt(point, random);
    const faults = generateFault({ role: point.role, count: 'any' });
    return faults.flatMap((fault) => withTrigger(fault, trigger) ?? []);
  };
}

function triggerAt({ kind, name }: Point, random: RandomStream): Trigger {
  if (kind === 'event') return { after: { event: name } };
  return { [random.pick(['before', 'after'])]: { call: name } };
}

/**
 * Returns a generator of armed faults, each of which fires at the next matching remote call. Undefined if this storm has
 * none. Rare calls, such as those of a takeover, follow another fault and can come from any member. So the same faults
 * are armed on every member in advance.
 */
export function chooseCallFaults(context: SwarmContext): (() => StormAction[]) | undefined {
  const { subject, random, points } = context;
  const kinds = odds.callFaultKind.filter((kind) => subject.kinds.includes(kind));
  const nextCall = chooseCalls(points, random);
  if (kinds.length === 0 || !nextCall || !odds.armsCallFaults(random)) return undefined;

  const kind = random.pick(kinds);
  return () => {
    const calls = unique(Array.from({ length: MAX_ARMED_CALLS }, nextCall));
    return calls.flatMap((call) => armOnEveryMember(kind, call, subject));
  };
}

function armOnEveryMember(
  kind: string,
  call: Point,
  { targets }: ScenarioUnderTest,
): StormAction[] {
  const { role, hosts } = targets.roles.find((target) => target.role === call.role)!;
  return hosts.map((host) => ({
    kind,
    step: callFaultStep(kind, { host }, call),
    victims: [{ hosts: [host], hitsOne: false, role }],
  }));
}

/**
 * Chooses the remote calls that a storm disturbs: usually only the writes. Returns a function that samples them without
 * replacement, and starts over when all are used. Undefined if the points include no remote call.
 */
function chooseCalls(points: readonly Point[], random: RandomStream): (() => Point) | undefined {
  const requests = uniqueBy(
    points.filter(({ kind }) => kind === 'request'),
    ({ role, name, path }) => `${role} ${name} ${path}`,
  );
  if (requests.length === 0) return undefined;

  const writes = requests.filter((request) => !isRead(request));
  const calls = writes.length > 0 && odds.skipsReadCalls(random) ? writes : requests;

  let unused: Point[] = [];
  return () => {
    if (unused.length === 0) unused = random.shuffle(calls);
    return unused.pop()!;
  };
}

function callFaultStep(
  kind: string,
  caller: Pick<FaultStep, 'host' | 'process'>,
  { name: method, path }: Point,
): FaultStep {
  return { fault: kind, ...caller, method, ...(path !== '' && { path }), [IF_POSSIBLE]: true };
}

/**
 * Draws the few kinds of faults, with their options, that one swarm storm uses.
 *
 * Faults hide each other's damage: a kill wipes the stale state that a pause has left. A storm that mixed every kind
 * would rarely keep such a state for long, so each storm leaves most kinds and options out (swarm testing).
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
import { IF_POSSIBLE } from './step.ts';
import { createWaitAction, type Plain, type StormAction } from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';

/** One kind of fault with one choice of options. Returns the steps of one strike, or none if it has no victim. */
export type SwarmFeature = (target: PreferredTarget) => StormAction[];

export interface SwarmContext {
  readonly subject: ScenarioUnderTest;
  readonly random: RandomStream;
  /** The distinct calls and events of the user's roles that earlier storms have shown. */
  readonly points: readonly Point[];
}

const CALLS_AT_ONCE = 3;
/** How often a fault is drawn again to get the options that the storm has enabled. */
const MAX_OPTION_DRAWS = 12;

export function drawFeatures(context: SwarmContext): SwarmFeature[] {
  const { subject, random } = context;
  const { kinds, usersKinds } = subject.generator;
  if (kinds.length === 0) return [];

  const disruptive = ODDS.swarmFeatures.disruptiveKind.filter((kind) => kinds.includes(kind));
  const features = [ofKind(random.pick(disruptive.length > 0 ? disruptive : kinds), context)];

  for (let more = random.pick(ODDS.swarmFeatures.extraFeatureCount); more > 0; more--) {
    const timing = random.pick(ODDS.swarmFeatures.extraFeatureTiming);
    const atPoint = {
      'leader-call': atLeadersCall,
      'event-or-system-call': atOwnPoint,
      'any-time': undefined,
    }[timing];
    const kind = random.pick([...disruptive, ...kinds, ...usersKinds]);
    features.push(atPoint?.(context) ?? ofKind(kind, context));
  }
  return features;
}

function ofKind(kind: string, context: SwarmContext): SwarmFeature {
  const { subject, random } = context;
  const drawOptions = drawFixedOptions(kind, context);
  const draw = (target: PreferredTarget) =>
    subject.generator.fault(kind, random, target, drawOptions);

  // A kind draws its own options. The first draw decides which of them this storm uses.
  let enabledOptions: string | undefined;
  return (target) => {
    for (let draws = 0; draws < MAX_OPTION_DRAWS; draws++) {
      const fault = draw(target);
      if (!fault) continue;

      enabledOptions ??= optionsOf(fault);
      if (optionsOf(fault) === enabledOptions) return [fault];
    }
    return [];
  };
}

/** Returns a generator of options that a kind's own draws rarely or never give, or undefined to use those. */
function drawFixedOptions(
  kind: string,
  { subject, random }: SwarmContext,
): ((faultRandom: FaultRandom) => Plain) | undefined {
  const losesData = !subject.isReal || subject.cluster.disk.isolated;
  const canTear = losesData && subject.own?.roles.some(({ use }) => use.usesDisk);
  if (kind === 'power-off' && canTear && ODDS.swarmFeatures.tearsWrites(random))
    return (faultRandom) => ({ host: faultRandom.host(), torn: true });
  if (kind !== 'partition') return undefined;

  // A member that is cut off only from the other daemons keeps its clients.
  const daemonHosts = hostsWithRole(subject, () => true);
  const farSide = { daemons: daemonHosts, rest: 'rest', 'as-generated': undefined }[
    random.pick(ODDS.swarmFeatures.partitionFrom)
  ];
  if (farSide === undefined || daemonHosts.length < 2) return undefined;
  return (faultRandom) => ({ between: [faultRandom.host(), farSide] });
}

function optionsOf({ step: { host: _, ...step } }: StormAction): string {
  return [...Object.keys(step), step.is].join(' ');
}

/** Strikes a leader while one of its calls is under way, or right after it has lost the response. */
function atLeadersCall(context: SwarmContext): SwarmFeature | undefined {
  const { subject, random, points } = context;
  const callKind = random.pick(['hold-call', 'lose-answer']);
  // Only a pause lets the caller go on with a stale response. After a lost one, a successor must read the damage.
  const kind = callKind === 'hold-call' ? 'pause' : 'kill';
  const isOfLeader = ({ role, state }: Point) =>
    subject.targets.roles.some((target) => target.role === role && target.leads === state);
  const drawCall = callDealer(points.filter(isOfLeader), random);
  if (!drawCall || ![callKind, kind].every((needed) => subject.kinds.includes(needed)))
    return undefined;

  const pace = paceOf(subject);
  return () => {
    const call = drawCall();
    const fault = subject.generator.fault(kind, random, { role: call.role, state: call.state });
    if (!fault || !hitsLeader(fault)) return [];

    const step = callFaultStep(callKind, { process: fault.step.process }, call);
    const link = { role: call.role, point: pointName(call) };
    const untilFired = { step: untilEvent({ event: EVENT_KIND.fired }, pace.failoverMs / 2), link };
    if (callKind === 'hold-call')
      return [{ step: { ...step, for: '10ms' }, link }, untilFired, { ...fault, link }];

    const reaction = createWaitAction(drawLogFailovers(pace, 0.01, 0.2, random));
    return [{ ...fault, kind: callKind, step, link }, untilFired, reaction, fault];
  };
}

/**
 * Returns a generator of faults that wait for a call, or undefined if this storm has none. Rare calls, such as those
 * of a takeover, come only after another fault and from any member. So each member gets the same faults in advance.
 */
export function drawCallFaults({ subject, random, points }: SwarmContext) {
  const kinds = ODDS.swarmFeatures.callFaultKind.filter((kind) => subject.kinds.includes(kind));
  const drawCall = callDealer(points, random);
  if (kinds.length === 0 || !drawCall || !ODDS.swarmFeatures.armsCallFaults(random))
    return undefined;

  const kind = random.pick(kinds);
  return (): StormAction[] =>
    unique(Array.from({ length: CALLS_AT_ONCE }, drawCall)).flatMap((call) => {
      const { role, hosts } = subject.targets.roles.find((target) => target.role === call.role)!;
      return hosts.map((host) => ({
        kind,
        step: callFaultStep(kind, { host }, call),
        victims: [{ hosts: [host], hitsOne: false, role }],
      }));
    });
}

/** Deals the remote calls among the points, each before any comes again. Most storms leave out the reads. */
function callDealer(points: readonly Point[], random: RandomStream): (() => Point) | undefined {
  const requests = uniqueBy(
    points.filter(({ kind }) => kind === 'request'),
    ({ role, name, path }) => `${role} ${name} ${path}`,
  );
  const writes = requests.filter((request) => !isRead(request));
  const calls = writes.length > 0 && ODDS.swarmFeatures.skipsReadCalls(random) ? writes : requests;
  if (calls.length === 0) return undefined;

  let left: Point[] = [];
  return () => {
    if (left.length === 0) left = random.shuffle(calls);
    return left.pop()!;
  };
}

function callFaultStep(kind: string, caller: Plain, { name: method, path }: Point): Plain {
  return { fault: kind, ...caller, method, ...(path !== '' && { path }), [IF_POSSIBLE]: true };
}

/** Crashes or pauses a member just as it reaches an event or a system call. */
function atOwnPoint(context: SwarmContext): SwarmFeature | undefined {
  const { subject, random, points } = context;
  const kinds = ['kill', 'pause', 'power-off'].filter((kind) => subject.kinds.includes(kind));
  const candidates = points.filter(({ kind }) => kind === 'event' || kind === 'system-call');
  if (kinds.length === 0 || candidates.length === 0) return undefined;

  const strike = ofKind(random.pick(kinds), context);
  return () => {
    const { kind, name, role } = random.pick(candidates);
    const trigger =
      kind === 'event'
        ? { after: { event: name } }
        : { [random.pick(['before', 'after'])]: { call: name } };
    return strike({ role, count: 'any' }).flatMap((fault) => withTrigger(fault, trigger) ?? []);
  };
}

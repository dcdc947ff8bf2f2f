/**
 * Draws the few kinds of faults, with their options, that one swarm storm uses.
 *
 * Faults hide each other's damage: a kill wipes the stale state that a pause has left. A storm that mixed every kind
 * would rarely keep such a state for long, so each storm leaves most kinds and options out (swarm testing).
 */

import type { FaultRandom } from '../../../core/plugin/declarations/storms.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Point } from '../../../core/trace/point.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import { withTrigger } from './fault-generator.ts';
import { IF_POSSIBLE, type Plain, type StormAction } from './storm.ts';
import type { PreferredTarget } from './storm-random.ts';

/** One kind of fault with one choice of options. Returns the faults of one strike, or none if it has no victim. */
export type SwarmFeature = (target: PreferredTarget) => StormAction[];

export interface SwarmContext {
  readonly subject: ScenarioUnderTest;
  readonly random: RandomStream;
  /** The distinct calls and events of the user's roles that earlier storms have shown. */
  readonly points: readonly Point[];
}

/** The kinds that take a member away from its peers. Every storm has one, or the service would never fail over. */
const DISRUPTIVE_KINDS = ['partition', 'partition', 'pause', 'kill', 'power-off'];
const CALL_KINDS = ['lose-answer', 'lose-answer', 'hold-call', 'hold-call', 'fail-call'];
/** How often a fault is drawn again to get the options that the storm has enabled. */
const MAX_OPTION_DRAWS = 12;

/** An item that is listed twice is drawn twice as often. */
export function drawFeatures(context: SwarmContext): SwarmFeature[] {
  const { subject, random } = context;
  const { kinds, usersKinds } = subject.generator;
  if (kinds.length === 0) return [];

  const disruptive = DISRUPTIVE_KINDS.filter((kind) => kinds.includes(kind));
  const features = [ofKind(random.pick(disruptive.length > 0 ? disruptive : kinds), context)];

  for (let more = random.pick([1, 1, 2]); more > 0; more--) {
    const atPoint = random.pick([atCalls, atCalls, atOwnPoint, undefined, undefined, undefined]);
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
  if (kind === 'power-off' && !subject.isReal && random.int(0, 2) === 0)
    return (faultRandom) => ({ host: faultRandom.host(), torn: true });
  if (kind !== 'partition') return undefined;

  // A member that is cut off only from the other daemons keeps its clients.
  const daemonHosts = hostsWithRole(subject, () => true);
  const farSide = random.pick([daemonHosts, daemonHosts, 'rest', undefined]);
  if (farSide === undefined || daemonHosts.length < 2) return undefined;
  return (faultRandom) => ({ between: [faultRandom.host(), farSide] });
}

function optionsOf({ step: { host: _, ...step } }: StormAction): string {
  return [...Object.keys(step), step.is].join(' ');
}

/** Disturbs the next use of a call by each member, since it is not known which of them will make it. */
function atCalls({ subject, random, points }: SwarmContext): SwarmFeature | undefined {
  const kinds = CALL_KINDS.filter((kind) => subject.kinds.includes(kind));
  const requests = points.filter(({ kind }) => kind === 'request');
  if (kinds.length === 0 || requests.length === 0) return undefined;

  const kind = random.pick(kinds);
  const calls = random.shuffle(requests).slice(0, random.int(1, requests.length));
  return () => {
    const { role, name: method, path } = random.pick(calls);
    const options = { method, ...(path !== '' && { path }) };
    const { hosts } = subject.targets.roles.find((target) => target.role === role)!;

    return hosts.map((host) => ({
      kind,
      step: { fault: kind, host, ...options, [IF_POSSIBLE]: true },
      victims: [{ hosts: [host], hitsOne: false, role }],
    }));
  };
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

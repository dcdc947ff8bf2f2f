/** Lists the storms with which every search begins: single faults, one round of each pattern, and faults at events. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import type { Point } from '../../../core/trace/point.ts';
import { OPENING_NAMES } from '../../trials/identifiers.ts';
import { Link, pointName } from '../chain/link.ts';
import { actionsBefore } from '../chain/windows.ts';
import { arrangeRealOpening } from '../real/opening.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import { mayInject, obeysRules } from './budget.ts';
import { repairWaitOf, withEnding, withEndingAfter } from './ending.ts';
import type { EventCrash } from './event-crashes.ts';
import { outageLengthMs, singleFaultMs } from './outages.ts';
import { untilFailover } from './pace.ts';
import { roundsOfEachPattern } from './rounds.ts';
import {
  type BaseStorm,
  type ChainStorm,
  createWaitAction,
  drawnFaults,
  type OpeningStorm,
  openingStorm,
  type Storm,
  type StormAction,
  stormFaults,
  untimed,
} from './storm.ts';
import type { PreferredTarget, TargetRole } from './storm-random.ts';

/** A member that is cut off from its peers still has its clients, so it can do the most harm. */
const SINGLE_FAULTS = ['partition', 'pause', 'kill'];

export interface OpeningContext {
  readonly subject: ScenarioUnderTest;
  readonly random: RandomStream;
  /** The storm without a fault, and its points. */
  readonly calm: { readonly storm: Storm; readonly points: readonly Point[] };
  /** The crashes at the custom events of that storm. */
  readonly crashes: readonly EventCrash[];
  /** Returns a storm that is ready for its first fault. */
  baseStorm(): BaseStorm;
}

interface Member {
  readonly target: TargetRole;
  /** Undefined if the member cannot be selected by state. */
  readonly state: string | undefined;
}

interface NamedFault {
  readonly fault: StormAction;
  readonly opening: string;
}

/** The seed decides only the details, such as which follower is hit. Storms that the rules forbid are left out. */
export function listOpening(context: OpeningContext): OpeningStorm[] {
  const { subject, random } = context;
  const singleFaultStorms = membersOf(subject).flatMap((member) =>
    SINGLE_FAULTS.flatMap((kind) => drawFaults(kind, member, subject, random)).map((fault) =>
      singleFault(fault, context),
    ),
  );
  const candidates = [
    ...singleFaultStorms,
    ...rounds(context),
    ...killsAfterCommands(context),
    ...crashesAtEvents(context),
    ...outagesAtEvents(context),
    ...cutsOfShards(context),
  ];
  const allowed = candidates.filter((storm) => obeysRules(storm, subject));
  const storms = uniqueBy(allowed, ({ opening }) => opening);
  return subject.isReal ? arrangeRealOpening(storms, context.baseStorm(), subject, random) : storms;
}

/** Real storms are too few to hit each of several leaders by chance, so every member of such a role is cut off in turn. */
function cutsOfShards(context: OpeningContext): OpeningStorm[] {
  const { subject, random } = context;
  if (!subject.isReal || !subject.own) return [];

  return subject.own.roles
    .filter(({ hasOneLeader }) => !hasOneLeader)
    .flatMap((target) => drawFaults('partition', { target, state: undefined }, subject, random))
    .map((fault) => singleFault(fault, context));
}

/** One member of each role in each state that lasts, leaders first. Chains reach the transient states. */
function membersOf({ own, targets }: ScenarioUnderTest): Member[] {
  const members = (own ?? targets).roles.flatMap((target): Member[] =>
    target.settledStates.length > 0
      ? target.settledStates.map((state) => ({ target, state }))
      : [{ target, state: undefined }],
  );
  const leads = ({ target, state }: Member) => state !== undefined && state === target.leads;
  return [...members.filter(leads), ...members.filter((member) => !leads(member))];
}

function singleFault(
  { fault, opening }: NamedFault,
  { subject, baseStorm }: OpeningContext,
): OpeningStorm {
  const base = baseStorm();
  const wait = createWaitAction(singleFaultMs(subject));
  const storm = openingStorm(opening, base, [fault, wait]);
  // After a fault in the user's timeline, the service may have no member to spare.
  const loss = stormFaults(base).length === 0 ? survivableLoss(fault, subject) : undefined;
  // A real member can crash some time after its restart, and the other storms end too soon to see that.
  const longerWatch = subject.isReal &&
    fault.kind === 'kill' && {
      paced: { repair: formatDuration(SHORT_WATCH_US) },
      watchesRestart: true,
    };
  return { ...withEndingAfter(loss, storm, subject), ...relapseWatch(subject), ...longerWatch };
}

/**
 * The checks of a storm get no watch, which would multiply its cost. The storms of a built-in system wait 20 s after
 * healing instead. Those of a user's own service end within a failover, so its single faults wait for a relapse.
 */
function relapseWatch({ own, isReal }: ScenarioUnderTest): Pick<OpeningStorm, 'paced'> {
  return own && !isReal ? { paced: { repair: formatDuration(SHORT_WATCH_US) } } : {};
}

/** Returns one fault, or one for each allowed host if the members differ and no state may select among them. */
function drawFaults(
  kind: string,
  { target, state }: Member,
  subject: ScenarioUnderTest,
  random: RandomStream,
): NamedFault[] {
  const { generator, targets } = subject;
  const { role, hosts, leads, settledStates } = target;
  const peers = hostsWithRole(subject, () => true);
  const isCut = kind === 'partition';
  if (!generator.kinds.includes(kind) || (isCut && peers.length < 2)) return [];

  const draw = (preferred: PreferredTarget, opening: string): NamedFault[] => {
    const fault = generator.fault(kind, random, preferred, (faultRandom) =>
      isCut ? { between: [faultRandom.host(), peers] } : faultRandom.process(),
    );
    return fault && obeysRules({ actions: [fault] }, subject)
      ? [{ fault: untimed(fault), opening }]
      : [];
  };

  // The host of the clients must not be cut off.
  const allowed = hosts.filter((host) => !isCut || targets.hosts.includes(host));
  if (state !== undefined && allowed.length === hosts.length) {
    const byState = draw({ role, state }, OPENING_NAMES.singleFault(kind, state, role));
    if (byState.length > 0) return byState;
  }

  const name = OPENING_NAMES.singleFault(kind, undefined, role);
  if (leads !== undefined || settledStates.length > 1)
    return allowed.flatMap((host) => draw({ role, host }, OPENING_NAMES.onHost(name, host)));

  return random
    .shuffle(allowed)
    .flatMap((host) => draw({ role, host }, name))
    .slice(0, 1);
}

/**
 * Returns the matching fault that the service must survive, if any. A partition counts only for real programs: the
 * member stays reachable by its clients, and a plugin's clients are not required to fail over to another member.
 */
function survivableLoss(
  { kind, victims }: StormAction,
  { lasting, isReal }: ScenarioUnderTest,
): StormAction | undefined {
  const { role, hosts } = victims![0]!;
  const similarLosses = lasting.filter(
    (loss) => loss.kind === kind && loss.victims![0]!.role === role,
  );
  const losses = hosts.map((host) =>
    similarLosses.find((loss) => loss.victims![0]!.hosts.includes(host)),
  );
  const mustBeSurvived = (kind !== 'partition' || isReal) && !losses.includes(undefined);
  return mustBeSurvived ? losses[0] : undefined;
}

function rounds({ subject, random, baseStorm }: OpeningContext): OpeningStorm[] {
  return roundsOfEachPattern(subject, random).map(({ pattern, role, actions }) => {
    const storm = openingStorm(OPENING_NAMES.round(pattern, role), baseStorm(), actions);
    return withEnding(storm, subject, [], random);
  });
}

/**
 * A command such as a switchover gives one member a task, and the others may wait for it. Which one is not known, so
 * the storms of a command are the same up to the kill: with different seeds, each could miss that member.
 */
function killsAfterCommands({ subject, random, baseStorm }: OpeningContext): OpeningStorm[] {
  const { own, generator, registry, lasting } = subject;
  if (!own || !generator.kinds.includes('kill')) return [];

  const commandKinds = generator.usersKinds.filter((kind) => !registry.faults.has(kind));
  const members = own.roles
    .filter(({ leads }) => leads)
    .flatMap(({ role, hosts }) => hosts.map((host) => ({ role, host })));

  return commandKinds.flatMap((kind) => {
    const base = baseStorm();
    const command = generator.fault(kind, random)!;

    return members.map((member) => {
      const kill = untimed(generator.fault('kill', random, member)!);
      // Only a fault of a single process counts as a survivable loss.
      const { roles } = subject.cluster.hosts.find(({ name }) => name === member.host)!;
      const isSingle = roles.filter((role) => role === member.role).length === 1;
      const loss = isSingle ? { ...kill, step: { ...kill.step, process: member.role } } : kill;

      // A service that has just started may have no member that could take over, and would ignore the command.
      const actions = [untilFailover(own.pace), command, loss, untilFailover(own.pace)];
      const name = OPENING_NAMES.killAfterCommand(kind, member.role);
      const opening = OPENING_NAMES.onHost(name, member.host);
      return withEnding(openingStorm(opening, base, actions), subject, lasting, random);
    });
  });
}

function crashesAtEvents({ subject, crashes }: OpeningContext): OpeningStorm[] {
  return crashes.map(({ name, storm }) => {
    const crash: OpeningStorm = { ...storm, kind: 'opening', opening: name };
    return withEnding(crash, subject, subject.lasting, new RandomStream(storm.seed, name));
  });
}

/**
 * Work that has just begun often has a timeout or a limit on retries, which only an outage at that moment exhausts.
 * If a coordinator is cut off after it has decided, its own retries run out. If it is paused, its peers' timeouts do.
 */
function outagesAtEvents({ subject, random, calm }: OpeningContext): OpeningStorm[] {
  const outageMs = outageLengthMs(subject);
  if (!subject.own || outageMs === 0) return [];

  const events = uniqueBy(
    calm.points.filter((point) => isOwnEvent(point, subject)),
    (point) => `${point.role} ${pointName(point)}`,
  );

  return ['partition', 'pause'].flatMap((kind) =>
    events.flatMap((point): OpeningStorm | [] => {
      const link = new Link(subject, actionsBefore(calm.storm, point), point, random);
      if (kind === 'partition') link.strike(link.cut(point.host, []));
      else link.strikeInside(link.ofProcess(kind, point));
      if (!drawnFaults(link).every((fault) => mayInject(fault, subject))) return [];

      const actions = [...link.actions, createWaitAction(outageMs)];
      const opening = OPENING_NAMES.outage(kind, pointName(point), point.role);
      return { ...calm.storm, kind: 'opening', opening, actions, outageMs, paced: undefined };
    }),
  );
}

/** Shortens an outage at an event to the length of a single fault. Most bugs at an event need no more. */
export function briefOutage(
  { subject: index, seed, uptimeUs, keys, actions }: OpeningStorm,
  subject: ScenarioUnderTest,
): ChainStorm {
  const briefActions = actions.with(-1, createWaitAction(singleFaultMs(subject)));
  const paced = repairWaitOf(subject);
  return { kind: 'chain', subject: index, seed, uptimeUs, keys, actions: briefActions, paced };
}

/**
 * Whether the point is a state change or a custom plugin's event, as opposed to a built-in event such as
 * `node/printed`.
 */
function isOwnEvent({ kind, name }: Point, { registry }: ScenarioUnderTest): boolean {
  return kind === 'state' || (kind === 'event' && !areBuiltIn([registry.events.get(name)!.plugin]));
}

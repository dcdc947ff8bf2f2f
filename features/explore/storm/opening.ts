/** Lists the storms with which every search begins: single faults, one round of each pattern, and outages at events. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Point } from '../../../core/diagnosis/trace/point.ts';
import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import { OPENING_NAMES } from '../../trials/identifiers.ts';
import { Link, pointName } from '../chain/link.ts';
import { actionsBefore } from '../chain/windows.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import { mayInject, obeysRules } from './budget.ts';
import { withEnding, withEndingAfter } from './ending.ts';
import { outageLengthMs, singleFaultMs } from './outages.ts';
import { roundsOfEachPattern } from './rounds.ts';
import {
  createWaitAction,
  drawnFaults,
  type Storm,
  type StormAction,
  stormFaults,
  untimed,
} from './storm.ts';
import { mayHit, type TargetRole } from './storm-random.ts';

/** A member that is cut off from its peers still has its clients, so it can do the most harm. */
const SINGLE_FAULTS = ['partition', 'pause', 'kill'];

export interface OpeningStorm extends Storm {
  readonly opening: string;
}

export interface OpeningContext {
  readonly subject: ScenarioUnderTest;
  readonly random: RandomStream;
  /** The storm without a fault, and its points. */
  readonly calm: { readonly storm: Storm; readonly points: readonly Point[] };
  /** Returns a storm that is ready for its first fault. */
  baseStorm(): Storm;
}

interface Member {
  readonly target: TargetRole;
  /** Undefined if no state can select it. */
  readonly state: string | undefined;
}

/** The seed decides only the details, such as which follower is hit. Storms that the rules forbid are left out. */
export function listOpening(context: OpeningContext): OpeningStorm[] {
  const { subject } = context;
  const singles = membersOf(subject).flatMap((member) =>
    SINGLE_FAULTS.flatMap((kind) => singleFault(kind, member, context) ?? []),
  );
  const all = [...singles, ...rounds(context), ...outagesAtEvents(context)];
  const allowed = all.filter((storm) => obeysRules(storm, subject));
  return uniqueBy(allowed, ({ opening }) => opening);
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
  kind: string,
  member: Member,
  { subject, random, baseStorm }: OpeningContext,
): OpeningStorm | undefined {
  const fault = drawFault(kind, member, subject, random);
  if (!fault) return undefined;
  const base = baseStorm();
  const wait = createWaitAction(singleFaultMs(subject));
  const storm = { ...base, actions: [...base.actions, fault, wait] };
  // After a fault in the user's timeline, the service may have no member to spare.
  const loss = stormFaults(base).length === 0 ? survivableLoss(fault, subject) : undefined;
  const state = fault.victims![0]!.selectedBy?.state;
  const opening = OPENING_NAMES.singleFault(kind, state, member.target.role);
  // A real member can crash some time after its restart, and the other storms end too soon to see that.
  const watch = subject.isReal &&
    kind === 'kill' && { paced: { repair: formatDuration(SHORT_WATCH_US) } };
  return { ...withEndingAfter(loss, storm, subject), ...watch, opening };
}

function drawFault(
  kind: string,
  { target, state }: Member,
  subject: ScenarioUnderTest,
  random: RandomStream,
): StormAction | undefined {
  const { generator, targets } = subject;
  const peers = hostsWithRole(subject, () => true);
  const isCut = kind === 'partition';
  if (!generator.kinds.includes(kind) || (isCut && peers.length < 2)) return undefined;
  const { role, hosts } = target;
  // A state could select a spared host, or cut off that of the clients. A named host then stands for the role.
  const isByState =
    state !== undefined && (!isCut || hosts.every((host) => targets.hosts.includes(host)));
  const byHost = random.shuffle(hosts).map((host) => ({ role, host }));
  for (const preferred of [...(isByState ? [{ role, state }] : []), ...byHost]) {
    const fault = generator.fault(kind, random, preferred, (dice) =>
      isCut ? { between: [dice.host(), peers] } : dice.process(),
    );
    if (fault && mayHit(fault.victims![0]!, target) && obeysRules({ actions: [fault] }, subject))
      return untimed(fault);
  }
  return undefined;
}

/** A partition leaves the member with its clients. A plugin's need not turn to another, but those of a real program do. */
function survivableLoss(
  { kind, victims }: StormAction,
  { lasting, isReal }: ScenarioUnderTest,
): StormAction | undefined {
  const { role, hosts } = victims![0]!;
  const alike = lasting.filter((loss) => loss.kind === kind && loss.victims![0]!.role === role);
  const losses = hosts.map((host) => alike.find((loss) => loss.victims![0]!.hosts.includes(host)));
  return (kind !== 'partition' || isReal) && !losses.includes(undefined) ? losses[0] : undefined;
}

function rounds({ subject, random, baseStorm }: OpeningContext): OpeningStorm[] {
  return roundsOfEachPattern(subject, random).map(({ pattern, role, actions }) => {
    const base = baseStorm();
    const storm = { ...base, actions: [...base.actions, ...actions] };
    const opening = OPENING_NAMES.round(pattern, role);
    return { ...withEnding(storm, subject, [], random), opening };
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
    events.flatMap((point) => {
      const link = new Link(subject, actionsBefore(calm.storm, point), point, random);
      if (kind === 'partition') link.strike(link.cut(point.host, []));
      else link.strikeInside(link.ofProcess(kind, point));
      if (!drawnFaults(link).every((fault) => mayInject(fault, subject))) return [];
      const { paced: _, ...base } = calm.storm;
      const actions = [...link.actions, createWaitAction(outageMs)];
      const opening = OPENING_NAMES.outage(kind, pointName(point), point.role);
      return { ...base, actions, outageMs, opening };
    }),
  );
}

/** The events of a program, such as `node/printed`, are Quorate's. Only its changes of state are its own. */
function isOwnEvent({ kind, name }: Point, { registry }: ScenarioUnderTest): boolean {
  return kind === 'state' || (kind === 'event' && !areBuiltIn([registry.events.get(name)!.plugin]));
}

/** Whether a daemon has joined its cluster. A worker keeps its last state when its master forgets it, so the master decides. */

import type { CheckWorld, ProcessView } from './world.ts';

/**
 * Says why the current master does not count the process as a member, in words that can follow "is". Undefined if it
 * does, if the role declares no master, or if none leads, which is a defect of the master's role.
 */
export function whyNotJoined(process: ProcessView, world: CheckWorld): string | undefined {
  const joins = world.roles.get(process.program)?.joins;
  if (!joins) return undefined;

  const leaders = leadersOf(joins.master, world);
  if (joins.by === 'rank') return whyBehind(process, leaders, world);

  const countsProcess = (master: ProcessView) =>
    world.countsAsLive?.(master, process.program, process.host);
  const groups = mastersByGroup(process, joins.master, leaders, world);
  const unjoinedGroup = groups.find(
    (masters) => masters.length > 0 && !masters.some(countsProcess),
  );
  const [unaware] = unjoinedGroup ?? [];
  return unaware && `not a live member for the ${unaware.program} on ${unaware.host}`;
}

/** Returns the role of the master that must count the process, if none leads and no standby counts it. */
export function missingMaster(
  { program, host }: ProcessView,
  world: CheckWorld,
): string | undefined {
  const joins = world.roles.get(program)?.joins;
  if (!joins || joins.by === 'rank') return undefined;
  if (leadersOf(joins.master, world).length > 0) return undefined;

  const standbys = world.processes(joins.master);
  return standbys.some((candidate) => world.countsAsLive?.(candidate, program, host))
    ? undefined
    : joins.master;
}

/**
 * Returns the master that has replaced this one, if it still calls itself the leader. It was replaced if it cannot act
 * while another of its group can, or if members join by rank and the other has a higher one.
 */
export function successorOf(process: ProcessView, world: CheckWorld): ProcessView | undefined {
  const { program, host, rank, state = '' } = process;
  const { standing = {}, joins } = world.roles.get(program) ?? {};
  if (standing[state] !== 'leads' || !isMasterRole(program, world)) return undefined;

  const group = world.groupsOf(program).find(({ hosts }) => hosts.includes(host));
  const outranks = (other: ProcessView) => joins?.by === 'rank' && rank !== 0 && other.rank > rank;
  return leadersOf(program, world).find(
    (other) =>
      other.host !== host &&
      group?.hosts.includes(other.host) &&
      (outranks(other) || !world.leads(process)),
  );
}

export function isMasterRole(role: string, world: CheckWorld): boolean {
  return [...world.roles.values()].some(({ joins }) => joins?.master === role);
}

/** A deposed leader keeps its state for a while, and its list is out of date. */
function leadersOf(role: string, world: CheckWorld): readonly ProcessView[] {
  const { standing = {} } = world.roles.get(role) ?? {};
  const claimants = world.processes(role).filter(({ state = '' }) => standing[state] === 'leads');
  return claimants.length > 1 ? claimants.filter((candidate) => world.leads(candidate)) : claimants;
}

/**
 * A worker must join each group that it has published, such as a nameservice, and each whose leader has once counted
 * it. Without a group, any leader will do.
 */
function mastersByGroup(
  { published, program, host }: ProcessView,
  role: string,
  leaders: readonly ProcessView[],
  world: CheckWorld,
): (readonly ProcessView[])[] {
  const groups = (published.leaders ?? []).flatMap((wanted) =>
    wanted.role === role && wanted.group !== undefined ? wanted.group : [],
  );
  if (groups.length === 0) return [leaders];

  const formerMasters = leaders.filter((leader) => world.hasCounted?.(leader, program, host));
  const required = new Set([...groups, ...formerMasters.map((leader) => leader.published.group)]);
  return [...required].map((group) => leaders.filter((leader) => leader.published.group === group));
}

/** A voter that missed an election goes on calling itself a follower, until its old connection times out. */
function whyBehind(
  process: ProcessView,
  leaders: readonly ProcessView[],
  world: CheckWorld,
): string | undefined {
  const { program, host, rank, state = '' } = process;
  const { rankIs = 'rank', standing = {} } = world.roles.get(program)!;
  const hasReportedRank = rank !== 0;
  // A second leader is a defect of its own.
  if (!hasReportedRank || standing[state] === 'leads') return undefined;

  const group = world.groupsOf(program).find(({ hosts }) => hosts.includes(host));
  const ahead = leaders.find((leader) => group?.hosts.includes(leader.host) && leader.rank > rank);
  return (
    ahead && `still in ${rankIs} ${rank}, while ${ahead.host} leads in ${rankIs} ${ahead.rank}`
  );
}

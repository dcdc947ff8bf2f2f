/** What `cluster: led` and the measures of failovers share. `world.leads` decides for both which process leads. */

import {
  type CheckWorld,
  defineMeasure,
  type HostPlan,
  type Period,
  type ProcessView,
  type Verdict,
} from '../../core/plugin/index.ts';
import {
  Absence,
  blocksNewConnections,
  doubtOf,
  hostPlan,
  msg,
  type QuorumWorld,
  type RoleGroup,
  type Text,
} from '../../core/plugin/internal.ts';

type EventPlace = ProcessView['changed'];

export interface Leadership {
  readonly absence: Absence;
  /** Each time without a leader that has ended, with the events by which new leaders took over. */
  readonly gaps: (Period & { readonly endedBy: readonly EventPlace[] })[];
  vacantSince: number | undefined;
  /** The last changes of the last leaders. */
  known: readonly EventPlace[];
}

/** Defines the longest time in which a group of the role had no leader. `leader` names such a process in reports. */
export function timeWithoutLeader(role: string, about: string, leader: string) {
  return defineMeasure<Leadership>({
    about,
    unit: 'duration',
    start: () => ({ absence: new Absence(), gaps: [], vacantSince: 0, known: [] }),
    on: {},
    tracked: true,
    onChange(state, world, time) {
      const leaders = world.processes(role).filter((view) => world.leads(view));
      const holders = holdersOf(leaders, world.groupsOf(role));
      state.absence.heldBy(holders, time);

      if (holders.length === 0) state.vacantSince ??= time;
      else recordLeaders(state, leaders, time);
    },
    evidence: endOfLongestGap,
    value: ({ absence }, periods, now) => absence.measure(periods, now),
    takeover: { of: leader, last: ({ absence }) => absence.takeover },
  });
}

/** Who holds the role: nobody unless every group has a leader. The leaders of several groups hold it together. */
function holdersOf(leaders: readonly ProcessView[], groups: readonly RoleGroup[]): string[] {
  const hosts = leaders.map(({ host }) => host);
  const hasLeader = (group: RoleGroup) => hosts.some((host) => group.hosts.includes(host));

  if (!groups.every(hasLeader)) return [];
  return groups.length > 1 ? [hosts.join(', ')] : hosts;
}

/** Remembers the leaders, and ends the current gap if there is one. */
function recordLeaders(state: Leadership, leaders: readonly ProcessView[], timeUs: number): void {
  const changes = leaders.map(({ changed }) => changed);

  if (state.vacantSince !== undefined) {
    // A leader that is only in reach again has no event of its own for that.
    const endedBy = changes.filter((change) => !state.known.some((old) => isSame(old, change)));
    state.gaps.push({ from: state.vacantSince, to: timeUs, endedBy });
  }

  state.vacantSince = undefined;
  state.known = changes;
}

/** Empty while that gap lasts. A report then starts from the daemons that are stuck. */
function endOfLongestGap(
  { absence, gaps }: Leadership,
  periods: readonly Period[],
): readonly EventPlace[] {
  const longestUs = absence.longest(periods);
  const isLongest = (gap: Period) =>
    periods.some(({ from, to }) => Math.min(gap.to, to) - Math.max(gap.from, from) === longestUs);
  return longestUs > 0 ? (gaps.find(isLongest)?.endedBy ?? []) : [];
}

function isSame(a: EventPlace, b: EventPlace): boolean {
  return a.hostIndex === b.hostIndex && a.sequence === b.sequence;
}

/** Whether the leader reaches its quorum only through connections that it may have closed. */
export function mayBeLockedOut(leader: ProcessView, world: QuorumWorld): boolean {
  const { quorum } = world.roles.get(leader.program) ?? {};
  const rules = world.linkRules();
  if (!quorum?.needsNewConnections || !rules.some(({ blocksNew }) => blocksNew)) return false;
  const reaches: QuorumWorld['reaches'] = (from, to, port = 0) =>
    from === to || (world.reaches(from, to, port) && !blocksNewConnections(rules, from, to, port));
  return !quorum.isInReach(leader, Object.create(world, { reaches: { value: reaches } }));
}

/** Says where each role has a working leader. */
export function describeLeaders(world: CheckWorld): Text[] {
  return [...world.roles].flatMap(([role, { standing = {} }]) => {
    if (!Object.values(standing).includes('leads')) return [];
    const hosts = world.processes(role).flatMap((one) => (world.leads(one) ? one.host : []));
    return hosts.length > 0 ? msg`[saw-leads] ${role} leads on ${hosts.join(', ')}` : [];
  });
}

/** Explains why these leaders cannot write, if one reaches enough members but they are out of sync. */
export function lagOf(leaders: readonly ProcessView[], world: QuorumWorld): Text | undefined {
  return leaders.flatMap(
    (one) => world.roles.get(one.program)?.quorum?.describeLag?.(one, world) ?? [],
  )[0];
}

/** The last changes of the members whose loss has cost these leaders their quorum. */
export function lossesOf(leaders: readonly ProcessView[], world: CheckWorld): EventPlace[] {
  return leaders.flatMap((leader) => {
    const { quorum } = world.roles.get(leader.program) ?? {};
    if (leader.stopped || !quorum?.lostMembers || quorum.isInReach(leader, world)) return [];
    return quorum
      .lostMembers(leader, world)
      .flatMap(({ role, host }) => world.lastChange(role, host) ?? []);
  });
}

/** The doubt about a check that counts leaders of which none can act. */
export function deposedDoubt(leaders: readonly ProcessView[], meant: boolean): Verdict['doubt'] {
  return doubtOf(meant, {
    kind: 'powerless-leaders',
    role: leaders[0]!.program,
    hosts: leaders.map(({ host }) => host),
  });
}

export function planOf({ cluster }: QuorumWorld, host: string): HostPlan {
  return hostPlan(cluster, host);
}

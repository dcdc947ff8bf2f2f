/** How an operator decides from commands whether a cluster is led, whole, redundant or serving. */

import { when } from '../../draw/dice.ts';
import { type Cluster, hostsOf, type Role } from '../../draw/model.ts';
import {
  combined,
  dataNodes,
  epochOn,
  fromActive,
  hbaseStatus,
  isInSafeMode,
  mapped,
  nodeManagers,
  type OutputOf,
  ofEach,
  processState,
  type Reading,
  roleState,
  weakBlocks,
  writes,
} from './readings.ts';

/** Something that the operator has found wrong. */
export interface Complaint {
  readonly role: Role;
  readonly host?: string;
  readonly what:
    | 'not running'
    | 'silent'
    | 'not ready'
    | 'old epoch'
    | 'not listed'
    | 'no leader'
    | 'several leaders'
    | 'no quorum'
    | 'no spare'
    | 'safe mode'
    | 'lacks replicas'
    | 'in transition'
    | 'refused'
    | 'disabled'
    | 'hangs';
}

export type Complaints = Reading<Complaint[]>;

const LEADING_ROLES: readonly Role[] = ['QuorumPeerMain', 'NameNode', 'ResourceManager', 'HMaster'];
export const MASTERS: Partial<Record<Role, Role>> = {
  DataNode: 'NameNode',
  NodeManager: 'ResourceManager',
  HRegionServer: 'HMaster',
};
const LEADING_STATES: readonly unknown[] = ['leader', 'standalone', 'active'];
const UNREADY_STATES: readonly unknown[] = ['looking', 'read-only', 'initializing'];
const LIVE_NODE_STATES: readonly string[] = ['RUNNING', 'DECOMMISSIONING', 'UNHEALTHY'];

function allOf(parts: readonly Complaints[]): Complaints {
  return combined(parts, (outputOf) => parts.flatMap((part) => part.from(outputOf) ?? []));
}

/** Complains unless the reading is true. No answer is a complaint of its own. */
function unless(isFine: Reading<boolean>, complaint: Complaint): Complaints {
  return combined([isFine], (outputOf) => {
    const answer = isFine.from(outputOf);
    if (answer === undefined) return [{ ...complaint, what: 'silent' }];
    return answer ? [] : [complaint];
  });
}

function statesOf(cluster: Cluster, role: Role): Reading<(string | undefined)[]> {
  return ofEach(hostsOf(cluster, role).map((host) => roleState(cluster, role, host)!));
}

function leadingRoles({ roles }: Cluster): Role[] {
  return LEADING_ROLES.filter((role) => roles.includes(role));
}

function votersOf({ hosts }: Cluster, role: Role): string[] {
  const isVoter = (isObserver?: boolean) => role !== 'QuorumPeerMain' || !isObserver;
  return hosts
    .filter(({ roles, isObserver }) => roles.includes(role) && isVoter(isObserver))
    .map(({ name }) => name);
}

export function notLed(cluster: Cluster): Complaints {
  const leaderless = leadingRoles(cluster).map((role) => withoutLeader(cluster, role));
  const withoutQuorum = (['QuorumPeerMain', 'JournalNode'] as const)
    .filter((role) => cluster.roles.includes(role))
    .map((role) => unless(hasRunning(cluster, role, 'majority'), { role, what: 'no quorum' }));
  const controllers = when(cluster.hasControllers, 'DFSZKFailoverController' as const).map((role) =>
    unless(hasRunning(cluster, role, 'one'), { role, what: 'no leader' }),
  );

  return allOf([...leaderless, ...withoutQuorum, ...controllers]);
}

/** A daemon that runs but does not answer may be the leader, so that is another complaint. */
function withoutLeader(cluster: Cluster, role: Role): Complaints {
  const hosts = hostsOf(cluster, role);
  const states = statesOf(cluster, role);
  const processes = ofEach(hosts.map((host) => processState(host, role)));

  return combined([states, processes], (outputOf): Complaint[] => {
    const [answers, seen] = [states.from(outputOf)!, processes.from(outputOf)!];
    if (answers.some((state) => LEADING_STATES.includes(state))) return [];
    const silent = hosts.filter((_, at) => !answers[at] && seen[at] && seen[at] !== 'gone');
    if (silent.length === 0) return [{ role, what: 'no leader' }];
    return silent.map((host) => ({ role, host, what: 'silent' }));
  });
}

function hasRunning(cluster: Cluster, role: Role, needs: 'one' | 'majority'): Reading<boolean> {
  const voters = votersOf(cluster, role);
  return mapped(ofEach(voters.map((host) => processState(host, role))), (states) => {
    const running = states.filter((state) => state === 'running').length;
    return running > (needs === 'one' ? 0 : voters.length / 2);
  });
}

export function notWhole(cluster: Cluster): Complaints {
  const unready = cluster.roles.flatMap((role) =>
    hostsOf(cluster, role).map((host) => unlessRetired(cluster, role, host)),
  );
  const severalLeaders = leadingRoles(cluster).map((role) =>
    unless(
      mapped(
        statesOf(cluster, role),
        (states) => states.filter((state) => LEADING_STATES.includes(state)).length < 2,
      ),
      { role, what: 'several leaders' },
    ),
  );

  return allOf([notLed(cluster), ...unready, ...severalLeaders]);
}

/** Nobody expects a decommissioned worker to run. */
function unlessRetired(cluster: Cluster, role: Role, host: string): Complaints {
  const unready = notReady(cluster, role, host);
  const retired = isRetired(cluster, role, host, ['Decommissioned']);
  if (!retired) return unready;
  return combined([unready, retired], (outputOf) =>
    retired.from(outputOf) ? [] : unready.from(outputOf),
  );
}

/** @param adminStates those in which a DataNode counts as retired */
function isRetired(
  cluster: Cluster,
  role: Role,
  host: string,
  adminStates: readonly string[],
): Reading<boolean> | undefined {
  if (role === 'DataNode')
    return mapped(fromActive(cluster, 'NameNode', dataNodes), (nodes) =>
      nodes.some((node) => node.host === host && adminStates.includes(node.adminState)),
    );
  if (role !== 'NodeManager') return undefined;

  return mapped(nodeManagers(), (nodes) => {
    const states = nodes.filter((node) => node.host === host).map(({ state }) => state);
    return states.includes('DECOMMISSIONED') && !states.some((s) => LIVE_NODE_STATES.includes(s));
  });
}

export function notReady(cluster: Cluster, role: Role, host: string): Complaints {
  const state = roleState(cluster, role, host);
  const listed = isListed(cluster, role, host);
  const master = MASTERS[role];
  const isVoter = role === 'QuorumPeerMain' && cluster.counts[role] > 1;
  const isRunning = mapped(processState(host, role), (seen) => seen === 'running');
  const isReady = state && mapped(state, (seen) => !UNREADY_STATES.includes(seen));

  return allOf([
    unless(isRunning, { role, host, what: 'not running' }),
    ...(isReady ? [unless(isReady, { role, host, what: 'not ready' })] : []),
    ...(listed ? [unless(listed, { role, host, what: 'not listed' })] : []),
    ...(master ? [withoutLeader(cluster, master)] : []),
    ...when(isVoter, unless(hasLeadersEpoch(cluster, host), { role, host, what: 'old epoch' })),
  ]);
}

/** Whether the worker's master lists it as live. Undefined for a role without a master. */
function isListed(cluster: Cluster, role: Role, host: string): Reading<boolean> | undefined {
  switch (role) {
    case 'DataNode':
      return mapped(fromActive(cluster, 'NameNode', dataNodes), (nodes) =>
        nodes.some((node) => node.host === host && node.isLive),
      );
    case 'NodeManager':
      return mapped(nodeManagers(), (nodes) =>
        nodes.some((node) => node.host === host && LIVE_NODE_STATES.includes(node.state)),
      );
    case 'HRegionServer':
      return mapped(hbaseStatus(), ({ liveServers }) => liveServers.includes(host));
    default:
      return undefined;
  }
}

function hasLeadersEpoch(cluster: Cluster, host: string): Reading<boolean> {
  const hosts = hostsOf(cluster, 'QuorumPeerMain');
  const states = statesOf(cluster, 'QuorumPeerMain');

  return combined([states, ...hosts.map(epochOn)], (outputOf: OutputOf) => {
    const own = epochOn(host).from(outputOf);
    if (own === undefined) return undefined;
    const leaders = hosts.filter((_, at) => states.from(outputOf)![at] === 'leader');
    return leaders.every((leader) => (epochOn(leader).from(outputOf) ?? 0) <= own);
  });
}

export function notRedundant(cluster: Cluster): Complaints {
  const not = (source: Reading<boolean>) => mapped(source, (value) => !value);
  const inSafeMode = hostsOf(cluster, 'NameNode').map((host) =>
    unless(not(isInSafeMode(host)), { role: 'NameNode', host, what: 'safe mode' }),
  );
  const isSettled = mapped(hbaseStatus(), ({ regionsInTransition }) => regionsInTransition === 0);

  return allOf([
    notWhole(cluster),
    ...inSafeMode,
    ...cluster.roles.map((role) => unless(hasSpare(cluster, role), { role, what: 'no spare' })),
    ...when(
      cluster.hasHdfs,
      unless(
        mapped(weakBlocks(), ({ length }) => length === 0),
        { role: 'NameNode', what: 'lacks replicas' },
      ),
    ),
    ...when(cluster.hasHBase, unless(isSettled, { role: 'HMaster', what: 'in transition' })),
  ]);
}

/** A role with a single daemon is not meant to have a spare. */
function hasSpare(cluster: Cluster, role: Role): Reading<boolean> {
  const hosts = votersOf(cluster, role);
  const isQuorum = role === 'QuorumPeerMain' || role === 'JournalNode';
  const outOfService = ['Decommissioned', 'In maintenance'];
  const retired = ofEach(
    hosts.flatMap((host) => isRetired(cluster, role, host, outOfService) ?? []),
  );

  return mapped(retired, (answers) => {
    const inService = hosts.length - answers.filter(Boolean).length;
    return isQuorum ? hosts.length !== 2 : inService >= Math.min(hosts.length, 2);
  });
}

export function notServing(cluster: Cluster): Complaints {
  const roles = leadingRoles(cluster);
  return mapped(ofEach(writes(cluster)), (results) =>
    results.flatMap((result, at) =>
      result === 'written' ? [] : { role: roles[at]!, what: result! },
    ),
  );
}

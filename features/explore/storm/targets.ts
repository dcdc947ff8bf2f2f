/** Finds the targets of faults in a cluster, and the faults that it should survive without being healed. */

import { compact, unique } from '../../../core/base/util/lists.ts';
import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Nemesis } from '../../../core/scenario/nemesis.ts';
import { findSinglePoints } from '../../../core/scenario/single-points.ts';
import { ENDED_STATE, type RunCoverage } from '../../../core/trace/coverage.ts';
import { IF_POSSIBLE } from './step.ts';
import type { StormAction, Victim } from './storm.ts';
import type { FaultTargets, TargetRole } from './storm-random.ts';

/**
 * Finds the hosts, roles and ports that faults may target. `hosts` omits `clients`, the workloads' hosts, which must
 * stay up to report results. `coverage` is that of the fault-free run.
 */
export function findFaultTargets(
  cluster: ClusterPlan,
  registry: Registry,
  nemesis: Nemesis,
  clients: readonly string[],
  coverage: RunCoverage | undefined,
): FaultTargets {
  const roles: TargetRole[] = [];
  for (const [role, { definition }] of registry.roles) {
    const deployedHosts = hostsRunning(role, cluster);
    const hosts = deployedHosts.filter((host) => mayTarget(host, role, nemesis));
    if (hosts.length === 0) continue;

    const reached = reachedStates(role, coverage);
    // A fault that selects by state could hit any of the role's hosts, so all of them must be allowed.
    const states = hosts.length === deployedHosts.length ? reached : [];
    roles.push({
      role,
      hosts,
      states,
      settledStates: states.filter((state) => isFinalState(role, state, coverage)),
      leads: leadingStates(definition).find((state) => reached.includes(state)),
      hasOneLeader: !coverage?.sharedRoles?.includes(role),
    });
  }

  const everyHost = cluster.hosts.map(({ name }) => name);
  const targetedHosts = roles.flatMap(({ hosts }) => hosts);
  return {
    everyHost,
    ports: listPorts(cluster, registry),
    hosts: everyHost.filter((host) => !clients.includes(host) && targetedHosts.includes(host)),
    roles,
  };
}

function hostsRunning(role: string, { hosts }: ClusterPlan): string[] {
  return hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
}

function mayTarget(host: string, role: string, { targets }: Nemesis): boolean {
  if (!targets) return true;
  return targets.some(
    (target) =>
      (target.kind === 'host' && target.name === host) ||
      (target.kind === 'role' && target.role === role),
  );
}

function reachedStates(role: string, coverage: RunCoverage | undefined): string[] {
  const { states = [] } = coverage ?? {};
  return states
    .filter(([name, state]) => name === role && state !== ENDED_STATE)
    .map(([, state]) => state);
}

function isFinalState(role: string, state: string, coverage: RunCoverage | undefined): boolean {
  const { finalStates = [] } = coverage ?? {};
  return finalStates.some(([name, finalState]) => name === role && finalState === state);
}

function listPorts({ hosts }: ClusterPlan, registry: Registry): number[] {
  const ports = hosts.flatMap((host) =>
    host.roles.flatMap((role) => {
      const { definition } = registry.roles.get(role)!;
      return definition.ports?.(host) ?? definition.port?.(host);
    }),
  );
  return compact(unique(ports));
}

/** Returns a fault for each daemon or host that is not a single point of failure. */
export function survivableFaults(
  cluster: ClusterPlan,
  registry: Registry,
  targets: FaultTargets,
): StormAction[] {
  const safeHosts = targets.hosts.filter((host) =>
    isSurvivable(host, rolesOn(host, cluster), cluster, registry),
  );
  return [
    ...safeHosts.flatMap(powerOffOrIsolate),
    ...targets.roles.flatMap((target) => survivableDaemonFaults(target, cluster, registry)),
  ];
}

function survivableDaemonFaults(
  { role, hosts, states, leads = '', hasOneLeader }: TargetRole,
  cluster: ClusterPlan,
  registry: Registry,
): StormAction[] {
  const safeHosts = hosts.filter((host) => isSurvivable(host, [role], cluster, registry));

  // Aim at the leader if its loss is survivable wherever it runs. Otherwise name each safe host.
  if (states.includes(leads) && safeHosts.length === hosts.length) {
    const process = `${hasOneLeader ? '' : 'any '}${leads} ${role}`;
    const selectedBy = { role, state: leads };
    return killOrPause({ process }, { hosts, hitsOne: true, role, selectedBy });
  }

  return safeHosts.flatMap((host) => {
    const isRepeated = rolesOn(host, cluster).filter((name) => name === role).length > 1;
    const process = `${isRepeated ? 'any ' : ''}${role}`;
    return killOrPause({ process, host }, { hosts: [host], hitsOne: false, role });
  });
}

function isSurvivable(
  lostHost: string,
  lostRoles: readonly string[],
  cluster: ClusterPlan,
  registry: Registry,
): boolean {
  const runsElsewhere = (role: string) =>
    hostsRunning(role, cluster).some((host) => host !== lostHost);
  const isLost = (host: string, role: string) => host === lostHost && lostRoles.includes(role);
  return lostRoles.every(runsElsewhere) && findSinglePoints(cluster, registry, isLost).length === 0;
}

function rolesOn(host: string, { hosts }: ClusterPlan): readonly string[] {
  return hosts.find(({ name }) => name === host)!.roles;
}

function powerOffOrIsolate(host: string): StormAction[] {
  const victim = { hosts: [host], hitsOne: false };
  return [
    faultAction('power-off', { host }, victim),
    faultAction('partition', { between: [host, 'rest'] }, victim),
  ];
}

function killOrPause(options: object, victim: Victim): StormAction[] {
  return [faultAction('kill', options, victim), faultAction('pause', options, victim)];
}

function faultAction(fault: string, options: object, victim: Victim): StormAction {
  return { kind: fault, step: { fault, ...options, [IF_POSSIBLE]: true }, victims: [victim] };
}

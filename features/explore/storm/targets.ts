/** Finds the targets of faults in a cluster, and the faults that it should survive without being healed. */

import type { ClusterPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Nemesis } from '../../../core/scenario/nemesis.ts';
import { findSinglePoints } from '../../../core/scenario/single-points.ts';
import { ENDED_STATE, type RunCoverage } from '../../../core/trace/coverage.ts';
import { IF_POSSIBLE, type StormAction, type Victim } from './storm.ts';
import type { FaultTargets } from './storm-random.ts';

/**
 * Finds the hosts, roles and ports that faults may target. `hosts` omits `clients`, the workloads' hosts, which must
 * stay up to report results. `coverage` is that of the fault-free run.
 */
export function findFaultTargets(
  { hosts }: ClusterPlan,
  registry: Registry,
  { targets }: Nemesis,
  clients: readonly string[],
  coverage: RunCoverage | undefined,
): FaultTargets {
  const { states: reached = [], finalStates = [], sharedRoles = [] } = coverage ?? {};

  const isTarget = (host: string, role: string) =>
    targets?.some(
      (target) =>
        (target.kind === 'host' && target.name === host) ||
        (target.kind === 'role' && target.role === role),
    ) ?? true;

  const roles = [...registry.roles].flatMap(([role, { definition }]) => {
    const all = hosts.filter(({ roles }) => roles.includes(role)).map(({ name }) => name);
    const allowed = all.filter((host) => isTarget(host, role));
    const usual = reached.flatMap(([name, state]) =>
      name === role && state !== ENDED_STATE ? state : [],
    );

    // A fault that selects by state could hit any of the role's hosts, so all of them must be allowed.
    const states = allowed.length === all.length ? usual : [];
    const leads = leadingStates(definition).find((state) => usual.includes(state));
    const hasOneLeader = !sharedRoles.includes(role);
    const settledStates = states.filter((state) =>
      finalStates.some(([name, last]) => name === role && last === state),
    );
    if (allowed.length === 0) return [];
    return { role, hosts: allowed, states, settledStates, leads, hasOneLeader };
  });

  const ports = hosts.flatMap((host) =>
    host.roles.flatMap((role) => {
      const { definition } = registry.roles.get(role)!;
      return definition.ports?.(host) ?? definition.port?.(host);
    }),
  );

  return {
    everyHost: hosts.map(({ name }) => name),
    ports: [...new Set(ports)].filter((port): port is number => Boolean(port)),
    hosts: hosts
      .map(({ name }) => name)
      .filter((name) => !clients.includes(name) && roles.some((role) => role.hosts.includes(name))),
    roles,
  };
}

/** Returns a fault for each daemon or host that is not a single point of failure. */
export function survivableFaults(
  cluster: ClusterPlan,
  registry: Registry,
  targets: FaultTargets,
): StormAction[] {
  const rolesOn = (host: string) => cluster.hosts.find(({ name }) => name === host)!.roles;

  const isSurvivable = (host: string, role: string | undefined) => {
    const lost = rolesOn(host).filter((candidate) => (role ?? candidate) === candidate);
    const isLost = (where: string, lostRole: string) => where === host && lost.includes(lostRole);
    const hasOther = (lostRole: string) =>
      cluster.hosts.some(({ name, roles }) => name !== host && roles.includes(lostRole));
    return lost.every(hasOther) && findSinglePoints(cluster, registry, isLost).length === 0;
  };

  const isRepeated = (host: string, role: string) =>
    rolesOn(host).filter((candidate) => candidate === role).length > 1;

  const actionOf = (fault: string, options: object, victim: Victim): StormAction => ({
    kind: fault,
    step: { fault, ...options, [IF_POSSIBLE]: true },
    victims: [victim],
  });

  const ofHosts = targets.hosts
    .filter((host) => isSurvivable(host, undefined))
    .flatMap((host) => {
      const victim = { hosts: [host], hitsOne: false };
      return [
        actionOf('power-off', { host }, victim),
        actionOf('partition', { between: [host, 'rest'] }, victim),
      ];
    });

  const killOrPause = (options: object, victim: Victim) =>
    ['kill', 'pause'].map((fault) => actionOf(fault, options, victim));
  const ofDaemons = targets.roles.flatMap(({ role, hosts, states, leads = '', hasOneLeader }) => {
    const safe = hosts.filter((host) => isSurvivable(host, role));
    // Aim at the leader if its loss is survivable wherever it runs. Otherwise name each safe host.
    if (states.includes(leads) && safe.length === hosts.length) {
      const process = `${hasOneLeader ? '' : 'any '}${leads} ${role}`;
      const selectedBy = { role, state: leads };
      return killOrPause({ process }, { hosts, hitsOne: true, role, selectedBy });
    }

    return safe.flatMap((host) => {
      const process = `${isRepeated(host, role) ? 'any ' : ''}${role}`;
      return killOrPause({ process, host }, { hosts: [host], hitsOne: false, role });
    });
  });
  return [...ofHosts, ...ofDaemons];
}

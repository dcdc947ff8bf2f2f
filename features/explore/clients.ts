/** Chooses the default workloads of a scenario under test, and the host that runs them. */

import type { ClusterPlan } from '../../core/plugin/cluster-plan.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { LoadedScenario } from '../../core/scenario/scenario-loader.ts';
import { type Diagnostic, diagnostic } from '../trials/diagnostic.ts';
import { namesBoundIn, namesOfCluster, unusedName } from '../trials/handles.ts';
import { listServices, type TestedService } from '../trials/services.ts';
import { toPlainData } from '../trials/yaml-text.ts';
import { isUsersPlugin } from './storm/role-use.ts';
import type { Plain } from './storm/storm.ts';

export interface ClientPlan {
  /** The host of the default workloads and of operators' commands. The user's cluster may lack it. */
  readonly host: string;
  /** The workloads that Quorate adds, still without a host. */
  readonly workloads: Readonly<Record<string, Plain>>;
  /** The names that the user's files and these workloads use. */
  readonly takenNames: readonly string[];
  /** True if the built-in services get no clients, because the user's plugins have their own. */
  readonly hasIdleServices: boolean;
  readonly notes: readonly Diagnostic[];
}

export function planClients(
  { root, written: steps, cluster }: LoadedScenario,
  addsWorkloads: boolean,
): ClientPlan {
  const { tested, idle } = addsWorkloads ? chooseServices(cluster) : { tested: [], idle: [] };
  const usersNames = [
    ...namesOfCluster(cluster.model, cluster.registry.plugins),
    ...namesBoundIn([root, ...steps.values()].map((node) => toPlainData(node))),
  ];

  const workloads = defaultWorkloads(tested, cluster.model, usersNames);
  const workloadNames = Object.keys(workloads);
  const takenNames = [...usersNames, ...workloadNames];
  const host = chooseClientHost(cluster.model, workloadNames.length > 0, takenNames);

  const hasIdleServices = idle.length > 0;
  const notes = hasIdleServices ? [idleServicesNote(idle)] : [];
  return { host, workloads, takenNames, hasIdleServices, notes };
}

/** If the user's plugins have workloads, the systems below them get no clients, which would take most of the time. */
function chooseServices({
  model,
  registry,
}: LoadedCluster): Record<'tested' | 'idle', TestedService[]> {
  const services = listServices(registry.plugins, model);
  const usersServices = services.filter(({ plugin }) => isUsersPlugin(plugin.name));
  const tested =
    Object.keys(defaultWorkloads(usersServices, model)).length > 0 ? usersServices : services;
  return { tested, idle: services.filter((service) => !tested.includes(service)) };
}

function idleServicesNote(idle: readonly TestedService[]): Diagnostic {
  const names = idle.map(({ name }) => name).join(', ');
  return diagnostic(
    'explore/idle-services',
    { services: names },
    `Only your plugin's workload runs. To also run clients for ${names}, list all workloads under \`workloads:\`.`,
  );
}

function defaultWorkloads(
  services: readonly TestedService[],
  model: ClusterPlan,
  taken: readonly string[] = [],
): Record<string, Plain> {
  const entries = services.flatMap(({ plugin, handle, workload }) =>
    Object.entries(plugin.storms?.workloads?.(model) ?? { [handle]: workload }),
  );
  const freeName = (name: string) => (taken.includes(name) ? unusedName(`${name}-1`, taken) : name);
  return Object.fromEntries(
    entries.flatMap(([key, workload]) => (workload ? [[freeName(key), workload]] : [])),
  );
}

/**
 * Picks the host that runs the workloads: one without daemons, or else a new host. Uses the last existing host
 * instead of a new one if the cluster has only one host, or if no workloads are added.
 */
function chooseClientHost(
  { hosts }: ClusterPlan,
  addsWorkloads: boolean,
  taken: readonly string[],
): string {
  const idle = hosts.findLast(({ roles }) => roles.length === 0);
  if (idle) return idle.name;
  if (hosts.length === 1 || !addsWorkloads) return hosts.at(-1)!.name;
  return taken.includes('client') ? unusedName('explore-client', taken) : 'client';
}

/** Limits storms to the faults that can affect real processes. */

import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { findPlaceholders } from '../../../core/plugin/values/placeholders.ts';
import type { ClusterModel } from '../../../core/scenario/cluster-model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { isPluginDeployed } from '../../trials/services.ts';
import type { StormAction, Victim } from '../storm/storm.ts';

const NETWORK_FAULTS = ['partition', 'delay', 'loss'];

/** Returns the fault in a form that reaches real processes, or undefined if it has none. */
export function forRealProcesses(
  fault: StormAction,
  cluster: ClusterModel,
  registry: Registry,
  requestedKinds: readonly string[] = [],
): StormAction | undefined {
  const { kind = '', step, victims = [] } = fault;
  if (kind === 'clock' || needsAbsentSystem(kind, cluster, registry)) return undefined;
  // A call that is drawn for a simulated process may be one that the disk does not see.
  if ((step.before ?? step.after)?.call) return undefined;

  // Many a correct database exits when its disk is full or fails, which a storm would report as a crash.
  if (kind === 'disk')
    return cluster.disk.isolated && requestedKinds.includes(kind) ? fault : undefined;
  if (kind === 'power-off' && !cluster.disk.isolated)
    return { ...fault, step: { ...step, synced: true } };
  if (!NETWORK_FAULTS.includes(kind) || cluster.network.isolated) return fault;

  // On the machine's own network, only the links to simulated daemons can fail.
  const servers = simulatedServers(cluster);
  if (servers.length === 0 || !victims[0]) return undefined;

  const { from: _from, to: _to, ports: _ports, ...options } = step;
  return { ...fault, step: { ...options, between: [selectorOf(victims[0]), servers] } };
}

/** For example, `expire-session` is known in every cluster, but needs ZooKeeper. */
function needsAbsentSystem(kind: string, cluster: ClusterModel, registry: Registry): boolean {
  const plugin = registry.plugins.find(({ name }) => name === registry.faults.get(kind)?.plugin);
  return plugin?.service !== undefined && !isPluginDeployed(plugin, cluster);
}

/** The hosts with simulated daemons. Empty unless a real program gets their address through `${{ zookeeper }}`. */
function simulatedServers(cluster: ClusterModel): string[] {
  const realPrograms = commandPrograms(cluster);
  if (!findPlaceholders(JSON.stringify(realPrograms)).some(({ name }) => name === 'zookeeper'))
    return [];
  const isSimulated = (role: string) => !realPrograms.some(({ name }) => name === role);
  return cluster.hosts.filter(({ roles }) => roles.some(isSimulated)).map(({ name }) => name);
}

function selectorOf({ hosts, hitsOne, selectedBy }: Victim): string | readonly string[] {
  return selectedBy ? `${hitsOne ? 'any' : 'each'} ${selectedBy.state} ${selectedBy.role}` : hosts;
}

/** The default steps that start roles, and the dependency order of plugins. */

import { serviceOn } from '../../plugin/declarations/containers.ts';
import type { PluginDefinition, RoleDefinition } from '../../plugin/declarations/define.ts';
import { asAccount } from '../../plugin/service-accounts.ts';
import { formatDuration } from '../../plugin/values/duration.ts';
import type { ClusterModel } from '../model.ts';

/** Sorts plugins topologically, dependencies first, and otherwise keeps the load order. */
export function sortByDependencies(
  plugins: readonly PluginDefinition[],
): readonly PluginDefinition[] {
  const sorted = new Set<PluginDefinition>();
  const visited = new Set<PluginDefinition>();
  const add = (plugin: PluginDefinition) => {
    if (visited.has(plugin)) return;
    visited.add(plugin);
    for (const needed of Object.keys(plugin.requires ?? {})) {
      const dependency = plugins.find(({ name }) => name === needed);
      if (dependency) add(dependency);
    }
    sorted.add(plugin);
  };

  for (const plugin of plugins) add(plugin);
  return [...sorted];
}

const READY_WITHIN = '60s';

export interface RoleStart {
  readonly role: string;
  readonly steps: readonly unknown[];
}

/** Steps that start each role with `nohup Role … &`, as many times as a host lists it, and wait until it is ready. */
export function defaultStartSteps(
  plugin: PluginDefinition,
  cluster: ClusterModel,
): readonly RoleStart[] {
  const services = plugin.services ?? [];
  const roles = Object.entries(plugin.roles ?? {}).filter(([name]) => !services.includes(name));

  return roles.flatMap(([name, role]) => {
    const hosts = hostsWith(name, 1, cluster);
    if (hosts.length === 0) return [];

    const starts = startSteps(name, role, cluster);

    // With `formed-by`, any known state will do for now. `formedSteps` waits for readiness later.
    const isFormedLater = cluster.programs?.some(
      (program) => program.name === name && program.formedBy,
    );
    const expect = isFormedLater
      ? anyStateCheck(name, role, hosts)
      : (role.ready ?? readyCheck(name, role, hosts));
    return { role: name, steps: [...starts, { expect, within: readyWithin(role) }] };
  });
}

/**
 * The nth step starts the nth process, on the hosts that list the role at least n times. The services of a Compose
 * project have been started in their own order.
 */
function startSteps(name: string, role: RoleDefinition, cluster: ClusterModel): unknown[] {
  const image = cluster.programs?.find((program) => program.name === name)?.command?.image;
  const isUnstarted = (host: string) => !image || !serviceOn(image, host);

  const steps: unknown[] = [];
  for (let times = 1; ; times++) {
    const hosts = hostsWith(name, times, cluster).filter(isUnstarted);
    if (hosts.length === 0) return steps;
    steps.push({ host: hosts, run: startCommand(name, role, cluster) });
  }
}

/** The readiness wait of a program with `formed-by`. */
export function formedSteps(
  name: string,
  role: RoleDefinition,
  cluster: ClusterModel,
): readonly unknown[] {
  const hosts = hostsWith(name, 1, cluster);
  if (hosts.length === 0) return [];
  const expect = role.ready ?? readyCheck(name, role, hosts);
  return [{ expect, within: readyWithin(role) }];
}

function anyStateCheck(name: string, role: RoleDefinition, hosts: readonly string[]): unknown {
  const states = role.states.filter((state) => state !== role.unknownState);
  return readyCheck(name, { ...role, states, standing: {} }, hosts);
}

function readyWithin({ readyWithinMs }: RoleDefinition): string {
  return readyWithinMs === undefined
    ? READY_WITHIN
    : formatDuration(Math.round(readyWithinMs * 1_000));
}

export function startCommand(
  name: string,
  { startedWith, account }: RoleDefinition,
  cluster: Pick<ClusterModel, 'hosts'>,
): string {
  return asAccount(cluster, account, startedWith ?? defaultStartCommand(name));
}

export function defaultStartCommand(name: string): string {
  return `nohup ${name} >> /var/log/${name}.log 2>&1 &`;
}

/** Returns the hosts that list the role at least `times` times. */
function hostsWith(role: string, times: number, { hosts }: ClusterModel): readonly string[] {
  return hosts
    .filter(({ roles }) => roles.filter((candidate) => candidate === role).length >= times)
    .map(({ name }) => name);
}

/**
 * Returns a readiness check: the role has left its `seeks` states or, if it declares no states, is running.
 *
 * `seeks` means not ready yet, and every other state is called settled here. If no state or every state is settled, any
 * declared state counts as ready. `<a|b>` is the matcher syntax for either value.
 */
export function readyCheck(
  name: string,
  { states, standing = {} }: RoleDefinition,
  host: readonly string[],
): unknown {
  if (states.length === 0) return { process: name, host, is: 'running' };

  const allInStates = (readyStates: readonly string[]) => ({
    role: name,
    host,
    is: readyStates.length === 1 ? readyStates[0] : `<${readyStates.join('|')}>`,
  });

  const settled = states.filter((state) => standing[state] !== 'seeks');
  if (settled.length === 0 || settled.length === states.length) return allInStates(states);
  if (settled.some((state) => standing[state] !== 'leads')) return allInStates(settled);

  // Require only one settled process: the processes compete for a lock, and the losers stay in a `seeks` state.
  const any = settled.map((state) => ({ count: `${state} ${name}`, is: 'at least 1' }));
  return [allInStates(states), { any }];
}

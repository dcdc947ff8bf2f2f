/** Decides whether the call that triggers a fault can be seen. Of a real process, only its isolated disk sees any. */

import type { Selector } from '../plugin/matchers/selector.ts';
import { REAL_CALLS } from '../simulator/host/outside/real-calls.ts';
import type { ClusterModel } from './cluster-model.ts';
import { commandPrograms } from './real-members.ts';
import type { FaultTrigger } from './step-parts.ts';

/** The processes whose calls would count. */
export type Callers = 'real' | 'simulated' | 'both';

export type TriggerError =
  'cluster/unseen-call' | 'cluster/call-without-disk' | 'cluster/path-of-simulated-call';

/** Undefined for a trigger at an event or at a remote call. */
export function systemCallOf(trigger: FaultTrigger | undefined): string | undefined {
  return trigger && !trigger.isAtCall && 'call' in trigger.subject
    ? trigger.subject.call
    : undefined;
}

export function findTriggerError(
  call: string,
  { path }: FaultTrigger,
  callers: Callers,
  cluster: ClusterModel,
): TriggerError | undefined {
  if (callers === 'simulated')
    return path === undefined ? undefined : 'cluster/path-of-simulated-call';
  if (callers === 'both' && path === undefined) return undefined;

  if (!REAL_CALLS.includes(call)) return 'cluster/unseen-call';
  return cluster.disk.isolated ? undefined : 'cluster/call-without-disk';
}

export function callersAmong(programs: readonly string[], cluster: ClusterModel): Callers {
  const realPrograms = commandPrograms(cluster).map(({ name }) => name);
  const realCount = programs.filter((program) => realPrograms.includes(program)).length;
  if (realCount === 0) return 'simulated';
  return realCount === programs.length ? 'real' : 'both';
}

/** A host without roles is there for clients, which may be of either kind. */
export function callersOn(hosts: readonly string[], cluster: ClusterModel): Callers {
  if (commandPrograms(cluster).length === 0) return 'simulated';

  const roles = cluster.hosts.filter(({ name }) => hosts.includes(name)).map((host) => host.roles);
  const hasClientHost = roles.some(({ length }) => length === 0);
  return hasClientHost ? 'both' : callersAmong(roles.flat(), cluster);
}

/** Goes by the options of a fault, before the run has resolved them. */
export function predictCallers(
  options: Readonly<Record<string, unknown>>,
  cluster: ClusterModel,
): Callers {
  const process = options.process as Selector | undefined;
  if (process?.kind === 'role') return callersAmong([process.role], cluster);
  // The name is that of a workload, or of a terminal with a Java client.
  if (process?.kind === 'bound') return 'simulated';

  const between = options.between as readonly Selector[] | undefined;
  const host = (options.host ?? options.from ?? between?.[0]) as Selector | undefined;
  return callersOn(possibleHosts(host, cluster), cluster);
}

function possibleHosts(selector: Selector | undefined, cluster: ClusterModel): string[] {
  switch (selector?.kind) {
    case 'host':
      return [selector.name];
    case 'list':
      return selector.items.flatMap((item) => possibleHosts(item, cluster));
    case 'role': {
      const hosts = cluster.hosts.filter(({ roles }) => roles.includes(selector.role));
      // A program that no host has as its role is a client.
      return (hosts.length > 0 ? hosts : cluster.hosts).map(({ name }) => name);
    }
    default:
      return cluster.hosts.map(({ name }) => name);
  }
}

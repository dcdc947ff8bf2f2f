/** Chooses or adds the host on which the clients of a trial run. */

import type { HostPlan } from '../../core/plugin/cluster-plan.ts';

/** Picks or adds a host without daemons, so that faults spare the clients. A single-host cluster uses that host. */
export function ensureClientHost(hosts: readonly HostPlan[]): {
  client: string;
  everyHost: readonly HostPlan[];
} {
  const existingClient =
    hosts.length === 1 ? hosts[0] : hosts.findLast(({ roles }) => roles.length === 0);
  if (existingClient) return { client: existingClient.name, everyHost: hosts };
  const mostConfigured = hosts.reduce((most, host) =>
    Object.keys(host.conf).length > Object.keys(most.conf).length ? host : most,
  );
  const name = hosts.some((host) => host.name === 'client') ? 'assess-client' : 'client';
  const { conf } = mostConfigured;
  const added = { name, address: '192.0.2.1', index: hosts.length + 1, conf, roles: [] };
  return { client: name, everyHost: [...hosts, added] };
}

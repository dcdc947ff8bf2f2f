/** Decides which ports of the real members `serve` publishes: those of the Compose file, and those that the user forwards. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { PortMapping, PortRange } from '../../../core/plugin/declarations/containers.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { realRolesOn } from '../../../core/scenario/real-members.ts';
import { type PortRequest, targetOf } from '../../machine/network/published-port.ts';

const MAX_PORTS = 2_000;

/**
 * @param forwarded each replaces what the Compose file says about its port
 * @throws QuorateError serve/too-many-ports, serve/cannot-publish
 */
export function planPublishedPorts(
  cluster: ClusterModel,
  forwarded: readonly PortRequest[],
): PortRequest[] {
  const declared = Object.entries(cluster.compose?.portMappings ?? {})
    .filter(([host]) => realRolesOn(cluster, host).length > 0)
    .flatMap(([host, mappings]) => mappings.flatMap((mapping) => requestsOf(host, mapping)));

  const moved = new Set(forwarded.map(targetOf));
  const kept = declared.filter((request) => !moved.has(targetOf(request)));
  // A file may publish one port on several addresses, such as 127.0.0.1 and ::1.
  const requests = uniqueBy([...kept, ...forwarded], (request) => JSON.stringify(request));
  if (requests.length > MAX_PORTS)
    throw new QuorateError('serve/too-many-ports', { count: requests.length, limit: MAX_PORTS });

  rejectSharedPorts(requests);
  return requests;
}

/** As when a service with a fixed port has replicas. */
function rejectSharedPorts(requests: readonly PortRequest[]): void {
  const owners = new Map<string, PortRequest>();
  for (const request of requests.filter(({ localPorts }) => localPorts.length === 1)) {
    const port = request.localPorts[0]!;
    const owner = owners.getOrInsert(`${port}/${request.protocol}`, request);
    const facts = { name: targetOf(request), port, why: `\`${targetOf(owner)}\` has it` };
    if (owner !== request) throw new QuorateError('serve/cannot-publish', facts);
  }
}

/** Leaves out SCTP. */
function requestsOf(host: string, { protocol, ports, localPorts }: PortMapping): PortRequest[] {
  if (protocol !== 'tcp' && protocol !== 'udp') return [];

  const local = localPorts ? numbersIn(localPorts) : [];
  return numbersIn(ports).map((port, at, all) => ({
    host,
    port,
    protocol,
    localPorts: all.length === 1 ? local : local.slice(at, at + 1),
  }));
}

function numbersIn([first, last]: PortRange): number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

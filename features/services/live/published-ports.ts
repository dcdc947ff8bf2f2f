/**
 * Makes each published port behave like its member's port, as the outside host would see it.
 *
 * A relay must accept a connection before it can try the member, so on its own it could never refuse one. The local port
 * is therefore closed while the real one is certain to refuse: the host's members have ended, and no fault stands in the
 * way. After a kill, a client is refused. If the host is then cut off too, the port opens again, and the client hangs.
 */

import { OUTSIDE_HOST } from '../../../core/scenario/real-members.ts';
import type { Endpoint } from '../../live/gateway/endpoints.ts';
import { LOOPBACK } from '../../machine/network/loopback.ts';
import { type PortRequest, PublishedPort } from '../../machine/network/published-port.ts';
import type { IsolatedHosts } from '../members/connections/isolated-hosts.ts';
import type { RunResources } from '../members/resources.ts';
import type { RunningMembers } from './running-members.ts';

export class PublishedPorts {
  private readonly ports: readonly PublishedPort[];
  /** Those that have had a member, and have none now. Before the first start, an open port keeps its number. */
  private readonly vacantHosts = new Set<string>();

  /** The ports close with the outside host's keeper. */
  constructor(
    requests: readonly PortRequest[],
    private readonly network: IsolatedHosts,
    { gateway, pace, table }: RunResources,
    members: RunningMembers,
  ) {
    const keeper = network.keeperOf(OUTSIDE_HOST)!;
    this.ports = requests.map((request, id) => new PublishedPort(request, keeper, id));

    members.on('change', (host) => {
      if (members.firstOn(host)) this.vacantHosts.delete(host);
      else this.vacantHosts.add(host);
      pace.holdFor(() => this.update());
    });
    gateway.on('networkCommand', (host, command) => {
      pace.holdFor(() => this.update());

      // This keeper outlives a power cut, but the clients that steps have started there must not.
      if (host !== OUTSIDE_HOST || command.verb !== 'power' || command.on) return;
      for (const { id } of table.onHost(host))
        pace.holdFor(
          async () => void (await keeper.request({ kind: 'signal', id, signal: 'KILL' })),
        );
    });
  }

  get endpoints(): Endpoint[] {
    return this.ports.map(({ request: { host, port, protocol }, localPort }) => ({
      host,
      port,
      ...(protocol === 'udp' && { protocol }),
      address: `${LOOPBACK}:${localPort}`,
    }));
  }

  /** @throws QuorateError serve/cannot-publish */
  async update(): Promise<void> {
    const outside = this.network.hostNamed(OUTSIDE_HOST);

    // A port with a number goes first, so that no random choice takes it.
    const choicesOf = ({ request }: PublishedPort) => request.localPorts.length || Number.MAX_VALUE;
    for (const port of this.ports.toSorted((a, b) => choicesOf(a) - choicesOf(b))) {
      const host = this.network.hostNamed(port.request.host);
      const isRefusing =
        this.vacantHosts.has(host.name) && host.hearsFreely(outside) && outside.hearsFreely(host);
      await port.routeTo(isRefusing ? undefined : host.address);
    }
  }
}

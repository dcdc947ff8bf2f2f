/** The current addresses of the hosts, and the faults that make their names unresolvable. */

import { type ClusterPlan, hostPlan } from '../../plugin/cluster-plan.ts';
import type { AddressChange } from '../../simulator/host/network/address-change.ts';
import { HeldTargets } from './held-targets.ts';
import type { TrackedPart } from './reads.ts';

export class Addresses {
  /** Host -> the addresses assigned to it during the run, oldest first. */
  private readonly assigned = new Map<string, readonly string[]>();
  /** The hosts whose names do not resolve. */
  private readonly hidden: HeldTargets<true>;

  /** @param suspended the ids of the faults that are not in force */
  constructor(
    suspended: ReadonlySet<string>,
    private readonly part: TrackedPart,
  ) {
    this.hidden = new HeldTargets(suspended, part);
  }

  current(cluster: ClusterPlan, host: string): string {
    this.part.read();
    return this.assigned.get(host)?.at(-1) ?? hostPlan(cluster, host).address;
  }

  isResolvable(host: string): boolean {
    return this.hidden.inForce(host).length === 0;
  }

  assign(cluster: ClusterPlan, host: string, address = this.unused(cluster, host)): AddressChange {
    const previous = this.current(cluster, host);
    this.assigned.set(host, [...(this.assigned.get(host) ?? []), address]);
    this.part.changed();
    return { host, previous, address, isResolvable: this.isResolvable(host) };
  }

  setResolvable(
    cluster: ClusterPlan,
    host: string,
    fault: string,
    isResolvable: boolean,
  ): AddressChange {
    if (isResolvable) this.hidden.drop(host, fault);
    else this.hidden.hold(host, fault, true);
    const address = this.current(cluster, host);

    return {
      host,
      previous: address,
      address,
      isResolvable: this.isResolvable(host),
    };
  }

  /** Returns the first address above the host's current address that no host has ever used. */
  private unused(cluster: ClusterPlan, host: string): string {
    const planned = cluster.hosts.map(({ address }) => address);
    const used = new Set([...planned, ...[...this.assigned.values()].flat()]);
    let address = this.current(cluster, host);
    while (used.has(address)) address = successor(address);
    return address;
  }
}

/** Returns the next IP address, skipping the network, gateway and broadcast addresses of each /24. */
function successor(address: string): string {
  const [a, b, subnet = 0, last = 0] = address.split('.').map(Number);
  return last < 254 ? `${a}.${b}.${subnet}.${last + 1}` : `${a}.${b}.${(subnet + 1) % 256}.2`;
}

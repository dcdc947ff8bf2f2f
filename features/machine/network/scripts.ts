/** Generates `ip` scripts that let a real host reach the cluster's other hosts, and nothing else. */

import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { BRIDGE } from '../namespaces/isolated-network.ts';
import type { NetworkLayout } from './layout.ts';

/** `unreachable: neighbour` reports a dead host within seconds. By default, Linux trusts a recent peer for up to 50 s. */
const FORGET_NEIGHBOURS_SOON =
  'ntable change name arp_cache dev eth0 base_reachable 1000 delay_probe 1000\n';

/**
 * Runs on the host. Keeps ephemeral ports below 50000, because older Hadoop releases listen on 50010 and up.
 * Errors are ignored, because some containers forbid this setting and runs also work without it.
 */
export const EPHEMERAL_PORTS_SCRIPT =
  'echo 32768 49999 >/proc/sys/net/ipv4/ip_local_port_range || true';

/** Returns `ip` commands, to run in the bridge's namespace, that attach the host with init process `pid`. */
export function connectScript(host: HostPlan, pid: number): string {
  return `link add ${bridgePortOf(host)} type veth peer name eth0 address ${macOf(host)} netns ${pid}
link set ${bridgePortOf(host)} master ${BRIDGE} up\n`;
}

export function disconnectScript(host: HostPlan): string {
  return `link del ${bridgePortOf(host)}\n`;
}

/** Detaches a host from the bridge, or attaches it again. It keeps its routes, so its packets vanish without an error. */
export function plugScript(host: HostPlan, isPlugged: boolean): string {
  return `link set ${bridgePortOf(host)} ${isPlugged ? `master ${BRIDGE}` : 'nomaster'}\n`;
}

/** Returns `ip` commands to run on the host. Static ARP entries make a powered-off peer time out, as behind a router. */
export function addressScript(host: HostPlan, { hosts, network }: NetworkLayout): string {
  const peers = hosts.filter(({ address }) => address !== host.address);
  const staticNeighbours = network.unreachable === 'silent' ? peers : [];
  // Services find their subnet by the mask. The saved outcomes of `compare` were recorded without one.
  const mask = network.isolated ? '24 noprefixroute' : '32';

  return [
    `address replace ${host.address}/${mask} dev eth0\n`,
    'link set eth0 up\n',
    // A host may have been given the subnet's broadcast address.
    ...(network.isolated ? ['route flush table local type broadcast dev eth0\n'] : []),
    ...(network.unreachable === 'neighbour' ? [FORGET_NEIGHBOURS_SOON] : []),
    ...peers.map(({ address }) => `route replace ${address} dev eth0\n`),
    ...staticNeighbours.map(
      (plan) => `neighbour replace ${plan.address} lladdr ${macOf(plan)} dev eth0\n`,
    ),
  ].join('');
}

export function bridgePortOf({ index }: HostPlan): string {
  return `v${index}`;
}

function macOf({ index }: HostPlan): string {
  return `02:00:00:00:${index.toString(16).padStart(4, '0').replace(/^../, '$&:')}`;
}

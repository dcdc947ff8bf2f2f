/** The interface through which connections use their host's network stack. */

import type { Lane } from '../../kernel/lane.ts';
import { SECOND } from '../../kernel/time.ts';
import type { Process } from '../process/process.ts';
import type { LinkTable } from './links.ts';
import type { HostNames, HostsFile } from './names.ts';
import type { Packet } from './packet.ts';
import type { NetworkOptions, PeerHost } from './peers.ts';

export const FIRST_EPHEMERAL_PORT = 32_768;
/** The number of ephemeral ports in Linux's default `net.ipv4.ip_local_port_range`, 32768 to 60999. */
export const EPHEMERAL_PORTS = 28_232;
/** Time until an ARP request fails, for an unassigned address or a host that is off. */
export const NO_ROUTE_AFTER = 3 * SECOND;

/** What a network stack needs from its machine. */
export interface NetworkHost {
  /** Wakes a process in the current event or in a new one. */
  wake(owner: Process, run: () => void): void;
  checkBytes(): void;
  /** Whether a real process may listen on a port that the simulation does not know. */
  mayHaveRealServer?(): boolean;
  /** Called if a connection of `owner` is refused at such a port. */
  onUnknownPort?(owner: Process, host: string, port: number): void;
  readonly hostsFile?: () => HostsFile | undefined;
}

export interface LocalNetwork {
  readonly hostName: string;
  readonly address: string;
  readonly lane: Lane;
  readonly links: LinkTable;
  readonly names: HostNames;
  readonly options: NetworkOptions;
  readonly machine: NetworkHost;
  /** The last data that a process of this host has read. Histories tell by it which server has answered. */
  lastRead: { readonly pid: number; readonly time: number; readonly from: string } | undefined;
  latencyTo(peer: PeerHost): number;
  /** Sends a packet that arrives at `time`, which includes all delays. */
  sendAt(peer: PeerHost, time: number, packet: Packet): void;
  /** Sends a simulator-internal packet, such as `unacknowledged`. Faults do not affect it. */
  sendControl(peer: PeerHost, packet: Packet): void;
  forget(socket: { readonly initiator: boolean; readonly id: string }): void;
}

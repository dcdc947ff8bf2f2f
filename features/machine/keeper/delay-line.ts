/**
 * Delays packets without netem, which some kernels lack, and without a TUN device, which may need root. The host's firewall
 * diverts them into a VXLAN tunnel on loopback. They arrive here as UDP datagrams, and are sent back when they are due.
 */

import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { DELAYED_SOURCE_MAC } from '../network/firewall.ts';
import { KEEPER_TUNNEL_ADDRESS, type PacketDelay, TUNNEL_PORTS } from './network-protocol.ts';
import { readProc } from './process-tree.ts';

const LOOPBACK = '127.0.0.1';
/** The kernel grants at most `net.core.rmem_max`, and drops the rest of a larger burst. */
const BUFFER_BYTES = 8 * 1024 * 1024;
const VXLAN_AND_ETHERNET_BYTES = 8 + 14;
const SOURCE_ADDRESS_OFFSET = 12;
const SOURCE_MAC_OFFSET = 8 + 6;
/** Written here, since some kernels do not let `nft` change packets in a user namespace. */
const DELAYED_MARK = Buffer.from(DELAYED_SOURCE_MAC.replaceAll(':', ''), 'hex');

export class DelayLine {
  private delays: readonly PacketDelay[] = [];
  private socket: Socket | undefined;

  async setDelays(delays: readonly PacketDelay[]): Promise<void> {
    this.delays = delays;
    if (this.socket) return;
    const socket = createSocket({ type: 'udp4', recvBufferSize: BUFFER_BYTES }, (datagram) => {
      DELAYED_MARK.copy(datagram, SOURCE_MAC_OFFSET);
      const sendBack = () => socket.send(datagram, TUNNEL_PORTS.kernel, LOOPBACK);
      setTimeout(sendBack, this.delayMsOf(datagram.subarray(VXLAN_AND_ETHERNET_BYTES)));
    });
    this.socket = socket;
    await once(socket.bind(TUNNEL_PORTS.keeper, KEEPER_TUNNEL_ADDRESS), 'listening');
  }

  private delayMsOf(packet: Buffer): number {
    const source = packet.subarray(SOURCE_ADDRESS_OFFSET, SOURCE_ADDRESS_OFFSET + 4).join('.');
    const packetPorts = portsOf(packet);
    return this.delays
      .filter(({ sources }) => sources.includes(source))
      .filter(({ ports }) => ports.length === 0 || packetPorts.some((port) => ports.includes(port)))
      .reduce((sum, { delayMs, jitterMs }) => sum + delayMs + Math.random() * jitterMs, 0);
  }
}

/** How many packets did not fit into the buffer of the delay line in the network of process `pid`. */
export function countDelayDrops(pid: number): number {
  const port = `:${TUNNEL_PORTS.keeper.toString(16).toUpperCase()}`;
  const socket = readProc(pid, 'net/udp')
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([, local]) => local?.endsWith(port));
  // The last column of /proc/net/udp is `drops`.
  return Number(socket?.at(-1) ?? 0);
}

/** TCP and UDP both begin with their two ports. */
function portsOf(packet: Buffer): number[] {
  const ipHeaderBytes = (packet[0]! & 0x0f) * 4;
  const payload = packet.subarray(ipHeaderBytes);
  return payload.length < 4 ? [] : [payload.readUInt16BE(0), payload.readUInt16BE(2)];
}

/**
 * Relays published ports. The keeper is handed sockets that listen in the machine's network, and repeats their traffic in
 * its own. There it meets every fault, as that of any client would.
 *
 * The relay has no timeout and sends no keepalive of its own. If a member falls silent, so does the connection.
 */

import type { SendHandle } from 'node:child_process';
import { createSocket, type Socket as DatagramSocket, type RemoteInfo } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import type { RelayTarget } from './network-protocol.ts';

/** The kernel grants at most `net.core.somaxconn`. */
const BACKLOG = 4_096;
/** As in Docker's proxy. */
const UDP_IDLE_MS = 90_000;
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

export class Relay {
  private readonly listeners = new Map<number, Server | DatagramSocket>();

  async open(id: number, target: RelayTarget, handle: SendHandle): Promise<void> {
    if (target.protocol === 'udp')
      return void this.listeners.set(id, relayDatagrams(handle as DatagramSocket, target));

    const server = createServer(SOCKET_OPTIONS, (client) => relayConnection(client, target));
    this.listeners.set(id, server.listen(handle, BACKLOG));
    await once(server, 'listening');
  }

  /** The port refuses from now on. Connections that exist go on. */
  close(id: number): void {
    this.listeners.get(id)?.close();
    this.listeners.delete(id);
  }
}

function relayConnection(client: Socket, { address, port }: RelayTarget): void {
  const member = connect({ ...SOCKET_OPTIONS, host: address, port });
  pass(client, member);
  pass(member, client);
}

/** A reset must arrive as one, since a FIN would tell the peer that it has all the data. */
function pass(source: Socket, target: Socket): void {
  source.pipe(target);
  source.on('error', () => {
    const isOpen = target.writable && !target.connecting;
    if (isOpen) target.resetAndDestroy();
    else target.destroy();
  });
}

/** Each client gets a socket of its own, by which its answers find their way back. */
function relayDatagrams(published: DatagramSocket, target: RelayTarget): DatagramSocket {
  const flows = new Map<string, { socket: DatagramSocket; expiry: NodeJS.Timeout }>();
  const endFlow = (key: string) => {
    const { socket, expiry } = flows.get(key)!;
    flows.delete(key);
    clearTimeout(expiry);
    socket.close();
  };

  const beginFlow = (key: string, client: RemoteInfo) => {
    const expiry = setTimeout(() => endFlow(key), UDP_IDLE_MS);
    const socket = createSocket('udp4', (answer) => {
      expiry.refresh();
      published.send(answer, client.port, client.address, dropOnError);
    });
    return { socket: socket.on('error', dropOnError), expiry };
  };

  published.on('message', (datagram, client) => {
    const key = `${client.address}:${client.port}`;
    const { socket, expiry } = flows.getOrInsertComputed(key, () => beginFlow(key, client));
    expiry.refresh();
    socket.send(datagram, target.port, target.address, dropOnError);
  });
  return published.on('error', dropOnError).on('close', () => flows.keys().forEach(endFlow));
}

/** UDP may lose any datagram. */
function dropOnError(): void {}

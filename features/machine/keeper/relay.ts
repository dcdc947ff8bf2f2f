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
/** All connections share it, so each read is copied at once. */
const READ_BUFFER = Buffer.alloc(256 * 1_024);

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
  // This is faster than a pipe, but Node offers it only for a socket that connects. False pauses the reading.
  const callback = (length: number) =>
    client.destroyed || client.write(Buffer.from(READ_BUFFER.subarray(0, length)));
  const onread = { buffer: READ_BUFFER, callback };
  const member = connect({ ...SOCKET_OPTIONS, host: address, port, onread }).resume();

  client.pipe(member, { end: false });
  client.on('drain', () => member.resume());
  passEnd(client, member);
  passEnd(member, client);
}

/**
 * Passes on how the source has ended, after all that it has sent. A reset must arrive as one, since a FIN would tell the
 * peer that it has all the data.
 *
 * A failed write does not end the reading. A server may answer an upload with 413 and close at once, and its client
 * must still get that answer.
 */
function passEnd(source: Socket, target: Socket): void {
  let hasFailed = false;
  const passReset = () => {
    source.destroy();
    resetWhenFlushed(target);
  };

  divertWriteErrors(source, () => {
    hasFailed = true;
    if (source.readableEnded) passReset();
  });
  source.on('end', () => (hasFailed ? passReset() : target.end()));
  source.on('error', passReset);
}

/** Otherwise the first one would destroy the socket, with all that it has yet to read. */
function divertWriteErrors(socket: Socket, onError: () => void): void {
  const diverting = (done: () => void) => (error?: Error | null) => {
    if (error) onError();
    done();
  };
  const { _write: write, _writev: writev } = socket;
  socket._write = (chunk, encoding, done) => write.call(socket, chunk, encoding, diverting(done));
  socket._writev = (chunks, done) => writev!.call(socket, chunks, diverting(done));
}

function resetWhenFlushed(socket: Socket): void {
  if (socket.destroyed || socket.connecting) return void socket.destroy();

  // Its peer may read only once it has finished writing.
  socket.unpipe().resume();
  if (socket.writableEnded) socket.destroySoon();
  else socket.write('', () => socket.destroyed || socket.resetAndDestroy());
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

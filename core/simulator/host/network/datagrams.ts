/**
 * UDP. Each datagram has its own delay, so it can overtake others. It is silently lost on a cut or
 * lossy link, at a closed port, and when the socket's buffer is full.
 */

import type { PlainValue } from '../../kernel/codec.ts';
import { hashToInt } from '../../kernel/random.ts';
import { millisToMicros, SECOND } from '../../kernel/time.ts';
import type { Process } from '../process/process.ts';
import { annotateOpenedPort } from '../records/opened-ports.ts';
import { SystemError } from '../system.ts';
import { EPHEMERAL_PORTS, FIRST_EPHEMERAL_PORT, type LocalNetwork } from './local-network.ts';
import { ANY_ADDRESS, acceptsAddress } from './names.ts';
import type { PeerHost } from './peers.ts';

export interface DatagramEndpoint {
  readonly address: string;
  readonly port: number;
}

export interface Datagram {
  readonly from: DatagramEndpoint;
  readonly to: DatagramEndpoint;
  readonly bytes: Uint8Array;
}

export interface DatagramSocket extends DatagramEndpoint {
  readonly owner: Process;
  /** SO_REUSEADDR: several sockets with this flag may bind the same port. */
  readonly isShared: boolean;
  /** The multicast groups that the socket has joined. */
  readonly groups: Set<string>;
  readonly onMessage: (datagram: Datagram) => void;
  /** SO_RCVBUF, if the program has set it. */
  bufferBytes?: number;
  /** Bytes received that the process has not read, for example while it is paused. */
  bufferedBytes: number;
}

/** `net.core.rmem_default`. Each datagram also counts `OVERHEAD_BYTES` of kernel metadata. */
export const RECEIVE_BUFFER_BYTES = 212_992;
const OVERHEAD_BYTES = 768;
/** Hash salts, so that datagrams and connections get independent loss and jitter. */
const DRAW = { loss: 101, jitter: 102 };

export class Datagrams {
  private readonly sockets = new Set<DatagramSocket>();
  private sent = 0;
  private ports = 0;

  constructor(private readonly stack: LocalNetwork) {}

  /** Port 0 selects a free port. @throws SystemError EADDRINUSE, EADDRNOTAVAIL */
  bind(wanted: Omit<DatagramSocket, 'groups' | 'bufferedBytes'>): DatagramSocket {
    const { address, isShared } = wanted;
    const port = wanted.port || this.freePort();

    if (
      !isGroupAddress(address) &&
      this.stack.names.hostAt(address)?.lane !== this.stack.lane.index
    ) {
      throw new SystemError('EADDRNOTAVAIL', `${address}:${port}`);
    }
    if (this.socketsAt({ address, port }).some((other) => !isShared || !other.isShared)) {
      throw new SystemError('EADDRINUSE', `${address}:${port}`);
    }

    const socket = { ...wanted, port, groups: new Set<string>(), bufferedBytes: 0 };
    this.sockets.add(socket);
    annotateOpenedPort(this.stack.lane, port);
    return socket;
  }

  close(socket: DatagramSocket): void {
    this.sockets.delete(socket);
  }

  release(owner: Process): void {
    for (const socket of this.sockets) if (socket.owner === owner) this.close(socket);
  }

  powerOff(): void {
    this.sockets.clear();
  }

  send(socket: DatagramSocket, target: DatagramEndpoint, bytes: Uint8Array): void {
    socket.owner.enterSyscall('send');
    const to = target.address === ANY_ADDRESS ? { ...target, address: '127.0.0.1' } : target;
    const address = to.address.startsWith('127.') ? '127.0.0.1' : this.stack.address;
    const datagram = { from: { address, port: socket.port }, to, bytes };
    const { names, options } = this.stack;
    const peers = isGroupAddress(to.address) ? options.hosts : [names.hostAt(to.address)];
    socket.owner.whenRunning(() => {
      for (const peer of peers) if (peer && !peer.isOutside) this.transmit(peer, datagram);
    });
    socket.owner.leaveSyscall('send');
  }

  receive(datagram: Datagram): void {
    const { to, bytes } = datagram;
    const { lane, machine, names } = this.stack;
    if (names.isFormer(to.address)) return;

    const bound = this.socketsAt(to);
    const listening = isMulticast(to.address)
      ? bound.filter(({ groups }) => groups.has(to.address))
      : bound;
    const size = bytes.length + OVERHEAD_BYTES;
    for (const socket of isGroupAddress(to.address) ? listening : listening.slice(-1)) {
      if (socket.bufferedBytes >= (socket.bufferBytes ?? RECEIVE_BUFFER_BYTES)) continue;
      socket.bufferedBytes += size;
      // Schedule one event per socket, because an event may wake only one process.
      lane.at(lane.now, () =>
        machine.wake(socket.owner, () => {
          socket.bufferedBytes -= size;
          if (this.sockets.has(socket)) socket.onMessage(datagram);
        }),
      );
    }
  }

  private transmit(peer: PeerHost, datagram: Datagram): void {
    const { stack } = this;
    const { lane, options } = stack;
    const arrival = lane.now + stack.latencyTo(peer);
    if (peer.lane === lane.index) return void lane.at(arrival, () => this.receive(datagram));
    const link = stack.links.state(stack.hostName, peer.name, datagram.to.port);
    const identity = [options.seed, lane.index, this.sent++];
    if (link.cut || hashToInt(1_000_000, ...identity, DRAW.loss) < link.lossPpm) return;
    const maxJitter = options.jitter + millisToMicros(link.jitterMs);
    const jitter = hashToInt(maxJitter + 1, ...identity, DRAW.jitter);
    const transfer = Math.ceil((datagram.bytes.length * SECOND) / options.bytesPerSecond);
    const time = arrival + millisToMicros(link.delayMs) + jitter + transfer;
    lane.send(peer.lane, time, ['datagram', datagram as unknown as PlainValue]);
  }

  private socketsAt({ address, port }: DatagramEndpoint): DatagramSocket[] {
    return [...this.sockets].filter(
      (socket) => socket.port === port && acceptsAddress(socket.address, address),
    );
  }

  private freePort(): number {
    const port = FIRST_EPHEMERAL_PORT + (this.ports++ % EPHEMERAL_PORTS);
    return this.socketsAt({ address: ANY_ADDRESS, port }).length > 0 ? this.freePort() : port;
  }
}

/** Whether this is a broadcast address. All hosts are on a single /24 network. */
export function isBroadcast(address: string): boolean {
  return address.endsWith('.255') && !isMulticast(address);
}

function isMulticast(address: string): boolean {
  return /^2(2[4-9]|3\d)\./.test(address);
}

function isGroupAddress(address: string): boolean {
  return isBroadcast(address) || isMulticast(address);
}

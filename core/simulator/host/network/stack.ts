/** The network stack of a host. The sender applies link faults, and the receiver checks for a listener. */

import { msg } from '../../../base/errors/message.ts';
import { assert } from '../../kernel/assert.ts';
import type { PlainValue } from '../../kernel/codec.ts';
import type { Lane } from '../../kernel/lane.ts';
import { hashToInt } from '../../kernel/random.ts';
import { MILLISECOND, millisToMicros } from '../../kernel/time.ts';
import { type EventRef, withReason } from '../../kernel/trace.ts';
import type { Process } from '../process/process.ts';
import { annotateOpenedPort } from '../records/opened-ports.ts';
import { emitTimeout } from '../records/timeout.ts';
import {
  type Connection,
  type Listener,
  type ListenOptions,
  type SocketConnectOptions,
  SystemError,
} from '../system.ts';
import { Datagrams } from './datagrams.ts';
import { LinkTable } from './links.ts';
import { Listeners } from './listeners.ts';
import {
  EPHEMERAL_PORTS,
  FIRST_EPHEMERAL_PORT,
  type LocalNetwork,
  type NetworkHost,
  NO_ROUTE_AFTER,
} from './local-network.ts';
import { ANY_ADDRESS, acceptsAddress, HostNames } from './names.ts';
import { type Packet, replyTo } from './packet.ts';
import type { NetworkOptions, PeerHost } from './peers.ts';
import { SharedNames } from './shared-names.ts';
import { Socket } from './socket.ts';

/** Latency within a host, microseconds. */
const LOOPBACK_LATENCY = 20;
/** The default backlog of Java's `ServerSocket`. */
const DEFAULT_BACKLOG = 50;

export class NetworkStack implements LocalNetwork {
  readonly links = new LinkTable();
  readonly datagrams = new Datagrams(this);
  /** Sockets by connection id. A loopback connection is in both maps. */
  private readonly initiators = new Map<string, Socket>();
  private readonly acceptors = new Map<string, Socket>();
  readonly listeners = new Listeners(
    () => this.announcePorts(),
    () => this.lane.cause,
  );
  private connections = 0;
  private nextPort = FIRST_EPHEMERAL_PORT;
  powered = true;
  lastRead: LocalNetwork['lastRead'];
  /** Called for each incoming SYN. A custom handler may delay accepting the connection. */
  onSyn: (syn: Packet) => void = (syn) => this.accept(syn);
  readonly names: HostNames;
  readonly shared: SharedNames;

  reachesLoopback = false;

  constructor(
    readonly lane: Lane,
    self: PeerHost,
    readonly options: NetworkOptions,
    readonly machine: NetworkHost,
  ) {
    this.names = new HostNames(self, options.hosts, machine.hostsFile);
    this.shared = new SharedNames(this.names, options);
  }

  private get self(): PeerHost {
    return this.names.self;
  }

  get hostName(): string {
    return this.self.name;
  }

  get address(): string {
    return this.self.address;
  }

  latencyTo(peer: PeerHost): number {
    if (peer.lane === this.self.lane) return LOOPBACK_LATENCY;
    const { latency, siteLatencies } = this.options;
    return siteLatencies?.[this.self.site ?? '']?.[peer.site ?? ''] ?? latency;
  }

  get pendingBytes(): number {
    return this.allSockets().reduce((bytes, socket) => bytes + socket.pendingBytes, 0);
  }

  /** Looks up a name, through the cache of `owner` if it is a JVM. @throws SystemError ENOTFOUND */
  resolve(owner: Process, host: string): string {
    const address = this.shared.resolve(host) ?? this.lookUp(owner, host);
    if (address !== undefined) return address;
    throw new SystemError('ENOTFOUND', host);
  }

  private lookUp(owner: Process, host: string): string | undefined {
    return (owner.dnsCache ?? this.names).lookUp(host);
  }

  listen(
    owner: Process,
    port: number,
    accept: (connection: Connection) => void,
    options: ListenOptions = {},
  ): Listener {
    const bound = port === 0 ? this.freePort() : port;
    if (this.listeners.get(bound)) throw new SystemError('EADDRINUSE', `${this.hostName}:${bound}`);

    const { backlog = DEFAULT_BACKLOG, onForeignClient } = options;
    const address =
      options.address === undefined ? undefined : this.resolve(owner, options.address);
    if (address !== undefined && this.names.hostAt(address) !== this.self) {
      throw new SystemError('EADDRNOTAVAIL', `${options.address}:${bound}`);
    }

    annotateOpenedPort(this.lane, bound);
    return this.listeners.add(bound, {
      owner,
      accept,
      address,
      backlog,
      onForeignClient,
      waiting: 0,
      openedUs: this.lane.now,
      lastAcceptedUs: new Map(),
    });
  }

  private freePort(): number {
    const offset = this.nextPort++ - FIRST_EPHEMERAL_PORT;
    const port = FIRST_EPHEMERAL_PORT + (offset % EPHEMERAL_PORTS);
    return this.listeners.get(port) ? this.freePort() : port;
  }

  connect(
    owner: Process,
    host: string,
    port: number,
    options: SocketConnectOptions = {},
    sourcePort = this.nextPort++,
  ): Socket {
    const address = options.resolved
      ? options.resolved.address
      : (this.shared.connectTo(host, port, this.lane.now) ?? this.lookUp(owner, host));
    const peer = address === undefined ? undefined : this.names.hostAt(address);
    const socket = this.open(owner, peer ?? this.self, {
      remoteName: host,
      destination: this.reachesLoopback ? ANY_ADDRESS : (address ?? ''),
      port,
      sourcePort,
    });

    if (!peer) {
      const isResolved = address !== undefined;
      const failsAt = this.lane.now + (isResolved ? NO_ROUTE_AFTER : MILLISECOND);
      this.lane.at(failsAt, () => socket.fail(isResolved ? 'EHOSTUNREACH' : 'ENOTFOUND'));
      return socket;
    }

    if (options.timeoutMs !== undefined) this.armConnectTimeout(owner, socket, options);
    socket.sendPacket('syn');
    return socket;
  }

  sendAt(peer: PeerHost, time: number, packet: Packet): void {
    if (peer.lane === this.self.lane) this.lane.at(time, this.receive.bind(this, packet));
    else this.lane.send(peer.lane, time, ['packet', packet as unknown as PlainValue]);
  }

  sendControl(peer: PeerHost, packet: Packet): void {
    this.sendAt(peer, this.lane.now + this.latencyTo(peer), packet);
  }

  forget(socket: Socket): void {
    this.socketsOfSide(socket.initiator).delete(socket.id);
  }

  /** Closes the listeners and connections of a dead process, as Linux does. */
  release(owner: Process): void {
    this.listeners.release(owner);
    this.datagrams.release(owner);
    for (const socket of [...owner.sockets]) socket.abandon();
  }

  powerOff(): void {
    this.powered = false;
    for (const socket of this.allSockets()) socket.powerOff();
    this.initiators.clear();
    this.acceptors.clear();
    this.listeners.clear();
    this.datagrams.powerOff();
    this.announcePorts();
  }

  powerOn(): void {
    this.powered = true;
    this.announcePorts();
  }

  /** Records a host's new address. If this host moved, also notifies the external lanes, which get no commands. */
  move(host: string, address: string): void {
    this.names.move(host, address);
    if (host !== this.hostName) return;
    for (const { lane } of this.options.hosts.filter(({ isOutside }) => isOutside)) {
      this.lane.send(lane, this.lane.now + this.options.latency, ['moved', [host, address]]);
    }
  }

  private announcePorts(): void {
    const time = this.lane.now + this.options.latency;
    for (const { lane } of this.options.portObservers ?? []) {
      this.lane.send(lane, time, ['ports', [this.self.name, this.powered, this.listeners.ports]]);
    }
    if (!this.shared.isMember) return;
    const { ports } = this.listeners;
    for (const { lane, isOutside } of this.options.hosts) {
      if (lane === this.self.lane) this.shared.noteListening(this.hostName, ports, this.lane.now);
      else if (!isOutside) this.lane.send(lane, time, ['listening', [this.hostName, ports]]);
    }
  }

  private open(
    owner: Process,
    peer: PeerHost,
    to: { remoteName: string; destination: string; port: number; sourcePort: number },
  ): Socket {
    const id = `${this.self.lane}.${this.connections++}`;
    const identity = hashToInt(0x7fffffff, this.self.lane, this.connections, 1);
    const socket = new Socket(this, owner, peer, {
      id,
      initiator: true,
      identity,
      farPid: 0,
      isLoopback: to.destination.startsWith('127.'),
      ...to,
    });

    assert(this.powered, 'only a host with power opens connections');
    this.initiators.set(id, socket);
    owner.sockets.add(socket);
    return socket;
  }

  private armConnectTimeout(owner: Process, socket: Socket, options: SocketConnectOptions): void {
    const { timeoutMs: ms = 0, timeoutKey: key } = options;
    const { host, port } = socket.remote;
    socket.connectTimer = this.lane.at(this.lane.now + millisToMicros(ms), () => {
      const name = {
        label: `connect to ${host}:${port}`,
        description: msg`[connect] a connection to ${host}:${port}`,
      };
      emitTimeout(this.lane, { ...name, awaits: socket, ...(key && { key }) }, ms, owner.pid);
      socket.fail('ETIMEDOUT');
    });
  }

  private socketsOfSide(initiator: boolean): Map<string, Socket> {
    return initiator ? this.initiators : this.acceptors;
  }

  private allSockets(): Socket[] {
    return [...this.initiators.values(), ...this.acceptors.values()];
  }

  receive(packet: Packet): void {
    if (!this.powered || this.names.isFormer(packet.to)) return this.unanswered(packet);
    const socket = this.socketsOfSide(packet.toInitiator).get(packet.connection);
    if (socket) socket.arrived(packet);
    else if (packet.kind === 'syn') this.onSyn(packet);
    else if (packet.kind === 'data' || packet.kind === 'syn-ack') {
      if (!packet.toInitiator) this.attachReason(this.listeners.closedBy(packet.port));
      this.answer(packet, 'reset');
    }
  }

  accept(packet: Packet): void {
    const listening = this.listeners.get(packet.port);
    if (!listening || !acceptsAddress(listening.address, packet.to)) return this.refuse(packet);
    if (listening.waiting >= listening.backlog) return this.notAcknowledged(packet, 'backlog');

    this.attachReason(this.listeners.reopenedBy(packet.port, packet.from));
    const peer = this.peer(packet.from);
    const socket = new Socket(this, listening.owner, peer, {
      id: packet.connection,
      initiator: false,
      sourcePort: packet.sourcePort,
      port: packet.port,
      identity: hashToInt(0x7fffffff, packet.from, this.self.lane, packet.sourcePort, 2),
      remoteName: peer.name,
      farPid: packet.pid,
      destination: peer.address,
      isLoopback: packet.to.startsWith('127.'),
    });

    socket.state = 'open';
    assert(
      listening.owner.alive || listening.owner.wasAskedToExit,
      'a listener ends with its process',
    );
    assert(!this.acceptors.has(socket.id), 'a connection is accepted once');
    this.acceptors.set(socket.id, socket);
    listening.owner.sockets.add(socket);
    socket.sendPacket('syn-ack');
    listening.lastAcceptedUs.set(packet.from, this.lane.now);
    listening.waiting++;
    this.machine.wake(listening.owner, () => {
      listening.waiting--;
      if (!packet.isFromJvm) listening.onForeignClient?.();
      if (socket.state === 'open') listening.accept(socket);
    });
  }

  refuse(syn: Packet): void {
    this.listeners.recordRefusal({
      lane: syn.from,
      address: syn.to,
      port: syn.port,
      timeUs: this.lane.now,
    });
    this.attachReason(this.listeners.closedBy(syn.port));
    const isUnknown = !this.listeners.hasBeenOpen(syn.port) && this.machine.mayHaveRealServer?.();
    this.answer(syn, 'refused', isUnknown ? 'unknown-port' : null);
  }

  /** Adds `reason` to the current cause, so that the trace can explain a refused, reset or accepted connection. */
  private attachReason(reason: EventRef | undefined): void {
    if (reason) this.lane.cause = withReason(this.lane.cause, reason);
  }

  /** Drops a packet because this host is off or has moved, and tells the sender that no ACK will come. */
  private unanswered(packet: Packet): void {
    if (packet.kind !== 'syn' && packet.kind !== 'data' && packet.kind !== 'fin') return;
    const { unreachable } = this.options;
    this.notAcknowledged(packet, unreachable === 'neighbour' ? 'unreachable' : 'off');
  }

  private notAcknowledged(packet: Packet, why: NonNullable<Packet['why']>): void {
    this.sendControl(this.peer(packet.from), {
      ...replyTo(packet, 'unacknowledged', this.self.lane),
      about: packet,
      why,
    });
  }

  private answer(packet: Packet, kind: Packet['kind'], why: Packet['why'] = null): void {
    const peer = this.peer(packet.from);
    const back = this.links.state(this.hostName, peer.name, packet.port);
    if (back.cut) return this.notAcknowledged(packet, 'off');
    this.sendControl(peer, { ...replyTo(packet, kind, this.self.lane), why });
  }

  private peer(lane: number): PeerHost {
    return this.names.hostInLane(lane)!;
  }
}

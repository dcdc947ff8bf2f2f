/**
 * One end of a TCP connection. The host's network stack owns the socket, so it still buffers data while the
 * process is paused, and sends the remaining data after the process has died.
 */

import { assert } from '../../kernel/assert.ts';
import type { LaneEvent } from '../../kernel/lane.ts';
import { type EventRef, withReason } from '../../kernel/trace.ts';
import type { Process } from '../process/process.ts';
import { toBytes } from '../process/streams.ts';
import { type Connection, type Errno, type SocketAddress, SystemError } from '../system.ts';
import { type LocalNetwork, NO_ROUTE_AFTER } from './local-network.ts';
import type { Packet } from './packet.ts';
import type { PeerHost } from './peers.ts';
import { Transmitter } from './transmitter.ts';

/** How much incoming data the host buffers for a process that is not reading. */
const RECEIVE_BUFFER_BYTES = 256 * 1024;

export class Socket implements Connection {
  readonly local: SocketAddress;
  readonly remote: SocketAddress;
  readonly isLoopback: boolean;
  state: Connection['state'] = 'connecting';
  onOpen: (() => void) | undefined;
  onData: ((bytes: Uint8Array) => void) | undefined;
  onEnd: (() => void) | undefined;
  onError: ((error: SystemError) => void) | undefined;
  onDrain: (() => void) | undefined;

  readonly id: string;
  readonly initiator: boolean;
  connectTimer: LaneEvent | undefined;

  private readonly transmitter: Transmitter;
  private remotePid: number;
  /** The owning process's latest state event, as of the previous write. */
  private announcedState: EventRef | undefined;
  private sent = 0;
  private sentBytes = 0;
  private receivedBytes = 0;
  private earlyWrites: Uint8Array[] = [];
  private unread: Uint8Array[] = [];
  private unreadBytes = 0;
  private endArrived = false;
  /** The event that closed the stream. Saved because the process may read the EOF later. */
  private endedBy: EventRef | undefined;
  private isShutDown = false;
  private paused = false;
  private isDeliveryScheduled = false;
  private readonly delivery = () => this.deliver();

  constructor(
    private readonly stack: LocalNetwork,
    private readonly owner: Process,
    private readonly peer: PeerHost,
    private readonly options: {
      readonly id: string;
      readonly initiator: boolean;
      readonly sourcePort: number;
      readonly port: number;
      readonly identity: number;
      readonly remoteName: string;
      readonly farPid: number;
      readonly destination: string;
      readonly isLoopback: boolean;
    },
  ) {
    this.id = options.id;
    this.initiator = options.initiator;
    this.isLoopback = options.isLoopback;
    this.remotePid = options.farPid;
    this.announcedState = owner.lastStateEvent;

    const mine = options.initiator ? options.sourcePort : options.port;
    const theirs = options.initiator ? options.port : options.sourcePort;
    this.local = { host: stack.hostName, address: stack.address, port: mine };
    this.remote = { host: options.remoteName, address: peer.address, port: theirs };
    this.transmitter = new Transmitter(stack, peer, {
      port: options.port,
      identity: options.identity,
      onGiveUp: (why) => this.giveUp(why),
      onIdle: () => this.idle(),
    });
  }

  get pendingBytes(): number {
    return (
      this.transmitter.pendingBytes + this.earlyWrites.reduce((sum, part) => sum + part.length, 0)
    );
  }

  // --- the process's side ------------------------------------------------------------------

  write(data: Uint8Array | string): void {
    this.owner.enterSyscall('send');
    if (this.owner.stopped) this.owner.held.add(this.queue.bind(this, data));
    else this.queue(data);
    this.owner.leaveSyscall('send');
  }

  private queue(data: Uint8Array | string): void {
    if (this.state === 'closed') return;
    const bytes = toBytes(data);
    if (this.state === 'connecting') this.earlyWrites.push(bytes);
    else this.sendData(bytes);
  }

  /** Sends data. If the process changed state since the previous write, attaches that event as the `reason`. */
  private sendData(bytes: Uint8Array): void {
    const { lane } = this.stack;
    const { cause } = lane;
    const { lastStateEvent } = this.owner;
    if (lastStateEvent !== this.announcedState && lastStateEvent?.sequence !== cause?.sequence) {
      lane.cause = withReason(cause, lastStateEvent);
    }
    this.announcedState = lastStateEvent;
    this.sendPacket('data', bytes);
    lane.cause = cause;
  }

  /** `shutdown(2)` with SHUT_WR, as `nc -N` does. Java programs close instead. */
  shutdown(): void {
    this.owner.enterSyscall('shutdown');
    this.owner.whenRunning(() => {
      if (this.isShutDown || this.state === 'closed') return;
      this.isShutDown = true;
      if (this.state === 'open') this.sendPacket('fin');
    });
  }

  close(): void {
    this.owner.enterSyscall('close');
    this.owner.whenRunning(() => this.abandon());
    this.owner.leaveSyscall('close');
  }

  reset(): void {
    this.owner.enterSyscall('close');
    this.owner.whenRunning(() => this.release('reset'));
    this.owner.leaveSyscall('close');
  }

  pause(): void {
    this.owner.enterSyscall('pause');
    this.paused = true;
  }

  resume(): void {
    this.owner.enterSyscall('resume');
    this.paused = false;
    if (this.unread.length > 0 || this.endArrived) this.scheduleDelivery();
  }

  // --- the stack's side --------------------------------------------------------------------

  /** Closes the socket of a dead process: sends the remaining data, then FIN, or RST if there is unread input. */
  abandon(): void {
    this.release(this.unreadBytes > 0 ? 'reset' : 'fin');
  }

  /** Resets the connection as a device between the two hosts would. */
  resetBothEnds(): void {
    this.transmitter.stop();
    this.sendPacket('reset');
    this.fail('ECONNRESET');
  }

  setHeld(isHeld: boolean): void {
    this.transmitter.setHeld(isHeld);
  }

  powerOff(): void {
    this.state = 'closed';
    this.transmitter.stop();
  }

  sendPacket(kind: Packet['kind'], bytes: Uint8Array | null = null): void {
    const packet = this.packet(kind, bytes);
    this.sentBytes += bytes?.length ?? 0;
    this.transmitter.send(packet);
  }

  packet(kind: Packet['kind'], bytes: Uint8Array | null = null): Packet {
    return {
      kind,
      connection: this.id,
      from: this.stack.lane.index,
      pid: this.owner.pid,
      isFromJvm: this.owner.program.jvm,
      toInitiator: !this.initiator,
      number: this.sent++,
      offset: this.sentBytes,
      sourcePort: this.options.sourcePort,
      port: this.options.port,
      to: this.options.destination,
      bytes,
      about: null,
      why: null,
    };
  }

  /** The peer as `host:port/pid`, such as `m1:2181/1003`. The pid is omitted if unknown. */
  get remoteProcess(): string {
    return `${this.peer.name}:${this.options.port}${this.remotePid === 0 ? '' : `/${this.remotePid}`}`;
  }

  arrived(packet: Packet): void {
    if (this.state === 'closed') return this.arrivedAfterClose(packet);

    switch (packet.kind) {
      case 'syn-ack':
        return this.opened(packet.pid);
      case 'data':
        assert(packet.offset === this.receivedBytes, 'TCP delivers all data, once and in order');
        return this.received(packet.bytes!);
      case 'fin':
        assert(packet.offset === this.receivedBytes, 'the end of a stream follows all its data');
        this.endArrived = true;
        this.endedBy = this.stack.lane.cause;
        return this.scheduleDelivery();
      case 'refused':
        if (packet.why === 'unknown-port')
          this.stack.machine.onUnknownPort?.(this.owner, this.peer.name, this.remote.port);
        return this.fail('ECONNREFUSED');
      case 'reset':
        return this.fail('ECONNRESET');
      case 'unacknowledged':
        return this.onUnacknowledged(packet);
      case 'full':
        return this.transmitter.setPeerFull(true);
      case 'ready':
        return this.transmitter.setPeerFull(false);
      case 'syn':
        return;
    }
  }

  /** Handles a packet after this end has closed, when written data may still be in transit. */
  private arrivedAfterClose(packet: Packet): void {
    if (packet.kind === 'unacknowledged') this.transmitter.requeue(packet.about!, packet.why);
    else if (packet.kind === 'full' || packet.kind === 'ready') {
      this.transmitter.setPeerFull(packet.kind === 'full');
    } else if (packet.kind !== 'fin') {
      this.transmitter.stop();
      if (packet.kind === 'data') this.sendPacket('reset');
      this.stack.forget(this);
    }
  }

  fail(code: Errno): void {
    if (this.state === 'closed') return;
    this.detach();
    this.transmitter.stop();
    this.stack.forget(this);
    const { onError } = this;
    this.wake(() => onError?.(new SystemError(code, `${this.remote.host}:${this.remote.port}`)));
  }

  private onUnacknowledged(packet: Packet): void {
    if (this.state === 'connecting' && packet.why === 'unreachable') {
      this.stack.lane.at(this.stack.lane.now + NO_ROUTE_AFTER, () => this.fail('EHOSTUNREACH'));
    } else this.transmitter.requeue(packet.about!, packet.why);
  }

  private opened(remotePid: number): void {
    if (this.state !== 'connecting') return;
    this.remotePid = remotePid;
    this.state = 'open';
    if (this.connectTimer) this.stack.lane.cancel(this.connectTimer);
    for (const bytes of this.earlyWrites.splice(0)) this.sendPacket('data', bytes);
    if (this.isShutDown) this.sendPacket('fin');
    this.wake(() => this.onOpen?.());
  }

  private received(bytes: Uint8Array): void {
    const before = this.unreadBytes;
    this.receivedBytes += bytes.length;
    this.unread.push(bytes);
    this.unreadBytes += bytes.length;
    if (before <= RECEIVE_BUFFER_BYTES && this.unreadBytes > RECEIVE_BUFFER_BYTES) {
      this.stack.sendControl(this.peer, this.packet('full'));
    }
    this.scheduleDelivery();
  }

  /** Passes data to the process in the current event if possible, else in a new one. */
  private scheduleDelivery(): void {
    if (this.paused || this.isDeliveryScheduled || this.state === 'closed') return;
    this.isDeliveryScheduled = true;
    this.wake(this.delivery);
  }

  /** @returns the handler's promise, if it is async, so that the caller can report a rejection */
  private deliver(): unknown {
    this.isDeliveryScheduled = false;
    let pending: unknown;
    const wasFull = this.unreadBytes > RECEIVE_BUFFER_BYTES;

    while (this.unread.length > 0 && !this.paused && this.isOpen() && !this.owner.stopped) {
      const bytes = this.unread.shift()!;
      this.unreadBytes -= bytes.length;
      this.stack.lastRead = {
        pid: this.owner.pid,
        time: this.stack.lane.now,
        from: this.peer.name,
      };
      const result: unknown = this.onData?.(bytes);
      if (result instanceof Promise) pending = pending ? Promise.all([pending, result]) : result;
    }

    if (wasFull && this.unreadBytes <= RECEIVE_BUFFER_BYTES && this.isOpen()) {
      this.stack.sendControl(this.peer, this.packet('ready'));
    }

    // A fault may have paused the process in its handler.
    if (this.owner.stopped) this.scheduleDelivery();
    else if (this.endArrived && this.unread.length === 0 && !this.paused && this.isOpen()) {
      this.endArrived = false;
      this.stack.lane.cause = withReason(this.stack.lane.cause, this.endedBy);
      this.onEnd?.();
    }
    return pending;
  }

  private isOpen(): boolean {
    return this.state !== 'closed';
  }

  private wake(run: () => void): void {
    this.stack.machine.wake(this.owner, run);
  }

  private giveUp(why: Packet['why']): void {
    if (this.state === 'closed') return this.stack.forget(this);
    this.fail(why === 'unreachable' ? 'EHOSTUNREACH' : 'ETIMEDOUT');
  }

  private release(last: 'fin' | 'reset'): void {
    if (this.state === 'closed') return;
    const connecting = this.state === 'connecting';
    this.detach();
    if (connecting || last === 'reset') {
      this.transmitter.stop();
      this.sendPacket('reset');
      return this.stack.forget(this);
    }
    this.transmitter.orphan = true;
    if (!this.isShutDown) this.sendPacket('fin');
    if (this.transmitter.idle) this.stack.forget(this);
  }

  private idle(): void {
    if (this.state === 'closed') this.stack.forget(this);
    else if (this.onDrain) this.wake(() => this.onDrain?.());
  }

  private detach(): void {
    this.state = 'closed';
    if (this.connectTimer) this.stack.lane.cancel(this.connectTimer);
    this.owner.sockets.delete(this);
  }
}

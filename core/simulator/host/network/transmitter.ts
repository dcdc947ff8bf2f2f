/**
 * The sending half of a TCP connection. The receiver gets every byte once and in order, or the connection fails;
 * `Socket.arrived` asserts this. A program therefore sees packet loss only as a delay or a timeout.
 *
 * There are no ACK packets, which would add an event for each packet of a healthy connection. Every host has the whole
 * table of link faults (links.ts), so `transmit` decides at the sender whether a packet gets through. If only the
 * receiver can know, as when it has no power, it returns the packet as `unacknowledged`, and `requeue` takes it back.
 * If only the reverse direction is cut, `WINDOW_BYTES` more get through before the sender stalls.
 *
 * The receiver does not reorder packets, so the sender must keep the order. `send` queues new data behind a lost
 * packet, and `lastArrival` stops a packet with little jitter from overtaking one with more. After a retransmission,
 * `awaitConfirmation` holds back the rest for a round trip, in case the packet is returned.
 *
 * Retransmission starts after 200 ms (1 s for a SYN), and the delay doubles up to 120 s, until `RETRIES` is used up.
 * Data sent at the start of a 30 s partition is thus retried at 0.2, 0.6, 1.4 … 25.4 and 51 s. The connection stays
 * silent for 21 s after the partition has healed. Delivering at the heal would make recovery look too fast.
 *
 * Loss and jitter are hashes of the seed, the connection and the packet's number. With a shared random stream, one more
 * packet on any connection would change them for all the others.
 */

import { assert } from '../../kernel/assert.ts';
import type { LaneEvent } from '../../kernel/lane.ts';
import { hashToInt } from '../../kernel/random.ts';
import { MILLISECOND, millisToMicros, SECOND } from '../../kernel/time.ts';
import type { LocalNetwork } from './local-network.ts';
import type { Packet } from './packet.ts';
import type { PeerHost } from './peers.ts';

const FIRST_RETRY_DELAY = 200 * MILLISECOND;
const MAX_RETRY_DELAY = 120 * SECOND;
const FIRST_SYN_RETRY_DELAY = SECOND;
/** net.ipv4.tcp_retries2, tcp_syn_retries, tcp_orphan_retries. */
const RETRIES = { data: 15, syn: 6, orphan: 8 } as const;
/** Maximum amount of unacknowledged data in transit. */
const WINDOW_BYTES = 64 * 1024;

export class Transmitter {
  pendingBytes = 0;
  /** True once the socket is closed. Linux then retries fewer times. */
  orphan = false;

  private waiting: Packet[] = [];
  /** The packets that a fault holds back, while it lasts. */
  private held: Packet[] | undefined;
  private retry: LaneEvent | undefined;
  /** The pending check of a retransmission. Unset once the retransmission fails or counts as acknowledged. */
  private confirm: LaneEvent | undefined;
  private attempt = 0;
  private unacknowledged = 0;
  private lastArrival = 0;
  private peerFull = false;
  private why: Packet['why'] = null;

  constructor(
    private readonly stack: LocalNetwork,
    private readonly peer: PeerHost,
    private readonly options: {
      readonly port: number;
      /** Hashed with the seed, so that each side of a connection gets its own jitter and packet loss. */
      readonly identity: number;
      readonly onGiveUp: (why: Packet['why']) => void;
      readonly onIdle: () => void;
    },
  ) {}

  send(packet: Packet): void {
    if (this.held) return void this.held.push(packet);
    const free = this.waiting.length === 0 && !this.peerFull && !this.confirm;
    if (free && this.transmit(packet)) return;
    this.enqueue(packet);
    if (!this.peerFull) this.armRetry();
  }

  /** Queues `packet` for retransmission, because the peer did not acknowledge it. */
  requeue(packet: Packet, why: Packet['why']): void {
    this.why = why;
    if (this.confirm) this.stack.lane.cancel(this.confirm);
    this.confirm = undefined;
    const at = this.waiting.findIndex((other) => other.number > packet.number);
    this.waiting.splice(at === -1 ? this.waiting.length : at, 0, packet);
    this.pendingBytes += packet.bytes?.length ?? 0;
    this.armRetry();
  }

  setHeld(isHeld: boolean): void {
    const packets = this.held ?? [];
    this.held = isHeld ? packets : undefined;
    if (isHeld || packets.length === 0) return;
    for (const packet of packets) this.send(packet);
    if (this.idle) this.options.onIdle();
  }

  setPeerFull(full: boolean): void {
    this.peerFull = full;
    if (!full && !this.retry && !this.confirm) this.flush();
  }

  get idle(): boolean {
    return this.waiting.length === 0 && !this.confirm && !this.held;
  }

  stop(): void {
    for (const event of [this.retry, this.confirm]) if (event) this.stack.lane.cancel(event);
    this.retry = undefined;
    this.confirm = undefined;
    this.waiting = [];
    this.held = undefined;
    this.pendingBytes = 0;
  }

  private enqueue(packet: Packet): void {
    this.waiting.push(packet);
    this.pendingBytes += packet.bytes?.length ?? 0;
    this.stack.machine.checkBytes();
  }

  private armRetry(): void {
    if (this.retry || this.confirm) return;
    const { lane } = this.stack;
    const syn = this.waiting[0]?.kind === 'syn' || this.waiting[0]?.kind === 'syn-ack';
    const firstDelay = syn ? FIRST_SYN_RETRY_DELAY : FIRST_RETRY_DELAY;
    const delay = Math.min(firstDelay * 2 ** this.attempt, MAX_RETRY_DELAY);
    this.retry = lane.at(lane.now + delay, () => this.retransmit(syn));
  }

  private retransmit(syn: boolean): void {
    this.retry = undefined;
    this.attempt++;

    const maxRetries = syn ? RETRIES.syn : this.orphan ? RETRIES.orphan : RETRIES.data;
    if (this.attempt > maxRetries) {
      this.stop();
      this.options.onGiveUp(this.why);
      return;
    }

    const [head] = this.waiting;
    if (!head) return;
    if (!this.transmit(head)) return this.armRetry();

    this.dequeue(head);
    this.awaitConfirmation();
  }

  /** After a retransmission, waits one round trip, as TCP does. Resumes sending unless a loss is reported. */
  private awaitConfirmation(): void {
    const { lane } = this.stack;
    const roundTrip = 2 * (this.lastArrival - lane.now) + this.stack.latencyTo(this.peer);
    this.confirm = lane.at(lane.now + roundTrip, () => {
      this.confirm = undefined;
      this.attempt = 0;
      this.flush();
    });
  }

  private dequeue(packet: Packet): void {
    const head = this.waiting.shift();
    assert(head === packet, 'a connection retransmits its oldest packet first');
    this.pendingBytes -= packet.bytes?.length ?? 0;
    assert(this.waiting.length > 0 || this.pendingBytes === 0, 'an empty send queue has no bytes');
  }

  private flush(): void {
    while (this.waiting.length > 0 && !this.peerFull) {
      const packet = this.waiting[0]!;
      if (!this.transmit(packet)) return this.armRetry();
      this.dequeue(packet);
    }
    if (this.waiting.length === 0 && !this.held) this.options.onIdle();
  }

  private transmit(packet: Packet): boolean {
    const { stack, peer } = this;
    const { port, identity } = this.options;
    const size = packet.bytes?.length ?? 0;

    const forward = stack.links.state(stack.hostName, peer.name, port);
    if (forward.cut || this.isLost(forward.lossPpm, packet)) return false;
    if (forward.blocksNew && packet.kind === 'syn') return false;

    const reverse = stack.links.state(peer.name, stack.hostName, port);
    if (reverse.cut) {
      if (this.unacknowledged + size > WINDOW_BYTES) return false;
      this.unacknowledged += size;
    } else this.unacknowledged = 0;

    const jitter = stack.options.jitter + millisToMicros(forward.jitterMs);
    const extra =
      jitter > 0 ? hashToInt(jitter + 1, stack.options.seed, identity, packet.number, 1) : 0;
    const transfer = Math.ceil((size * SECOND) / stack.options.bytesPerSecond);
    const delay = stack.latencyTo(peer) + millisToMicros(forward.delayMs) + extra + transfer;
    this.lastArrival = Math.max(this.lastArrival, stack.lane.now + delay);
    stack.sendAt(peer, this.lastArrival, packet);
    return true;
  }

  private isLost(lossPpm: number, packet: Packet): boolean {
    if (lossPpm === 0) return false;
    const { seed } = this.stack.options;
    return (
      hashToInt(1_000_000, seed, this.options.identity, packet.number, 2 + this.attempt) < lossPpm
    );
  }
}

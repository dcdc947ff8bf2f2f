/**
 * Packets between hosts, as plain values. Three kinds exist only in the simulator, and faults do not affect them:
 * `unacknowledged` models a missing ACK, and `full` and `ready` model the receive window.
 */

export type PacketKind =
  'syn' | 'syn-ack' | 'data' | 'fin' | 'reset' | 'refused' | 'unacknowledged' | 'full' | 'ready';

export interface Packet {
  readonly kind: PacketKind;
  /** Unique in the run: the initiator's lane and connection count. */
  readonly connection: string;
  /** The sender's lane. */
  readonly from: number;
  /** The sending process; 0 if the connection has none yet. */
  readonly pid: number;
  /** Whether that process is a JVM. */
  readonly isFromJvm?: boolean;
  /** True if the recipient is the end that initiated the connection. */
  readonly toInitiator: boolean;
  /** The packet's sequence number in this direction of the connection, starting at 0. */
  readonly number: number;
  /** The number of bytes that the sender has sent before this packet. */
  readonly offset: number;
  readonly sourcePort: number;
  readonly port: number;
  /** The destination address, needed because a host has several loopback addresses. Empty in a reply. */
  readonly to: string;
  readonly bytes: Uint8Array | null;
  /** For `unacknowledged`: the packet that was not acknowledged. */
  readonly about: Packet | null;
  /** `unknown-port` is for `refused`: a real process may listen there. The others are for `unacknowledged`. */
  readonly why: 'off' | 'unreachable' | 'backlog' | 'unknown-port' | null;
}

export function replyTo(packet: Packet, kind: Packet['kind'], from: number): Packet {
  const toInitiator = !packet.toInitiator;
  return {
    ...packet,
    kind,
    from,
    to: '',
    pid: 0,
    toInitiator,
    bytes: null,
    about: null,
    why: null,
  };
}

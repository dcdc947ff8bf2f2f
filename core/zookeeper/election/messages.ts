/**
 * The messages of the election port (`QuorumCnxManager`, `FastLeaderElection`): a handshake, then
 * notifications. Also decodes the two shorter notification formats of older servers.
 */
import { concatBytes } from '../../simulator/host/process/streams.ts';
import { decodeUtf8, encode } from '../protocol/jute.ts';
import { buffer, int, long, record, text } from '../protocol/record.ts';
import type { ElectionVote, PeerState } from './vote.ts';

/** The versions of the handshake. V2 can have several addresses, separated by `|`. */
const PROTOCOL_V1 = -65536n;
const PROTOCOL_V2 = -65535n;
const ADDRESS_MAX_BYTES = 2048;
const PACKET_MAX_BYTES = 1024 * 512;
const MESSAGE_VERSION = 2;
/** Sizes of a notification without the peer epoch, the version or the configuration. */
const SIZE_28 = 28;
const SIZE_40 = 40;
const SIZE_44 = 44;

const STATES: readonly PeerState[] = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];

const OpeningMessage = record({ version: long, sid: long, address: text });
const VoteMessage = record({
  state: int,
  leader: long,
  zxid: long,
  electionEpoch: long,
  peerEpoch: long,
  version: int,
  configText: text,
});

const view = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

export interface Handshake {
  readonly sid: number;
  /** `host:port` of the sender's election port. Empty for very old servers. */
  readonly addresses: readonly string[];
}

/** The first message of a connecting server. `address` is its election address, `host:port`. */
export function encodeHandshake(sid: number, address: string): Uint8Array {
  return encode(OpeningMessage, { version: PROTOCOL_V1, sid: BigInt(sid), address });
}

/** Returns undefined if more bytes are needed, or `'invalid'` if the connection must be closed. */
export function decodeHandshake(
  bytes: Uint8Array,
): { readonly handshake: Handshake; readonly size: number } | 'invalid' | undefined {
  if (bytes.length < 8) return undefined;

  const input = view(bytes);
  const version = input.getBigInt64(0);
  if (version >= 0n) return { handshake: { sid: Number(version), addresses: [] }, size: 8 };
  if (version !== PROTOCOL_V1 && version !== PROTOCOL_V2) return 'invalid';
  if (bytes.length < 20) return undefined;

  const sid = Number(input.getBigInt64(8));
  const length = input.getInt32(16);
  if (length <= 0 || length > ADDRESS_MAX_BYTES) return 'invalid';
  if (bytes.length < 20 + length) return undefined;

  const addresses = decodeUtf8(bytes.subarray(20, 20 + length)).split('|');
  if (!addresses.every((address) => /^.+:\d+$/.test(address))) return 'invalid';
  return { handshake: { sid, addresses }, size: 20 + length };
}

/** A received notification. `version` is 0 if the sender did not specify one. */
export interface Notification extends ElectionVote {
  readonly version: number;
  readonly configText: string | undefined;
}

/** Encodes the payload of a notification, without the length prefix. */
export function encodeNotification(vote: ElectionVote, configText: string): Uint8Array {
  const state = STATES.indexOf(vote.state);
  const leader = BigInt(vote.leader);
  return encode(VoteMessage, { ...vote, state, leader, version: MESSAGE_VERSION, configText });
}

/** Decodes a notification. Returns undefined if ZooKeeper would skip it: too short, malformed, or unknown state. */
export function decodeNotification(bytes: Uint8Array): Notification | undefined {
  if (bytes.length < SIZE_28) return undefined;

  const input = view(bytes);
  const state = STATES[input.getInt32(0)];
  const zxid = input.getBigInt64(12);
  const old = bytes.length === SIZE_28;
  if (!old && bytes.length < SIZE_40) return undefined;

  const peerEpoch = old ? zxid >> 32n : input.getBigInt64(28);
  const version = old || bytes.length === SIZE_40 ? 0 : input.getInt32(36);
  if (state === undefined) return undefined;

  const leader = Number(input.getBigInt64(4));
  const electionEpoch = input.getBigInt64(20);
  const vote = { leader, zxid, electionEpoch, peerEpoch, state, version };
  if (version <= 1) return { ...vote, configText: undefined };
  if (bytes.length < SIZE_44) return undefined;

  const length = input.getInt32(40);
  if (length < 0 || SIZE_44 + length > bytes.length) return undefined;
  return { ...vote, configText: decodeUtf8(bytes.subarray(SIZE_44, SIZE_44 + length)) };
}

export function withLengthPrefix(payload: Uint8Array): Uint8Array {
  return encode(buffer, payload);
}

/** Splits a byte stream into length-prefixed payloads. */
export class Deframer {
  private rest: Uint8Array = new Uint8Array(0);

  /** Returns the complete payloads, or `'invalid'` (close the connection) for a length <= 0 or above 512 KiB. */
  push(bytes: Uint8Array): Uint8Array[] | 'invalid' {
    const buffered = concatBytes([this.rest, bytes]);
    const payloads: Uint8Array[] = [];
    let at = 0;
    while (buffered.length - at >= 4) {
      const length = view(buffered).getInt32(at);
      if (length <= 0 || length > PACKET_MAX_BYTES) return 'invalid';
      if (buffered.length - at - 4 < length) break;
      payloads.push(buffered.subarray(at + 4, at + 4 + length));
      at += 4 + length;
    }
    this.rest = buffered.subarray(at);
    return payloads;
  }
}

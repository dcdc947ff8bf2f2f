/**
 * Packets between a leader and its learners (`QuorumPacket`, `Leader`). They have no length prefix,
 * so the reader waits for more data if one is incomplete. A raw mode reads snapshots.
 */

import { concatBytes } from '../../simulator/host/process/streams.ts';
import { allocateBytes } from '../../simulator/kernel/byte-pool.ts';
import { encodeUtf8, JuteReader, JuteUnderflow, JuteWriter } from './jute.ts';
import { buffer, type DecodedValue, int, long, nullableList, record } from './record.ts';
import { Id } from './records.ts';

export const PacketType = {
  request: 1,
  proposal: 2,
  ack: 3,
  commit: 4,
  ping: 5,
  revalidate: 6,
  sync: 7,
  inform: 8,
  commitAndActivate: 9,
  newLeader: 10,
  followerInfo: 11,
  upToDate: 12,
  diff: 13,
  trunc: 14,
  snap: 15,
  observerInfo: 16,
  leaderInfo: 17,
  ackEpoch: 18,
  informAndActivate: 19,
} as const;

/** The version in a learner's `LearnerInfo` and in LEADERINFO. */
export const QUORUM_PROTOCOL_VERSION = 0x10000;
/** The end mark of a snapshot on the wire. */
export const SNAPSHOT_SIGNATURE = 'BenWasHere';

const ids = nullableList(Id);
const declared = record({ type: int, zxid: long, data: buffer, authInfo: ids });
export type QuorumPacket = DecodedValue<typeof declared>;

export const QuorumPacket: typeof declared = {
  ...declared,
  // This is the most frequent record, and a literal is much faster than adding fields by name.
  read: (input) => ({
    type: input.int(),
    zxid: input.long(),
    data: input.buffer(),
    authInfo: ids.read(input),
  }),
};

/** Shared by all packets, because creating a writer costs more than filling it. */
const SCRATCH = new JuteWriter();

/** Encodes a packet. The bytes may be shared between several learners. */
export function encodePacket(
  type: number,
  zxid: bigint,
  data: Uint8Array | null = null,
  authInfo: readonly Id[] | null = null,
): Uint8Array {
  if (authInfo === null) return encodePlain(type, zxid, data);
  SCRATCH.clear();
  QuorumPacket.write(SCRATCH, { type, zxid, data, authInfo });
  return SCRATCH.takePooled();
}

/** A shared header buffer: creating a DataView per packet would dominate the cost. */
const HEAD = new Uint8Array(16);
const HEAD_VIEW = new DataView(HEAD.buffer);

/** Fast path for the common packet without ids, whose length is known in advance. */
function encodePlain(type: number, zxid: bigint, data: Uint8Array | null): Uint8Array {
  const length = data?.length ?? 0;
  const bytes = allocateBytes(20 + length);
  HEAD_VIEW.setInt32(0, type);
  HEAD_VIEW.setBigInt64(4, zxid);
  HEAD_VIEW.setInt32(12, data === null ? -1 : length);
  bytes.set(HEAD);
  if (data !== null) bytes.set(data, 16);
  // `fill` is slow for four bytes.
  for (let at = 16 + length; at < bytes.length; at++) bytes[at] = 0xff;
  return bytes;
}

/** The body of FOLLOWERINFO and OBSERVERINFO. */
export const LearnerInfo = record({ sid: long, protocolVersion: int, configVersion: long });

/** Splits a stream into packets. While `raw` is set, that callback gets the bytes, and returns -1 to await more. */
export class QuorumPacketReader {
  raw: ((bytes: Uint8Array) => number) | undefined;
  private pending: Uint8Array = new Uint8Array(0);
  private at = 0;
  private held = 0;
  private ended = false;

  constructor(
    private readonly deliver: (packet: QuorumPacket) => void,
    readonly maxFieldBytes?: number,
  ) {}

  push(bytes: Uint8Array): void {
    if (this.ended) return;
    const isRead = this.at === this.pending.length;
    this.pending = isRead ? bytes : concatBytes([this.pending.subarray(this.at), bytes]);
    this.at = 0;
    this.drain();
  }

  /** Pauses delivery until `release`, like a Java thread that is busy with a packet. Calls can be nested. */
  hold(): void {
    this.held++;
  }

  release(): void {
    this.held--;
    this.drain();
  }

  end(): void {
    this.ended = true;
    this.pending = new Uint8Array(0);
    this.at = 0;
  }

  private drain(): void {
    while (!this.ended && this.held === 0 && this.at < this.pending.length) {
      const { raw } = this;
      const used = raw === undefined ? this.readPacket() : raw(this.pending.subarray(this.at));
      if (used < 0) return;
    }
  }

  private readPacket(): number {
    const input = new JuteReader(this.pending, this.at, this.maxFieldBytes);
    let packet: QuorumPacket;
    try {
      packet = QuorumPacket.read(input);
    } catch (error) {
      if (error instanceof JuteUnderflow) return -1;
      throw error;
    }
    const length = input.position - this.at;
    this.consume(length);
    this.deliver(packet);
    return length;
  }

  /** Discards `length` buffered bytes. The `raw` callback must call this for the bytes it has read. */
  consume(length: number): void {
    this.at += length;
  }
}

/** Finds the end of a snapshot in a growing stream, without rescanning. */
export class SignatureSearch {
  private readonly wanted = encodeUtf8(SNAPSHOT_SIGNATURE);
  private searched = 0;

  /** `bytes` must start at the same position in every call. */
  isIn(bytes: Uint8Array): boolean {
    const { wanted } = this;
    const last = bytes.length - wanted.length;
    for (let at = this.searched; at <= last; at++) {
      if (bytes[at] === wanted[0] && wanted.every((byte, i) => bytes[at + i] === byte)) {
        this.searched = at;
        return true;
      }
    }
    this.searched = Math.max(last + 1, 0);
    return false;
  }
}

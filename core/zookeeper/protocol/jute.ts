/**
 * Jute, the serialization of ZooKeeper (`org.apache.jute.BinaryOutputArchive` and
 * `BinaryInputArchive`). Avoids allocation: a writer extends one array, a reader returns views.
 */

import { allocateBytes } from '../../simulator/kernel/byte-pool.ts';
import { decodeUtf8 as decodeCached } from '../../simulator/kernel/utf8.ts';

const ENCODER = new TextEncoder();
const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });
const BOM_START = 0xef;

/** A shared scratch view, because allocating a DataView per packet would dominate the cost. */
const LONG = new DataView(new ArrayBuffer(8));

/** `jute.maxbuffer`: maximum size of a client's packet, bytes. */
export const JUTE_MAX_BUFFER = 0xfffff;
/** Maximum size of a buffer in a record: maxbuffer plus `jute.maxbuffer.extrasize`. */
const MAX_FIELD = JUTE_MAX_BUFFER * 2;

export const NO_BYTES = new Uint8Array(0);

export const NULL_FIELD = 'a field is null that must not be';

/** The bytes do not match the format (`IOException: Unreasonable length`, `EOFException`). */
export class JuteError extends Error {
  override name = 'JuteError';
}

/** Thrown when the data ends in the middle of a record. Stream readers catch it and wait for more bytes. */
export class JuteUnderflow extends JuteError {
  constructor() {
    super('Unexpected end of input');
    this.name = 'JuteUnderflow';
  }
}

export interface Codec<T> {
  read(input: JuteReader): T;
  write(output: JuteWriter, value: T): void;
}

export class JuteWriter {
  private bytes: Uint8Array;
  private view: DataView;
  private end = 0;

  constructor(capacity = 256) {
    this.bytes = new Uint8Array(capacity);
    this.view = new DataView(this.bytes.buffer);
  }

  get length(): number {
    return this.end;
  }

  byte(value: number): void {
    const at = this.reserve(1);
    this.bytes[at] = value;
  }

  bool(value: boolean): void {
    this.byte(value ? 1 : 0);
  }

  int(value: number): void {
    const at = this.reserve(4);
    this.view.setInt32(at, value);
  }

  long(value: bigint): void {
    const at = this.reserve(8);
    this.view.setBigInt64(at, value);
  }

  /** Writes a JavaScript number as a 64-bit integer. Used for times, counters and digests. */
  longNumber(value: number): void {
    const at = this.reserve(8);
    const high = Math.floor(value / 0x1_0000_0000);
    this.view.setInt32(at, high);
    this.view.setUint32(at + 4, value - high * 0x1_0000_0000);
  }

  buffer(value: Uint8Array | null): void {
    if (value === null) return this.int(-1);
    this.int(value.length);
    this.raw(value);
  }

  string(value: string | null): void {
    if (value === null) return this.int(-1);

    const length = value.length;
    const at = this.reserve(4 + length);
    const bytes = this.bytes;
    for (let i = 0; i < length; i++) {
      const code = value.charCodeAt(i);
      if (code > 0x7f) {
        this.end = at;
        this.buffer(ENCODER.encode(value));
        return;
      }
      bytes[at + 4 + i] = code;
    }
    this.view.setInt32(at, length);
  }

  vector<T>(values: readonly T[] | null, write: (output: JuteWriter, value: T) => void): void {
    if (values === null) return this.int(-1);
    this.int(values.length);
    for (const value of values) write(this, value);
  }

  strings(values: readonly string[]): void {
    this.int(values.length);
    for (const value of values) this.string(value);
  }

  /** Writes bytes without a length. */
  raw(value: Uint8Array): void {
    const at = this.reserve(value.length);
    this.bytes.set(value, at);
  }

  /** Overwrites the int at offset `at`. Used to fill in a length prefix afterwards. */
  patchInt(at: number, value: number): void {
    this.view.setInt32(at, value);
  }

  clear(): void {
    this.end = 0;
  }

  /** Discards what was written after the first `length` bytes. */
  cutTo(length: number): void {
    this.end = length;
  }

  /** Returns a view that is valid until the next write. */
  written(): Uint8Array {
    return this.bytes.subarray(0, this.end);
  }

  /** Returns a copy of the bytes written so far. */
  finish(): Uint8Array {
    return this.bytes.slice(0, this.end);
  }

  /** Returns a copy and clears the writer for reuse. */
  take(): Uint8Array {
    const result = this.finish();
    this.end = 0;
    return result;
  }

  /** Like {@link take}, for bytes that stay among the servers: see `allocateBytes`. */
  takePooled(): Uint8Array {
    const result = allocateBytes(this.end);
    result.set(this.written());
    this.end = 0;
    return result;
  }

  private reserve(length: number): number {
    const at = this.end;
    const end = at + length;
    if (end > this.bytes.length) this.grow(end);
    this.end = end;
    return at;
  }

  private grow(minCapacity: number): void {
    const next = new Uint8Array(Math.max(minCapacity, this.bytes.length * 2));
    next.set(this.bytes.subarray(0, this.end));
    this.bytes = next;
    this.view = new DataView(next.buffer);
  }
}

export class JuteReader {
  /** @param limit the maximum size of one field, for data that had no packet size check */
  constructor(
    private readonly bytes: Uint8Array,
    private at = 0,
    private readonly limit?: number,
  ) {}

  get position(): number {
    return this.at;
  }

  get remaining(): number {
    return this.bytes.length - this.at;
  }

  /** Moves to an offset, which must be the start of a field. */
  seek(position: number): void {
    this.at = position;
  }

  byte(): number {
    return this.bytes[this.take(1)] as number;
  }

  bool(): boolean {
    return this.byte() !== 0;
  }

  int(): number {
    const at = this.take(4);
    const { bytes } = this;
    return (
      ((bytes[at] as number) << 24) |
      ((bytes[at + 1] as number) << 16) |
      ((bytes[at + 2] as number) << 8) |
      (bytes[at + 3] as number)
    );
  }

  long(): bigint {
    LONG.setInt32(0, this.int());
    LONG.setInt32(4, this.int());
    return LONG.getBigInt64(0);
  }

  /** Reads a 64-bit integer as a number: exact up to 2^53, enough for times and digests. */
  longNumber(): number {
    const high = this.int();
    return high * 0x1_0000_0000 + (this.int() >>> 0);
  }

  /** Reads a length-prefixed buffer. Returns a view of the input, not a copy. */
  buffer(): Uint8Array | null {
    const length = this.int();
    if (length === -1) return null;
    // By default, allow any field that fits in the packet: the packet already passed the configured size limit.
    const limit = this.limit ?? Math.max(MAX_FIELD, this.remaining);
    if (length < 0 || length > limit) throw new JuteError(`Unreasonable length = ${length}`);
    const at = this.take(length);
    return this.bytes.subarray(at, at + length);
  }

  string(): string | null {
    const bytes = this.buffer();
    return bytes === null ? null : decodeUtf8(bytes);
  }

  /** Reads a string, treating null as empty. For fields that are never null in practice. */
  text(): string {
    return this.string() ?? '';
  }

  /** Reads a string that ZooKeeper requires to be non-null. @throws JuteError if it is null */
  presentText(): string {
    const text = this.string();
    if (text === null) throw new JuteError(NULL_FIELD);
    return text;
  }

  /** As in Java, a negative count other than -1 reads as an empty vector. */
  vector<T>(read: (input: JuteReader) => T): T[] | null {
    const count = this.int();
    if (count === -1) return null;
    const values: T[] = [];
    for (let i = 0; i < count; i++) values.push(read(this));
    return values;
  }

  strings(): string[] {
    return this.vector((input) => input.text()) ?? [];
  }

  /** Returns a view of the remaining bytes. */
  rest(): Uint8Array {
    return this.bytes.subarray(this.at);
  }

  private take(length: number): number {
    const at = this.at;
    if (at + length > this.bytes.length) throw new JuteUnderflow();
    this.at = at + length;
    return at;
  }
}

export function encodeUtf8(text: string): Uint8Array {
  return ENCODER.encode(text);
}

export function decodeUtf8(bytes: Uint8Array): string {
  // The cached decoder would drop a byte order mark.
  return bytes[0] === BOM_START ? DECODER.decode(bytes) : decodeCached(bytes, 0, bytes.length);
}

export function encode<T>(codec: Codec<T>, value: T): Uint8Array {
  const output = new JuteWriter();
  codec.write(output, value);
  return output.finish();
}

/** Big-endian encoding of `java.io.DataOutput`, for the edits and images of a NameNode. */

import { decodeUtf8 } from '../../../../core/plugin/internal.ts';

const utf8 = new TextEncoder();

export class DataOutput {
  private bytes = new Uint8Array(256);
  private length = 0;

  byte(value: number): void {
    this.ensureCapacity(1);
    this.bytes[this.length++] = value;
  }

  short(value: number): void {
    this.ensureCapacity(2);
    this.bytes[this.length++] = value >>> 8;
    this.bytes[this.length++] = value;
  }

  int(value: number): void {
    this.ensureCapacity(4);
    this.bytes[this.length++] = value >>> 24;
    this.bytes[this.length++] = value >>> 16;
    this.bytes[this.length++] = value >>> 8;
    this.bytes[this.length++] = value;
  }

  /** Integers up to 2^53, including negative ones. */
  long(value: number): void {
    const high = Math.floor(value / 0x1_0000_0000);
    this.int(high);
    this.int(value - high * 0x1_0000_0000);
  }

  /** `FSImageSerialization.writeString`: UTF-8 with a length prefix. */
  text(value: string): void {
    // One UTF-16 code unit takes at most three bytes in UTF-8.
    this.ensureCapacity(4 + 3 * value.length);
    const start = this.length;
    this.length += 4;
    const { written } = utf8.encodeInto(value, this.bytes.subarray(this.length));
    this.length = start;
    this.int(written);
    this.length += written;
  }

  /** Returns the bytes written since the last `take`, and resets the buffer. */
  take(): Uint8Array {
    const taken = this.bytes.slice(0, this.length);
    this.length = 0;
    return taken;
  }

  private ensureCapacity(more: number): void {
    if (this.length + more <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(this.bytes.length * 2, this.length + more));
    grown.set(this.bytes);
    this.bytes = grown;
  }
}

export class DataInput {
  private readonly view: DataView;
  private at = 0;

  constructor(private readonly bytes: Uint8Array) {
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get ended(): boolean {
    return this.at >= this.bytes.length;
  }

  byte(): number {
    return this.view.getUint8(this.move(1));
  }

  short(): number {
    return this.view.getInt16(this.move(2));
  }

  int(): number {
    return this.view.getInt32(this.move(4));
  }

  long(): number {
    return Number(this.view.getBigInt64(this.move(8)));
  }

  text(): string {
    const length = this.int();
    const from = this.move(length);
    return decodeUtf8(this.bytes, from, Math.min(from + length, this.bytes.length));
  }

  private move(by: number): number {
    const from = this.at;
    this.at += by;
    return from;
  }
}

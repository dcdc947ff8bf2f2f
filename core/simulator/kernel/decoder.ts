/** Decodes the binary format that `Encoder` writes. */

import { type PlainValue, TYPE_TAG } from './plain-value.ts';
import { decodeUtf8 } from './utf8.ts';

const NO_BYTES = new Uint8Array(0);
/** Shared by all decoders, because creating a `DataView` for each zxid is slow. */
const WORD = new DataView(new ArrayBuffer(8));

export class Decoder {
  protected bytes: Uint8Array = NO_BYTES;
  at = 0;

  /** To start in mid-stream, pass the stream's interned `names` and how many were `known` at that position. */
  constructor(
    private readonly names: string[] = [],
    private known = names.length,
  ) {}

  get nameCount(): number {
    return this.known;
  }

  feed(bytes: Uint8Array): void {
    this.bytes = bytes;
    this.at = 0;
  }

  get done(): boolean {
    return this.at >= this.bytes.length;
  }

  length(): number {
    const low = this.byte() | (this.byte() << 8);
    return (low | (this.byte() << 16) | (this.byte() << 24)) >>> 0;
  }

  /** Consumes the next eight bytes and returns them as a `DataView`. The next call overwrites it. */
  private nextWord(): DataView {
    for (let at = 0; at < 8; at++) WORD.setUint8(at, this.byte());
    return WORD;
  }

  byte(): number {
    return this.bytes[this.at++]!;
  }

  varint(): number {
    const firstByte = this.bytes[this.at++]!;
    return firstByte < 0x80 ? firstByte : this.longVarint(firstByte);
  }

  private longVarint(first: number): number {
    let value = first & 0x7f;
    let scale = 0x80;
    for (;;) {
      const byte = this.bytes[this.at++]!;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
      scale *= 0x80;
    }
  }

  name(): string {
    const index = this.varint();
    if (index === this.known) this.names[this.known++] = this.string();
    return this.names[index]!;
  }

  value(): PlainValue {
    switch (this.byte()) {
      case TYPE_TAG.null:
        return null;
      case TYPE_TAG.false:
        return false;
      case TYPE_TAG.true:
        return true;
      case TYPE_TAG.int:
        return this.varint();
      case TYPE_TAG.negative:
        return -this.varint();
      case TYPE_TAG.float:
        return this.nextWord().getFloat64(0);
      case TYPE_TAG.bigint:
        return this.nextWord().getBigInt64(0);
      case TYPE_TAG.string:
        return this.string();
      case TYPE_TAG.bytes:
        return this.raw().slice();
      case TYPE_TAG.list:
        return this.list();
      default:
        return this.entries();
    }
  }

  map(): { [key: string]: PlainValue } {
    this.byte();
    return this.entries();
  }

  private list(): PlainValue[] {
    const list: PlainValue[] = [];
    for (let left = this.varint(); left > 0; left--) list.push(this.value());
    return list;
  }

  private entries(): { [key: string]: PlainValue } {
    const map: { [key: string]: PlainValue } = {};
    for (let left = this.varint(); left > 0; left--) {
      const key = this.name();
      map[key] = this.value();
    }
    return map;
  }

  protected string(): string {
    const length = this.varint();
    this.at += length;
    return decodeUtf8(this.bytes, this.at - length, this.at);
  }

  protected raw(): Uint8Array {
    const length = this.varint();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
}

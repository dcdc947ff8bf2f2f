/**
 * Canonical encoding of plain values: the same bytes on every platform and Node version. Names
 * (event kinds, map keys) are interned, so an encoder and its decoder live as long as their stream.
 */

import { type PlainValue, TYPE_TAG } from './plain-value.ts';

export { Decoder } from './decoder.ts';
export type { PlainValue } from './plain-value.ts';

/** For strings of at least this length, `TextEncoder` is faster than the loop in `string()`. */
const MIN_NATIVE_LENGTH = 1_000;

/** `cut` allocates a new buffer of `SHARED_BYTES` once the current one has less than `SPARE_BYTES` free. */
const SHARED_BYTES = 8 * 1024;
const SPARE_BYTES = 1024;

const utf8 = new TextEncoder();
const MAX_INT32 = 0x7fffffff;

export class Encoder {
  private bytes = new Uint8Array(256);
  private view = new DataView(this.bytes.buffer);
  private names = new Map<string, number>();
  length = 0;
  private cutStart = 0;

  get nameCount(): number {
    return this.names.size;
  }

  /** Returns the bytes encoded since the last call, in a new buffer. Interned names are kept. */
  take(): Uint8Array {
    const taken = this.bytes.slice(0, this.length);
    this.length = 0;
    return taken;
  }

  /** Like {@link take}, but returns a view of a shared buffer, which must not be modified. */
  cut(): Uint8Array {
    const cut = this.bytes.subarray(this.cutStart, this.length);
    if (this.length > SHARED_BYTES - SPARE_BYTES) {
      this.bytes = new Uint8Array(SHARED_BYTES);
      this.view = new DataView(this.bytes.buffer);
      this.length = 0;
    }
    this.cutStart = this.length;
    return cut;
  }

  /** Whether nothing was encoded since the last {@link cut}. */
  get isCut(): boolean {
    return this.length === this.cutStart;
  }

  reserveLength(): number {
    this.ensureCapacity(4);
    this.length += 4;
    return this.length;
  }

  /** Back-patches the 4-byte length prefix before `start` with the number of bytes written since `start`. */
  patchLength(start: number): void {
    this.view.setUint32(start - 4, this.length - start, true);
  }

  byte(value: number): void {
    this.ensureCapacity(1);
    this.bytes[this.length++] = value;
  }

  /** Writes a variable-length integer between 0 and 2^53 - 1. */
  varint(value: number): void {
    this.ensureCapacity(8);
    let rest = value;
    while (rest > MAX_INT32) {
      const next = Math.floor(rest / 0x80);
      this.bytes[this.length++] = (rest - next * 0x80) | 0x80;
      rest = next;
    }

    // The remainder fits in 31 bits, so the faster bitwise operators can be used.
    while (rest >= 0x80) {
      this.bytes[this.length++] = (rest & 0x7f) | 0x80;
      rest >>= 7;
    }
    this.bytes[this.length++] = rest;
  }

  name(text: string): void {
    const interned = this.names.get(text);
    if (interned !== undefined) return this.varint(interned);
    this.varint(this.names.size);
    this.names.set(text, this.names.size);
    this.string(text);
  }

  value(value: PlainValue): void {
    if (typeof value === 'number') return this.number(value);
    if (typeof value === 'string') {
      this.byte(TYPE_TAG.string);
      return this.string(value);
    }
    if (value === null) return this.byte(TYPE_TAG.null);
    if (typeof value === 'boolean') return this.byte(value ? TYPE_TAG.true : TYPE_TAG.false);
    if (typeof value === 'bigint') {
      this.byte(TYPE_TAG.bigint);
      this.ensureCapacity(8);
      this.view.setBigInt64(this.length, value);
      this.length += 8;
      return;
    }

    if (value instanceof Uint8Array) {
      this.byte(TYPE_TAG.bytes);
      return this.raw(value);
    }
    if (isList(value)) {
      this.byte(TYPE_TAG.list);
      this.varint(value.length);
      for (const item of value) this.value(item);
      return;
    }

    this.map(value);
  }

  map(value: { readonly [key: string]: PlainValue }): void {
    const keys = Object.keys(value);
    this.byte(TYPE_TAG.map);
    this.varint(keys.length);
    for (const key of keys) {
      this.name(key);
      this.value(value[key]!);
    }
  }

  /** Writes a map header with a placeholder for the entry count, which `patchMap` fills in. */
  protected reserveMap(): number {
    this.byte(TYPE_TAG.map);
    this.byte(0);
    return this.length;
  }

  /** Fills in a map's entry count. Returns false, and discards the map, if the count needs more than one byte. */
  protected patchMap(start: number, count: number): boolean {
    const fits = count < 0x80;
    if (fits) this.bytes[start - 1] = count;
    else this.length = start - 2;
    return fits;
  }

  private number(value: number): void {
    if (Number.isSafeInteger(value)) {
      this.byte(value < 0 ? TYPE_TAG.negative : TYPE_TAG.int);
      return this.varint(value < 0 ? -value : value);
    }
    this.byte(TYPE_TAG.float);
    this.ensureCapacity(8);
    this.view.setFloat64(this.length, value);
    this.length += 8;
  }

  protected string(text: string): void {
    if (text.length >= MIN_NATIVE_LENGTH) return this.raw(utf8.encode(text));

    // Fast path: nearly all strings are short and ASCII.
    const { length } = this;
    const size = text.length;
    this.ensureCapacity(size + 2);
    if (size < 0x80) this.bytes[this.length++] = size;
    else this.varint(size);

    const { bytes, length: start } = this;
    for (let at = 0; at < size; at++) {
      // Strings arrive here in so many of V8's representations that `text.charCodeAt` would be a megamorphic lookup.
      const code = String.prototype.charCodeAt.call(text, at);
      if (code >= 0x80) {
        this.length = length;
        return this.twoByteString(text);
      }
      bytes[start + at] = code;
    }
    this.length = start + size;
  }

  /** Fast path for short strings with two-byte characters, such as HBase's binary row keys. */
  private twoByteString(text: string): void {
    let size = text.length;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code >= 0x800) return this.raw(utf8.encode(text));
      if (code >= 0x80) size++;
    }

    this.varint(size);
    this.ensureCapacity(size);

    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code >= 0x80) this.bytes[this.length++] = 0xc0 | (code >> 6);
      this.bytes[this.length++] = code < 0x80 ? code : 0x80 | (code & 0x3f);
    }
  }

  protected raw(bytes: Uint8Array): void {
    this.varint(bytes.length);
    this.ensureCapacity(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  private ensureCapacity(needed: number): void {
    if (this.length + needed > this.bytes.length) this.grow(needed);
  }

  /** Apart from its check, so that V8 can inline that. */
  private grow(needed: number): void {
    const larger = new Uint8Array(Math.max(this.bytes.length * 2, this.length + needed));
    larger.set(this.bytes);
    this.bytes = larger;
    this.view = new DataView(larger.buffer);
  }
}

function isList(value: object): value is readonly PlainValue[] {
  return Array.isArray(value);
}

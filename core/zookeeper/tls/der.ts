/** DER, the binary form of certificates: only the types that X.509 needs. */

import { concatBytes } from '../../simulator/host/process/streams.ts';

export const DerTag = {
  boolean: 0x01,
  integer: 0x02,
  bits: 0x03,
  octets: 0x04,
  null: 0x05,
  oid: 0x06,
  utf8: 0x0c,
  printable: 0x13,
  utcTime: 0x17,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
} as const;

export interface DerElement {
  readonly tag: number;
  readonly content: Uint8Array;
  /** The encoded element, including its tag and length. */
  readonly whole: Uint8Array;
}

export class DerError extends Error {}

/** Reads consecutive elements up to the end of the bytes. @throws DerError */
export function readDerElements(bytes: Uint8Array): DerElement[] {
  const elements: DerElement[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes[at]!;
    let from = at + 2;
    let length = bytes[at + 1] ?? Number.NaN;
    if (length > 0x80) {
      const digits = bytes.subarray(from, from + length - 0x80);
      from += digits.length;
      length = digits.reduce((sum, digit) => sum * 256 + digit, 0);
    }

    const end = from + length;
    if (!(end <= bytes.length)) throw new DerError('the data ends too early');

    elements.push({ tag, content: bytes.subarray(from, end), whole: bytes.subarray(at, end) });
    at = end;
  }

  return elements;
}

/** The children of the first element, which must be a sequence or set. @throws DerError */
export function partsOf(bytes: Uint8Array): DerElement[] {
  const [first] = readDerElements(bytes);
  if (first === undefined || (first.tag & 0x20) === 0) throw new DerError('not a sequence');
  return readDerElements(first.content);
}

export function der(tag: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const content = concatBytes(parts);
  const { length } = content;
  if (length < 0x80) return concatBytes([Uint8Array.of(tag, length), content]);
  const digits: number[] = [];
  for (let rest = length; rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest % 256);
  return concatBytes([Uint8Array.of(tag, 0x80 + digits.length, ...digits), content]);
}

export const sequence = (...parts: readonly Uint8Array[]): Uint8Array =>
  der(DerTag.sequence, ...parts);

/** Encodes a positive integer, given as big-endian bytes. */
export function integer(digits: Uint8Array): Uint8Array {
  return der(DerTag.integer, digits[0]! >= 0x80 ? concatBytes([Uint8Array.of(0), digits]) : digits);
}

export const bitString = (bytes: Uint8Array): Uint8Array =>
  der(DerTag.bits, Uint8Array.of(0), bytes);

/** Encodes an object identifier, such as `1.2.840.113549.1.1.11`. */
export function oid(text: string): Uint8Array {
  const [first = 0, second = 0, ...rest] = text.split('.').map(Number);
  const bytes = [first * 40 + second, ...rest].flatMap((value) => {
    const digits = [value % 128];
    for (let left = Math.floor(value / 128); left > 0; left = Math.floor(left / 128)) {
      digits.unshift(0x80 + (left % 128));
    }
    return digits;
  });
  return der(DerTag.oid, Uint8Array.from(bytes));
}

export function decodeOid(content: Uint8Array): string {
  const values: number[] = [];
  let value = 0;
  for (const byte of content) {
    value = value * 128 + (byte % 128);
    if (byte >= 0x80) continue;
    values.push(value);
    value = 0;
  }
  const [head = 0, ...rest] = values;
  const firstArc = Math.min(2, Math.floor(head / 40));
  return [firstArc, head - firstArc * 40, ...rest].join('.');
}

/** The range of times that X.509 can encode. */
const FIRST_MS = Date.UTC(1950, 0);
const LAST_MS = Date.UTC(9999, 11, 31, 23, 59, 59);

/** Encodes a time as X.509 requires: with a two-digit year until 2049, and four digits after that. */
export function derTime(ms: number): Uint8Array {
  const digits = new Date(Math.max(FIRST_MS, Math.min(ms, LAST_MS)))
    .toISOString()
    .replace(/\.\d+|\D/g, '');
  const isShort = digits < '2050';
  const text = `${isShort ? digits.slice(2) : digits}Z`;
  return der(isShort ? DerTag.utcTime : DerTag.time, new TextEncoder().encode(text));
}

/** @throws DerError */
export function parseDerTime({ tag, content }: DerElement): number {
  const text = new TextDecoder().decode(content);
  const full = tag === DerTag.utcTime ? `${text < '50' ? '20' : '19'}${text}` : text;
  const iso = full.replace(/^(....)(..)(..)(..)(..)(..)?Z$/, (_, y, m, d, h, min, s = '00') => {
    return `${y}-${m}-${d}T${h}:${min}:${s}Z`;
  });
  const ms = Date.parse(iso);
  if (Number.isNaN(ms)) throw new DerError(`not a time: ${text}`);
  return ms;
}

/** Numbers as Java reads and prints them. */

import { JAVA, JavaException } from './exception.ts';

/** `Long.toHexString`: negative numbers are in two's complement. */
export function hex(value: bigint): string {
  return BigInt.asUintN(64, value).toString(16);
}

/** Formats a session id or zxid (which may be -1) as ZooKeeper does: `0x10000185e840000`. */
export function hexId(id: bigint): string {
  return `0x${hex(id)}`;
}

const INT = /^[+-]?\d+$/;
const INT_MIN = -2147483648;
const INT_MAX = 2147483647;

/** `Integer.parseInt`. @returns undefined where Java throws */
export function javaInt(text: string): number | undefined {
  if (!INT.test(text)) return undefined;
  const value = Number(text);
  return value >= INT_MIN && value <= INT_MAX ? value : undefined;
}

/** `Long.parseLong`, for ids that fit a double. @returns undefined where Java throws */
export function javaLong(text: string): number | undefined {
  if (!INT.test(text)) return undefined;
  const value = Number(text);
  return Number.isSafeInteger(value) ? value : undefined;
}

/** The message of Java's `NumberFormatException`. */
export function notANumber(text: string): string {
  return `For input string: "${text}"`;
}

export function numberFormatException(text: string): JavaException {
  return new JavaException(JAVA.numberFormat, notANumber(text));
}

/** @throws JavaException NumberFormatException */
export function parseJavaInt(text: string): number {
  const value = javaInt(text);
  if (value === undefined) throw numberFormatException(text);
  return value;
}

/** `Long.parseLong`, rounded beyond 2^53. @throws JavaException NumberFormatException */
export function parseJavaLong(text: string): number {
  const value = INT.test(text) ? BigInt(text) : undefined;
  if (value === undefined || BigInt.asIntN(64, value) !== value) throw numberFormatException(text);
  return Number(value);
}

/** `Double.toString`: `0.0`, `5.9429`. Uses scientific notation (`5.0E-4`) below 10^-3 and from 10^7 up. */
export function doubleText(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  const isPlain = size === 0 || (size >= 1e-3 && size < 1e7);
  const [digits = '', exponent] = (isPlain ? String(value) : value.toExponential()).split('e');
  const fraction = digits.includes('.') ? '' : '.0';
  return `${digits}${fraction}${isPlain ? '' : `E${Number(exponent)}`}`;
}

/** `Float.toString`: prints the fewest digits that parse back to the same single-precision number. */
export function floatText(value: number): string {
  const single = Math.fround(value);
  for (let digits = 1; digits <= 9; digits++) {
    const short = Number(single.toPrecision(digits));
    if (Math.fround(short) === single) return doubleText(short);
  }
  return doubleText(single);
}

/** Two lower-case hex digits for each byte. */
export function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, hexByte).join('');
}

/** A table, since `toString(16)` is slow. */
const HEX_BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** The lowest byte as two hex digits. */
export function hexByte(value: number): string {
  return HEX_BYTES[value & 0xff]!;
}

/** Parsers of `Configuration`, such as `getInt`, `getTimeDuration` and `getLongBytes`. */

import {
  illegalArgument,
  JAVA,
  JavaException,
  numberFormatException,
  parseJavaLong,
} from '../../../core/stdlib/java/index.ts';

export type TimeUnit = 'ns' | 'us' | 'ms' | 's' | 'm' | 'h' | 'd';

const MILLISECONDS: Readonly<Record<TimeUnit, number>> = {
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};

export const UNIT_NAMES: Readonly<Record<TimeUnit, string>> = {
  ns: 'nanoseconds',
  us: 'microseconds',
  ms: 'milliseconds',
  s: 'seconds',
  m: 'minutes',
  h: 'hours',
  d: 'days',
};

const PREFIXES = 'kmgtpe';

const LARGEST_INT = 2 ** 31 - 1;

/** `getInt`: decimal, or hexadecimal after `0x`. */
export function readInt(text: string): number {
  const value = readLong(text);
  if (value > LARGEST_INT || value < -LARGEST_INT - 1) throw numberFormatException(text.trim());
  return value;
}

/** Like {@link readInt}, but without the 32-bit range check. */
export function readLong(text: string): number {
  const trimmed = text.trim();
  const hex = /^(-?)0x([0-9a-f]+)$/i.exec(trimmed);
  if (!hex) return parseJavaLong(trimmed);
  return Number.parseInt(`${hex[1]}${hex[2]}`, 16);
}

/** `getFloat`, `getDouble`: accepts Java literals such as `0.999f`. */
export function readFloat(text: string): number {
  const trimmed = text.trim();
  const number = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)[fd]?$/i.exec(trimmed)?.[1];
  if (number !== undefined) return Number(number);
  throw trimmed === ''
    ? new JavaException(JAVA.numberFormat, 'empty String')
    : numberFormatException(trimmed);
}

/** `getTimeDuration` in milliseconds: `30s`, or a bare number in `unit`. */
export function readDuration(text: string, unit: TimeUnit): number {
  const trimmed = text.trim().toLowerCase();
  const suffix = /(ns|us|ms|s|m|h|d)$/.exec(trimmed)?.[1] as TimeUnit | undefined;
  const digits = suffix === undefined ? trimmed : trimmed.slice(0, -suffix.length);
  return Math.trunc(parseJavaLong(digits) * MILLISECONDS[suffix ?? unit]);
}

/** Parses a duration without a unit suffix, which Hadoop reads with `getInt` or `getLong`. Returns milliseconds. */
export function readBareDuration(text: string, unit: TimeUnit, read = readLong): number {
  return read(text) * MILLISECONDS[unit];
}

/** `getLongBytes`: `64m`, `1G`, in powers of 1024. */
export function readSize(text: string): number {
  const trimmed = text.trim();
  const last = trimmed.slice(-1);
  if (/\d/.test(last) || trimmed === '') return parseJavaLong(trimmed);
  const power = PREFIXES.indexOf(last.toLowerCase());
  if (power < 0) {
    const allowed = 'Allowed prefixes are k, m, g, t, p, e(case insensitive)';
    throw illegalArgument(`Invalid size prefix '${last}' in '${trimmed}'. ${allowed}`);
  }
  return parseJavaLong(trimmed.slice(0, -1)) * 1024 ** (power + 1);
}

/** Parses `true` or `false` like `getBoolean`. Returns undefined for any other text, so that the default applies. */
export function readBool(text: string): boolean | undefined {
  const word = text.trim().toLowerCase();
  return word === 'true' ? true : word === 'false' ? false : undefined;
}

/** `getTrimmedStringCollection`: split at commas and newlines, without empty items. */
export function readList(text: string): readonly string[] {
  return text
    .split(/[,\n]/)
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

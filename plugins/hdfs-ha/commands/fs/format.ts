/** Formats of sizes, times and permissions in the shell and the reports of HDFS. */

import { formatTime } from '../../../../core/plugin/index.ts';

const PREFIXES = ['K', 'M', 'G', 'T', 'P', 'E'] as const;

/** `StringUtils.TraditionalBinaryPrefix.long2String`: `2.0 K`, `24 KB`. */
export function binaryPrefix(count: number | bigint, unit: string, decimals: number): string {
  if (count < 0) return `-${binaryPrefix(-count, unit, decimals)}`;
  if (count < 1024) return unit === '' ? String(count) : `${count} ${unit}`;

  let at = 0;
  while (at < PREFIXES.length - 1 && count >= 1024 ** (at + 2)) at++;

  const value = Number(count) / 1024 ** (at + 1);
  // The conversion can round a bigint to a whole number of units.
  if (Number.isInteger(value) && BigInt(Number(count)) === BigInt(count))
    return `${value} ${PREFIXES[at]}${unit}`;

  const text = value.toFixed(decimals);
  const roundedUp = text.startsWith('1024') && at < PREFIXES.length - 1;

  return roundedUp
    ? `${(value / 1024).toFixed(decimals)} ${PREFIXES[at + 1]}${unit}`
    : `${text} ${PREFIXES[at]}${unit}`;
}

/** Formats a time in UTC, the time zone of all simulated hosts: `2025-05-18 12:20:31`. */
export function dateTime(ms: number): string {
  return formatTime(ms, '%F %T');
}

/** Parses `yyyyMMdd:HHmmss`; undefined if invalid. */
export function parseTimestamp(text: string): number | undefined {
  const match = /^(\d{4})(\d{2})(\d{2}):(\d{2})(\d{2})(\d{2})$/.exec(text);
  if (!match) return undefined;
  const [year, month, ...rest] = match.slice(1).map(Number);
  return Date.UTC(year!, month! - 1, ...rest);
}

const RIGHTS = ['---', '--x', '-w-', '-wx', 'r--', 'r-x', 'rw-', 'rwx'];

/** `FsPermission.toString`: `rwxr-x--T`. */
export function permissionText(permission: number): string {
  const text =
    RIGHTS[(permission >> 6) & 7]! + RIGHTS[(permission >> 3) & 7] + RIGHTS[permission & 7];
  if ((permission & 0o1000) === 0) return text;
  return text.slice(0, 8) + (permission & 1 ? 't' : 'T');
}

/** Formats a fraction as a percentage. */
export function percent(fraction: number, decimals: number): string {
  return `${(fraction * 100).toFixed(decimals)}%`;
}

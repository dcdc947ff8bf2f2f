/** Dates (in UTC) in the text formats of the JDK, Logback and Jetty. */

import { formatTime } from '../../simulator/host/calendar.ts';

/** `java.util.Date.toString` in UTC: `Sun Nov 22 01:28:10 UTC 2026`. */
export function javaDate(epochMs: number): string {
  return formatTime(epochMs, '%a %b %d %T %Z %Y');
}

/** The HTTP `Date` header: `Sun, 22 Nov 2026 01:29:13 GMT`. */
export function httpDate(epochMs: number): string {
  return formatTime(epochMs, '%a, %d %b %Y %T GMT');
}

/** The range of times for which `toISOString` prints a four-digit year. */
const FOUR_DIGITS = { from: Date.UTC(1000, 0), to: Date.UTC(10_000, 0) } as const;

/** Caches the last formatted second, because consecutive log lines usually share it. */
let lastSecond = { from: 0, text: '1970-01-01 00:00:00' };

/** Logback's ISO8601: `2026-11-22 01:28:10,123`. Called for every line of every log. */
export function logDate(epochMs: number): string {
  const isUsual = epochMs >= FOUR_DIGITS.from && epochMs < FOUR_DIGITS.to;
  if (!isUsual) return formatTime(epochMs, '%F %T,%3N');
  const whole = Math.trunc(epochMs);
  const from = whole - (((whole % 1_000) + 1_000) % 1_000);
  if (from !== lastSecond.from) {
    const iso = new Date(from).toISOString();
    lastSecond = { from, text: `${iso.slice(0, 10)} ${iso.slice(11, 19)}` };
  }
  return `${lastSecond.text},${String(whole - from).padStart(3, '0')}`;
}

/** `DateFormat.getDateTimeInstance()` of an English JDK: `Nov 22, 2026, 1:28:10 AM`. */
export function mediumDate(epochMs: number): string {
  return formatTime(epochMs, '%b %-d, %Y, %-I:%M:%S %p');
}

/** `DateFormat.getDateTimeInstance(SHORT, LONG)` of an English JDK: `11/26/26, 8:03:21 AM UTC`. */
export function shortDate(epochMs: number): string {
  return formatTime(epochMs, '%-m/%-d/%y, %-I:%M:%S %p UTC');
}

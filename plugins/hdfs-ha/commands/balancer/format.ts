/** How the balancer writes numbers and times. */

import { formatTime } from '../../../../core/plugin/index.ts';
import { doubleText } from '../../../../core/stdlib/java/index.ts';
import { binaryPrefix } from '../fs/format.ts';

export const BALANCER_LOG = 'balancer.Balancer';
export const DISPATCHER_LOG = 'balancer.Dispatcher';

/** `StringUtils.byteDesc`: `64.11 MB`. */
export function byteDesc(bytes: number): string {
  return binaryPrefix(bytes, 'B', 2);
}

/** `time2Str`: `1.942 seconds`. */
export function elapsedText(elapsedMs: number): string {
  const ms = Math.trunc(elapsedMs);
  if (ms < 1_000) return `${doubleText(ms)} milliseconds`;
  if (ms < 60_000) return `${doubleText(ms / 1_000)} seconds`;
  if (ms < 3_600_000) return `${doubleText(ms / 60_000)} minutes`;
  return `${doubleText(ms / 3_600_000)} hours`;
}

/** Formats a date like Java 8's `DateFormat.getDateTimeInstance`, padded: `Dec 24, 2026 12:18:09 AM`. */
export function dateColumn(ms: number): string {
  return formatTime(ms, '%b %-d, %Y %-I:%M:%S %p').padEnd(24);
}

/** Formats values for reports: durations in a suitable unit, counts with a noun, and versions. */

export { humanDuration } from '../../core/base/util/human-duration.ts';

/** A time within the run, in seconds with milliseconds: `81.204`. */
export function formatTimestamp(ms: number): string {
  return (ms / 1_000).toFixed(3);
}

/** Formats product versions as `hadoop 3.3.6, java 17`. */
export function formatVersions(versions: object = {}, separator = ' '): string {
  const pairs = Object.entries(versions).map((pair) => pair.join(separator));
  return pairs.join(', ');
}

/** `1 step`, `2 steps`. */
export function pluralize(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}

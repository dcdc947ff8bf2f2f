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

const BYTE_UNITS = ['B', 'KB', 'MB', 'GB', 'TB'];

/** `512 B`, `4.12 KB`, `64 MB`. A KB is 1000 bytes, as in a scenario. */
export function humanBytes(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  const power = Math.min(Math.floor((`${rounded}`.length - 1) / 3), BYTE_UNITS.length - 1);
  return `${rounded / 1_000 ** power} ${BYTE_UNITS[power]}`;
}

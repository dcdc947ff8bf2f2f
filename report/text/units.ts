/** Formats values for reports: durations in a suitable unit, counts with a noun, and versions. */

/** Formats a duration as `0.21 s`, `3.2 s`, `2 min 5 s` or `1 h 3 min`. */
export function humanDuration(ms: number): string {
  const seconds = ms / 1_000;
  if (seconds < 0.995) return `${seconds.toFixed(2)} s`;
  if (seconds < 99.95) return `${seconds.toFixed(1)} s`;
  const whole = Math.round(seconds);
  if (whole < 3_600) return join(Math.floor(whole / 60), 'min', whole % 60, 's');
  const minutes = Math.round(whole / 60);
  return join(Math.floor(minutes / 60), 'h', minutes % 60, 'min');
}

function join(large: number, unit: string, small: number, smallUnit: string): string {
  return small === 0 ? `${large} ${unit}` : `${large} ${unit} ${small} ${smallUnit}`;
}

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

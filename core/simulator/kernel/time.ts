/** Virtual time: integer microseconds since the start of the run. */

export const MILLISECOND = 1_000;
export const SECOND = 1_000_000;

export function millisToMicros(milliseconds: number): number {
  return Math.round(milliseconds * MILLISECOND);
}

/** Formats a time for reports: `81.204 s`. */
export function formatSeconds(micros: number): string {
  return `${(micros / SECOND).toFixed(3)} s`;
}

/** Like `formatSeconds`, without trailing zeros: `5 s`, `0.25 s`. */
export function formatPlainSeconds(micros: number): string {
  return `${Number((micros / SECOND).toFixed(3))} s`;
}

/** Relates the times of a run with real processes to the times of day in their logs. */

export interface WallClock {
  /** The Unix time of the run's time 0. */
  readonly startEpochMs: number;
  /** The machine's time zone, in minutes east of UTC. */
  readonly utcOffsetMinutes: number;
  /** From `atMs` on, the run's time was a total of `lagMs` behind the wall clock. Earliest first. */
  readonly lags: readonly { readonly atMs: number; readonly lagMs: number }[];
}

/** `2026-03-01T14:05:09.120+01:00` */
export function timestampAt(clock: WallClock, atMs: number): string {
  const lagMs = clock.lags.findLast((lag) => lag.atMs <= atMs)?.lagMs ?? 0;
  const localMs = clock.startEpochMs + atMs + lagMs + clock.utcOffsetMinutes * 60_000;
  return new Date(localMs).toISOString().replace('Z', utcOffsetOf(clock));
}

/** `14:05:09.120`, in the machine's time zone. */
export function timeOfDayAt(clock: WallClock, atMs: number): string {
  return timestampAt(clock, atMs).slice('2026-03-01T'.length, -'+01:00'.length);
}

/** `+01:00` */
export function utcOffsetOf({ utcOffsetMinutes }: WallClock): string {
  const minutes = Math.abs(utcOffsetMinutes);
  const parts = [Math.floor(minutes / 60), minutes % 60].map((part) => `${part}`.padStart(2, '0'));
  return (utcOffsetMinutes < 0 ? '-' : '+') + parts.join(':');
}

/** Relates the times of a run with real processes to the times of day in their logs. */

export interface WallClock {
  /** The Unix time of the run's time 0. */
  readonly startEpochMs: number;
  /** The machine's time zone, in minutes east of UTC. */
  readonly utcOffsetMinutes: number;
  /** From `atMs` on, the run's time was a total of `lagMs` behind the wall clock. Earliest first. */
  readonly lags: readonly { readonly atMs: number; readonly lagMs: number }[];
  /** Earliest first. Absent in reports up to 0.1.9. */
  readonly holds?: readonly Hold[];
}

/** The run waited for Quorate's own work, so all that came after `atMs` was at least `untilMs` after `startEpochMs`. */
export interface Hold {
  readonly atMs: number;
  readonly untilMs: number;
}

/** The work that undoes a fault begins a round trip after its heal. */
const UNDOING_MS = 2;

/** The time of the run at which a fault that was healed at `endMs` had really ended. */
export function undoneMs(endMs: number): number {
  return endMs + UNDOING_MS;
}

/** `2026-03-01T14:05:09.120+01:00` */
export function timestampAt(clock: WallClock, atMs: number): string {
  const lagMs = clock.lags.findLast((lag) => lag.atMs <= atMs)?.lagMs ?? 0;
  const heldMs = clock.holds?.findLast((hold) => hold.atMs < atMs)?.untilMs ?? 0;
  const localMs =
    clock.startEpochMs + Math.max(atMs + lagMs, heldMs) + clock.utcOffsetMinutes * 60_000;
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

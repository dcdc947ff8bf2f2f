/** Makes `Temporal.Now` follow the host's clock and time zone, where Node has `Temporal`. */

interface ZonedDateTime {
  toPlainDateTime(): object;
  toPlainDate(): object;
  toPlainTime(): object;
}

interface TemporalNamespace {
  Now: object;
  readonly Instant: {
    fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): ZonedDateTime };
  };
}

const TIME_ZONE = 'UTC';

export function simulateTemporal(global: object, nowMs: () => number): void {
  const temporal: TemporalNamespace | undefined = Reflect.get(global, 'Temporal');
  if (!temporal) return;

  const instant = () => temporal.Instant.fromEpochMilliseconds(Math.floor(nowMs()));
  const zoned = (zone: unknown = TIME_ZONE) => instant().toZonedDateTimeISO(zone);
  // Replaces the whole object, so that no method of another V8 version can read the real clock.
  temporal.Now = {
    [Symbol.toStringTag]: 'Temporal.Now',
    instant,
    timeZoneId: () => TIME_ZONE,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: unknown) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zoned(zone).toPlainTime(),
  };
}

/** Pins the locale and time zone in which `Temporal` values are formatted, for plugins and Node programs alike. */

type MapArguments = (values: unknown[]) => unknown[];

/** `localize` fills in the arguments of `toLocaleString`, and `wrap` makes a method use such a function. */
export function localizeTemporal(
  global: object,
  localize: MapArguments,
  wrap: (holder: object, method: string, map: MapArguments) => void,
): void {
  const temporal: Record<string, { prototype?: object }> = Reflect.get(global, 'Temporal') ?? {};
  // A ZonedDateTime has its own time zone, and rejects the option.
  const keepZone: MapArguments = ([locale, options]) => [localize([locale])[0], options];
  for (const name of Object.getOwnPropertyNames(temporal)) {
    const { prototype } = temporal[name]!;
    if (prototype)
      wrap(prototype, 'toLocaleString', name === 'ZonedDateTime' ? keepZone : localize);
  }
}

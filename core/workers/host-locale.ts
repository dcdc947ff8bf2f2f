/**
 * Makes simulated processes format dates, numbers and text in UTC and the `en-US` locale, regardless of the
 * settings of the machine that runs Quorate.
 */

import { localizeTemporal } from '../base/util/temporal-locale.ts';
import { type Callable, isSimulated, wrapFunction } from './traps.ts';

const CONSTRUCTOR_EXCEPT_LOCALE = /^(?!Locale$)[A-Z]/;

const LOCALE = 'en-US';
const PARTS = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds'];
/** A time zone at the end of a date, such as `Z`, `PST`, `+02:00` or `GMT+0200 (CEST)`. */
const ZONE = /(\dZ|\b(GMT|UTC?|Z|[ECMP][SD]T)|(:\d\d(\.\d+)? ?|GMT|UTC)[+-]\d\d:?\d\d)( \(.*\))?$/i;
/** An ISO date without a time, such as `2024-05-01`, which JavaScript already parses as UTC. */
const ISO_DAY = /^([+-]\d\d)?\d{4}(-\d\d){0,2}$/;

export function useHostLocale(): void {
  useUtc();

  const formats = Object.getOwnPropertyNames(Intl).filter((name) =>
    CONSTRUCTOR_EXCEPT_LOCALE.test(name),
  );
  for (const name of formats) change(Intl, name, (all) => localized(all));

  for (const { prototype } of [Date, Number, BigInt, String]) {
    for (const name of Object.getOwnPropertyNames(prototype)) {
      if (name.startsWith('toLocale')) change(prototype, name, (all) => localized(all));
    }
  }

  change(String.prototype, 'localeCompare', ([to, locale = LOCALE, how]) => [to, locale, how]);
  localizeTemporal(globalThis, localized, change);
  const now = Reflect.get(globalThis, 'Temporal')?.Now ?? {};
  wrapFunction(now, 'timeZoneId', (real) => () => (isSimulated() ? 'UTC' : real()));
}

function localized([locale = LOCALE, options]: unknown[]): unknown[] {
  const { timeZone = 'UTC' } = (options ?? {}) as Intl.DateTimeFormatOptions;
  return [locale, { ...(options as object), timeZone }];
}

function useUtc(): void {
  const { prototype, UTC } = Date;

  const instead = (name: string, utc: Callable) =>
    wrapFunction(prototype, name, (real) => {
      return function (this: Date, ...all: unknown[]) {
        return (isSimulated() ? utc : real).apply(this, all);
      };
    });

  for (const verb of ['get', 'set']) {
    for (const part of PARTS)
      instead(`${verb}${part}`, Reflect.get(prototype, `${verb}UTC${part}`));
  }
  instead('getTimezoneOffset', () => 0);

  // These reorder the parts of `toUTCString()`: `Wed, 01 May 2024` becomes `Wed May 01 2024`.
  const [day, time] = ['$1 $3 $2 $4', '$5 GMT+0000 (Coordinated Universal Time)'];
  const texts = { toString: `${day} ${time}`, toDateString: day, toTimeString: time };
  for (const [name, form] of Object.entries(texts)) {
    instead(name, function (this: Date) {
      return this.toUTCString().replace(/^(\w+), (\d+) (\w+) (\S+) (\S+) GMT$/, form);
    });
  }

  change(Date, 'parse', ([text]) => [withZone(String(text))]);
  change(globalThis, 'Date', (all) => {
    if (all.length > 1) return [UTC(...(all as Parameters<typeof UTC>))];
    return typeof all[0] === 'string' ? [withZone(all[0])] : all;
  });
}

/** Marks a date without a time zone as UTC. Otherwise it would be parsed in the machine's zone. */
function withZone(given: string): string {
  const text = given.trim();
  if (ZONE.test(text) || ISO_DAY.test(text)) return text;
  return /\dT\d/.test(text) ? `${text}Z` : `${text} UTC`;
}

/** Changes the arguments with which a simulated process calls a function or a constructor. */
function change(holder: object, name: string, to: (all: unknown[]) => unknown[]): void {
  const given = (all: unknown[]) => (isSimulated() ? to(all) : all);
  wrapFunction(holder, name, (real) => {
    return new Proxy(real, {
      apply: (_, self, all) => Reflect.apply(real, self, given(all)),
      construct: (_, all, target) => Reflect.construct(real, given(all), target),
    });
  });
}

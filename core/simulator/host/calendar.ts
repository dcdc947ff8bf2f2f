/** Formats dates of the host's wall clock, in UTC and the C locale. */

interface CivilTime {
  readonly year: number;
  readonly month: number;
  readonly day: number;
  /** 0 is Sunday. */
  readonly weekday: number;
  readonly yearDay: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly millisecond: number;
}

const MONTHS =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

const DAY_MS = 86_400_000;
/** The Gregorian calendar, weekdays included, repeats every 400 years. */
const ERA_MS = 146_097 * DAY_MS;

/** Splits epoch milliseconds into date fields. Handles 400-year cycles separately, since `Date`'s range is limited. */
function civilTime(ms: number): CivilTime {
  const eras = Math.floor(ms / ERA_MS);
  const inEra = ms - eras * ERA_MS;
  const date = new Date(inEra);

  return {
    year: date.getUTCFullYear() + 400 * eras,
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    weekday: date.getUTCDay(),
    yearDay: Math.floor((inEra - Date.UTC(date.getUTCFullYear(), 0)) / DAY_MS) + 1,
    hour: date.getUTCHours(),
    minute: date.getUTCMinutes(),
    second: date.getUTCSeconds(),
    millisecond: inEra % 1_000,
  };
}

const two = (value: number): string => String(value).padStart(2, '0');
const three = (value: number): string => String(value).padStart(3, '0');

/** `strftime` conversions by letter. Composite conversions are in {@link COMBINED}. */
const CONVERSIONS: Readonly<Record<string, (time: CivilTime, ms: number) => string>> = {
  '%': () => '%',
  a: ({ weekday }) => (WEEKDAYS[weekday] ?? '').slice(0, 3),
  A: ({ weekday }) => WEEKDAYS[weekday] ?? '',
  b: ({ month }) => (MONTHS[month - 1] ?? '').slice(0, 3),
  B: ({ month }) => MONTHS[month - 1] ?? '',
  d: ({ day }) => two(day),
  e: ({ day }) => String(day).padStart(2),
  H: ({ hour }) => two(hour),
  I: ({ hour }) => two(hour % 12 || 12),
  j: ({ yearDay }) => three(yearDay),
  m: ({ month }) => two(month),
  M: ({ minute }) => two(minute),
  n: () => '\n',
  N: ({ millisecond }) => `${three(millisecond)}000000`,
  p: ({ hour }) => (hour < 12 ? 'AM' : 'PM'),
  s: (_, ms) => String(Math.floor(ms / 1_000)),
  S: ({ second }) => two(second),
  t: () => '\t',
  u: ({ weekday }) => String(weekday || 7),
  w: ({ weekday }) => String(weekday),
  y: ({ year }) => two(year % 100),
  Y: ({ year }) => String(year),
  z: () => '+0000',
  Z: () => 'UTC',
};

const COMBINED: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  R: '%H:%M',
  T: '%H:%M:%S',
};

/** `strftime` with GNU's `%s`, `%N`, `%3N` and `%-d`. Unknown conversions are kept. */
export function formatTime(ms: number, format: string): string {
  return formatCivil(civilTime(ms), ms, format);
}

function formatCivil(time: CivilTime, ms: number, format: string): string {
  return format
    .replaceAll('%3N', () => three(time.millisecond))
    .replace(/%(-?)([%A-Za-z])/g, (whole, bare: string, letter: string) => {
      const combined = COMBINED[letter];
      const text =
        combined === undefined ? CONVERSIONS[letter]?.(time, ms) : formatCivil(time, ms, combined);
      if (text === undefined) return whole;
      return bare === '' ? text : text.replace(/^[ 0]+(?=\d)/, '');
    });
}

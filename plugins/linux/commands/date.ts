/** date: prints this host's wall-clock time in UTC, including simulated clock skew and drift. */

import { formatTime } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { failureOf, NotModelled } from '../lib/errors.ts';
import { expectOperands } from '../lib/options.ts';

export const date = command({
  name: 'date',
  summary: 'Prints or sets the date and time',
  usage: 'date [-u] [-d DATE | -s DATE] [+FORMAT]',
  options: {
    flags: 'u',
    values: 'ds',
    long: { utc: 'u', universal: 'u', date: 'd', set: 's' },
  },
  main(sys, options) {
    const [format = '+%a %b %e %H:%M:%S %Z %Y'] = expectOperands(options.operands, 0, 1);
    if (!format.startsWith('+')) throw new NotModelled('a date without -s');
    const wanted = options.value('s');
    const time = readDate(wanted ?? options.value('d'), sys.clock.wall());
    sys.print(formatTime(time, format.slice(1)));
    const isRefused = wanted !== undefined && failureOf(() => sys.clock.set(time)) !== undefined;
    return isRefused ? sys.fail(1, 'date: cannot set date: Operation not permitted') : 0;
  },
});

const MONTHS = 'janfebmaraprmayjunjulaugsepoctnovdec';
const TIME = '(?<hours>\\d\\d?):(?<minutes>\\d\\d)(?::(?<seconds>\\d\\d)(?:\\.\\d+)?)?';
/** The accepted forms: `2025-01-31 00:05`, `Fri Jan 31 00:05:39 2025` and `00:05`. */
const FORMS = [
  `(?<year>\\d{4})-(?<month>\\d\\d)-(?<day>\\d\\d)(?:[T ]+${TIME})?`,
  `(?:[a-z]{3} +)?(?<name>[a-z]{3}) +(?<day>\\d\\d?) +(?:${TIME} +)?(?<year>\\d{4})`,
  TIME,
].map((form) => new RegExp(`^${form}$`, 'i'));
const UTC = /(?: *\b(?:UTC|GMT)\b|(?<=\d)Z$| *\+00:?00$)/i;

const DAY_MS = 86_400_000;
const UNIT_MS = {
  second: 1_000,
  sec: 1_000,
  minute: 60_000,
  min: 60_000,
  hour: 3_600_000,
  day: DAY_MS,
  week: 7 * DAY_MS,
  fortnight: 14 * DAY_MS,
};
const UNIT_MONTHS = { month: 1, year: 12 };
const UNITS = Object.keys({ ...UNIT_MS, ...UNIT_MONTHS }).join('|');
/** `8 hours ago`, `-30min`, `next day`. */
const RELATIVE = new RegExp(
  `(?:([+-] *\\d+|(?<![\\d:.-])\\d+) *|\\b(last|next) +|\\b)(${UNITS})s?\\b( +ago\\b)?`,
  'g',
);
/** Matches an ambiguous date such as `10:00 +1 hour`, in which GNU date reads `+1` as a time zone. */
const ZONE_AFTER_TIME = /:\d\d *[+-] *\d+ *[a-z]/;

/** Parses a date string to epoch milliseconds. Returns `nowMs` if `text` is undefined. @throws NotModelled */
function readDate(text: string | undefined, nowMs: number): number {
  if (text === undefined) return nowMs;
  if (/^@\d+$/.test(text)) return Number(text.slice(1)) * 1_000;
  const words = text
    .toLowerCase()
    .replace(/\byesterday\b/g, '1 day ago')
    .replace(/\btomorrow\b/g, '1 day')
    .replace(/\b(now|today)\b/g, '0 sec');
  const shifts = [...words.matchAll(RELATIVE)];
  const rest = words.replace(RELATIVE, '').replace(UTC, '').trim();
  const date = new Date(rest === '' && shifts.length > 0 ? nowMs : readAbsolute(rest, nowMs));
  let [months, shiftMs] = [0, 0];
  for (const [, number = '1', word, unit = '', ago] of shifts) {
    const count = (word === 'last' ? -1 : Number(number.replaceAll(' ', ''))) * (ago ? -1 : 1);
    if (unit in UNIT_MONTHS) months += count * UNIT_MONTHS[unit as keyof typeof UNIT_MONTHS];
    else shiftMs += count * UNIT_MS[unit as keyof typeof UNIT_MS];
  }
  const timeMs = new Date(date.setUTCMonth(date.getUTCMonth() + months) + shiftMs).getTime();
  if (Number.isNaN(timeMs) || ZONE_AFTER_TIME.test(words)) {
    throw new NotModelled(`the date ‘${text}’`);
  }
  return timeMs;
}

/** Parses an absolute date; the day defaults to today and the time to midnight. Returns NaN if unrecognized. */
function readAbsolute(plain: string, nowMs: number): number {
  const found = FORMS.map((form) => form.exec(plain)?.groups).find(Boolean);
  const { year, month, name = '', day, hours = 0, minutes = 0, seconds = 0 } = found ?? {};
  const monthIndex = month ? Number(month) - 1 : MONTHS.indexOf(name.toLowerCase()) / 3;
  if (!found || !Number.isInteger(monthIndex)) return Number.NaN;
  const midnight = year
    ? Date.UTC(Number(year), monthIndex, Number(day))
    : nowMs - (nowMs % DAY_MS);
  return midnight + ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
}

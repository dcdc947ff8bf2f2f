/** The calendar functions that jq's C library leaves to its host, in UTC. */

import { DAY_MS, MONTH_NAMES } from '../date/calendar.ts';
import { NotModelled } from '../lib/errors.ts';
import type { Memory } from './memory.ts';

/** Offsets in `struct tm`. */
const TM = {
  second: 0,
  minute: 4,
  hour: 8,
  day: 12,
  month: 16,
  year: 20,
  weekday: 24,
  yearDay: 28,
  isSummer: 32,
  offset: 36,
};
const BASE_YEAR = 1900;

/** `gmtime` */
export function writeBrokenDownTime(memory: Memory, tm: number, seconds: number): void {
  const date = new Date(seconds * 1_000);
  if (Number.isNaN(date.getTime())) throw new NotModelled('a time so far from today');

  const newYear = new Date(0).setUTCFullYear(date.getUTCFullYear());
  memory.setInt(tm + TM.second, date.getUTCSeconds());
  memory.setInt(tm + TM.minute, date.getUTCMinutes());
  memory.setInt(tm + TM.hour, date.getUTCHours());
  memory.setInt(tm + TM.day, date.getUTCDate());
  memory.setInt(tm + TM.month, date.getUTCMonth());
  memory.setInt(tm + TM.year, date.getUTCFullYear() - BASE_YEAR);
  memory.setInt(tm + TM.weekday, date.getUTCDay());
  memory.setInt(tm + TM.yearDay, Math.floor((date.getTime() - newYear) / DAY_MS));
  memory.setInt(tm + TM.isSummer, 0);
  memory.setInt(tm + TM.offset, 0);
}

/** `timegm`, which also normalizes the fields. */
export function readBrokenDownTime(memory: Memory, tm: number): bigint {
  const field = (name: keyof typeof TM) => memory.int(tm + TM[name]);
  const date = new Date(0);
  date.setUTCFullYear(field('year') + BASE_YEAR, field('month'), field('day'));
  const seconds = date.setUTCHours(field('hour'), field('minute'), field('second')) / 1_000;

  writeBrokenDownTime(memory, tm, seconds);
  return BigInt(seconds);
}

/** The numeric conversions of `strptime`. `base` is subtracted before the number is stored. */
const NUMBERS: Readonly<
  Record<string, { offset: number; least: number; most: number; base: number }>
> = {
  '%Y': { offset: TM.year, least: 0, most: 9999, base: BASE_YEAR },
  '%m': { offset: TM.month, least: 1, most: 12, base: 1 },
  '%d': { offset: TM.day, least: 1, most: 31, base: 0 },
  '%H': { offset: TM.hour, least: 0, most: 23, base: 0 },
  '%M': { offset: TM.minute, least: 0, most: 59, base: 0 },
  '%S': { offset: TM.second, least: 0, most: 61, base: 0 },
};

/** `strptime`. @returns the address of the rest of the text, or 0 if it does not match. @throws NotModelled */
export function parseTime(memory: Memory, text: number, format: number, tm: number): number {
  const whole = memory.string(text);
  const plain = memory.string(format).replaceAll('%F', '%Y-%m-%d').replaceAll('%T', '%H:%M:%S');

  let length = 0;
  for (const item of plain.match(/%?./gs) ?? []) {
    const taken = parseItem(item, whole.slice(length), (offset, value) =>
      memory.setInt(tm + offset, value),
    );
    if (taken === undefined) return 0;
    length += taken;
  }
  return text + new TextEncoder().encode(whole.slice(0, length)).length;
}

/** @returns how many characters the conversion or literal takes, or undefined if it does not match */
function parseItem(
  item: string,
  rest: string,
  store: (offset: number, value: number) => void,
): number | undefined {
  if (/\s/.test(item)) return rest.length - rest.trimStart().length;
  if (!item.startsWith('%')) return rest.startsWith(item) ? 1 : undefined;

  if (item === '%b' || item === '%B') {
    const lower = rest.toLowerCase();
    const month = MONTH_NAMES.findIndex((name) => lower.startsWith(name.slice(0, 3)));
    if (month < 0) return undefined;
    store(TM.month, month);
    return lower.startsWith(MONTH_NAMES[month]!) ? MONTH_NAMES[month]!.length : 3;
  }

  const number = NUMBERS[item];
  if (!number) throw new NotModelled(`${item} in strptime`);
  const digits = (item === '%Y' ? /^ *\d{1,4}/ : /^ *\d\d?/).exec(rest)?.[0];
  const value = Number(digits);
  if (!(value >= number.least && value <= number.most)) return undefined;
  store(number.offset, value - number.base);
  return digits!.length;
}

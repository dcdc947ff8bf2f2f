/** The formats of GNU date: what `formatTime` knows, and zones, weeks and padding. */

import { formatTime } from '../../../core/plugin/index.ts';
import { NotModelled } from '../lib/errors.ts';
import { DAY_MS, MINUTE_MS } from './calendar.ts';
import type { Zone } from './zones.ts';

const CONVERSION = /%([-_0^#+]*)(\d*)(:*[A-Za-z%])/g;

const SAME_IN_EVERY_ZONE = ['s', 'S', '%', 'n', 't'];

/** Conversions that are short for others. */
const ALIASES: Readonly<Record<string, string>> = {
  h: '%b',
  k: '%_H',
  l: '%_I',
  r: '%I:%M:%S %p',
  x: '%m/%d/%y',
  X: '%T',
};

/** @throws NotModelled */
export function formatDate(timeMs: number, format: string, zone: Zone): string {
  return format.replace(CONVERSION, (whole, flags: string, width: string, name: string) => {
    if (name === 'N' && flags === '' && /^[1-9]?$/.test(width)) {
      return formatTime(timeMs, '%N').slice(0, Number(width || 9));
    }

    const text = convert(timeMs, name, zone);
    const flagged = text === undefined || width !== '' ? undefined : applyFlags(text, flags, name);
    if (flagged === undefined) throw new NotModelled(`the format ${whole}`);
    return flagged;
  });
}

function convert(timeMs: number, name: string, zone: Zone): string | undefined {
  const alias = ALIASES[name];
  if (alias) return formatDate(timeMs, alias, zone);

  if (SAME_IN_EVERY_ZONE.includes(name)) return formatTime(timeMs, `%${name}`);

  const { offsetMs, abbreviation } = zone(timeMs);
  if (name === 'Z') return abbreviation;
  if (name === 'z' || name === ':z') return formatOffset(offsetMs, name.slice(0, -1));
  // The modifiers `E` and `O`, and more colons.
  if (/[EO:]/.test(name)) return undefined;
  return convertLocal(timeMs + offsetMs, name);
}

function convertLocal(localMs: number, name: string): string {
  const number = (letter: string) => Number(formatTime(localMs, `%${letter}`));
  // An ISO week belongs to the year of its Thursday.
  const ofThursday = (format: string) => formatTime(localMs + (4 - number('u')) * DAY_MS, format);

  switch (name) {
    case 'C':
      return twoDigits(number('Y') / 100);
    case 'g':
      return ofThursday('%y');
    case 'G':
      return ofThursday('%Y');
    case 'P':
      return formatTime(localMs, '%p').toLowerCase();
    case 'q':
      return String(Math.ceil(number('m') / 3));
    case 'U':
      return twoDigits((number('j') + 6 - number('w')) / 7);
    case 'V':
      return twoDigits((Number(ofThursday('%j')) + 6) / 7);
    case 'W':
      return twoDigits((number('j') + 7 - number('u')) / 7);
    default:
      return formatTime(localMs, `%${name}`);
  }
}

function formatOffset(offsetMs: number, separator: string): string {
  const minutes = Math.abs(offsetMs) / MINUTE_MS;
  const sign = offsetMs < 0 ? '-' : '+';
  return `${sign}${twoDigits(minutes / 60)}${separator}${twoDigits(minutes % 60)}`;
}

/** Returns undefined for flags that are not modelled. */
function applyFlags(text: string, flags: string, name: string): string | undefined {
  if (flags === '') return text;
  if (flags === '^') return name === 'P' ? text : text.toUpperCase();
  if (/^[a-z]+$/i.test(text) && flags === '-') return text;
  if (!/^ *\d+$/.test(text) || name === 'N') return undefined;

  const bare = String(Number(text));
  if (flags === '-') return bare;
  if (flags === '_') return bare.padStart(text.length);
  return flags === '0' ? bare.padStart(text.length, '0') : undefined;
}

function twoDigits(value: number): string {
  return String(Math.floor(value)).padStart(2, '0');
}

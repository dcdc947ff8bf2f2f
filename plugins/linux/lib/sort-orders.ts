/** The orders in which sort can compare two keys. */

import { NotModelled } from './errors.ts';
import { compare } from './numbers.ts';

export type Order = (a: string, b: string) => number;

const NUMBER = /^[ \t]*(-?)(\d*)(?:\.(\d*))?(.?)/;
const UNITS = 'KMGTPEZY';

/** By option letter. */
export const ORDERS: Readonly<Record<string, Order>> = {
  n: byNumber,
  g: (a, b) => compare(floatOf(a), floatOf(b)),
  h: (a, b) => unitOf(a) - unitOf(b) || byNumber(a, b),
  V: byVersion,
};

/** Compares digits, since IDs and timestamps can be longer than a float is exact. */
function byNumber(a: string, b: string): number {
  const [x, y] = [NUMBER.exec(a)!, NUMBER.exec(b)!];
  const places = Math.max(x[3]?.length ?? 0, y[3]?.length ?? 0);
  const scaled = ([, sign, whole, decimals = '']: RegExpExecArray) => {
    return BigInt(`${sign}0${whole}${decimals.padEnd(places, '0')}`);
  };
  return compare(scaled(x), scaled(y));
}

function floatOf(text: string): number {
  if (/^\s*[-+]?(0x|inf|nan)/i.test(text)) throw new NotModelled(`-g with the number ${text}`);
  const value = Number.parseFloat(text);
  return Number.isNaN(value) ? -Infinity : value;
}

function unitOf(text: string): number {
  const [, sign, whole, decimals = '', unit] = NUMBER.exec(text)!;
  if (!unit || !/[1-9]/.test(whole + decimals)) return 0;

  const rank = UNITS.indexOf(unit === 'k' ? 'K' : unit) + 1;
  return sign ? -rank : rank;
}

/** Hidden names come first, and extensions such as `.tar.gz` only break ties. */
function byVersion(a: string, b: string): number {
  const rankOf = (name: string) => {
    const special = ['', '.', '..'].indexOf(name);
    if (special >= 0) return special;
    return name.startsWith('.') ? 3 : 4;
  };
  const stemOf = (name: string) => name.replace(/(\.[A-Za-z~][A-Za-z\d~]*)*$/, '');

  return rankOf(a) - rankOf(b) || byRuns(stemOf(a), stemOf(b)) || byRuns(a, b);
}

/** Compares alternating runs of other characters and of digits. */
function byRuns(a: string, b: string): number {
  const [left, right] = [a.split(/(\d+)/), b.split(/(\d+)/)];

  for (let at = 0; at < Math.max(left.length, right.length); at += 1) {
    const [x, y] = [left[at] ?? '', right[at] ?? ''];
    const order = at % 2 === 1 ? compare(BigInt(x), BigInt(y)) : compare(weigh(x), weigh(y));
    if (order !== 0) return order;
  }
  return 0;
}

/** Rewrites a run so that a tilde sorts first, then the end, then letters, then everything else. */
function weigh(run: string): string {
  const weighted = run.replace(/./gs, (char) => {
    if (char === '~') return '0';
    return /[A-Za-z]/.test(char) ? `2${char}` : `3${char}`;
  });
  return `${weighted}1`;
}

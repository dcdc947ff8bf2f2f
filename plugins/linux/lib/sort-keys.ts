/** The keys of sort: which part of a line each compares, and how. */

import { CommandError, NotModelled } from './errors.ts';
import { compare } from './numbers.ts';
import type { Options } from './options.ts';
import { ORDERS, type Order } from './sort-orders.ts';

const KEY = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/;
const MODIFIERS = 'bfghnrV';

interface Position {
  readonly field: number;
  /** The number of characters between the start of the field and the position. Undefined for the field's end. */
  readonly offset: number | undefined;
  readonly skipsBlanks: boolean;
}

/** The order of lines by all keys, in which different lines may be equal. */
export function orderByKeys(options: Options): Order {
  const separator = readSeparator(options.value('t'));
  const inherited = [...MODIFIERS].filter((letter) => options.has(letter)).join('');
  const keys = options.value('k') === undefined ? ['1'] : options.all('k');
  const orders = keys.map((key) => orderByKey(key, inherited, separator));

  return (a, b) => orders.reduce((result, order) => result || order(a, b), 0);
}

function readSeparator(text: string | undefined): string | undefined {
  if (text === '') throw new CommandError('empty tab', 2);
  if (text === '\\0') return '\0';
  if (text && text.length > 1) throw new CommandError(`multi-character tab ‘${text}’`, 2);
  return text;
}

function orderByKey(key: string, inherited: string, separator: string | undefined): Order {
  const [, field = 0, char = 1, startLetters = '', endField, endChar, endLetters = ''] =
    KEY.exec(key) ?? [];
  if ([field, char, endField].some((number) => Number(number) === 0)) {
    throw new CommandError(`invalid field specification ‘${key}’`, 2);
  }

  // A key with any modifier of its own inherits none.
  const own = startLetters + endLetters;
  const skipsBlanks = (letters: string) => (own ? letters : inherited).includes('b');
  const start = {
    field: Number(field),
    offset: Number(char) - 1,
    skipsBlanks: skipsBlanks(startLetters),
  };
  const end = {
    field: Number(endField),
    offset: Number(endChar) || undefined,
    skipsBlanks: skipsBlanks(endLetters),
  };

  const order = orderOf(own || inherited);
  const cut = (line: string) => {
    return line.slice(
      locate(line, start, separator),
      endField ? locate(line, end, separator) : undefined,
    );
  };
  return (a, b) => order(cut(a), cut(b));
}

function orderOf(letters: string): Order {
  const unknown = [...letters].find((letter) => !MODIFIERS.includes(letter));
  if (unknown) throw new NotModelled(`the modifier ${unknown} of a key`);
  const chosen = Object.keys(ORDERS).filter((letter) => letters.includes(letter));
  if (chosen.length > 1)
    throw new CommandError(`options '-${chosen.join('')}' are incompatible`, 2);

  const order = ORDERS[chosen[0] ?? ''] ?? compare<string>;
  const sign = letters.includes('r') ? -1 : 1;
  if (!letters.includes('f')) return (a, b) => sign * order(a, b);

  const fold = (text: string) => text.replace(/[a-z]+/g, (lower) => lower.toUpperCase());
  return (a, b) => sign * order(fold(a), fold(b));
}

function locate(
  line: string,
  { field, offset, skipsBlanks }: Position,
  separator: string | undefined,
): number {
  if (field === 1 && offset === 0 && !skipsBlanks) return 0;

  // Without a separator, a field includes the blanks before it.
  const fields = separator ? line.split(separator) : line.split(/(?<=[^ \t])(?=[ \t])/);
  if (field > fields.length) return line.length;
  const start = fields.slice(0, field - 1).join('').length + (separator ? field - 1 : 0);
  if (offset === undefined) return start + fields[field - 1]!.length;

  const blanks = skipsBlanks ? line.slice(start).search(/[^ \t]|$/) : 0;
  return start + blanks + offset;
}

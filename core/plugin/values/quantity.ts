/**
 * Parses numbers with units other than time (`10MB`, `1%`, `1Gbit/s`) and comparisons (`at least 2`, `1..3`).
 * Comparisons use words because `>` starts a block scalar in YAML.
 */

import { concat, msg, type Text, term } from '../../base/errors/message.ts';
import type { Parsed } from './duration.ts';

const BYTES: ReadonlyMap<string, number> = new Map([
  ['B', 1],
  ['KB', 1e3],
  ['MB', 1e6],
  ['GB', 1e9],
  ['TB', 1e12],
  ['KiB', 2 ** 10],
  ['MiB', 2 ** 20],
  ['GiB', 2 ** 30],
  ['TiB', 2 ** 40],
]);

const BITS: ReadonlyMap<string, number> = new Map([
  ['Kbit', 1e3],
  ['Mbit', 1e6],
  ['Gbit', 1e9],
]);

/** Parses `10MB`, `512KiB`, `0B`. `KB` is 1000 bytes, `KiB` 1024. */
export function parseBytes(text: string): Parsed<number> {
  const [, digits = '', unit = ''] = /^(\d+(?:\.\d+)?)\s*([A-Za-z]*)$/.exec(text.trim()) ?? [];
  if (digits === '')
    return {
      wrong: msg`[not-valid-size] is not a valid size`,
      hint: msg`[use-size-such] use a size such as \`10MB\` or \`64KiB\``,
    };

  if (unit === '') {
    return {
      wrong: msg`[no-unit] has no unit`,
      hint: msg`[add-unit-mb] add a unit: \`${digits}MB\`, \`${digits}KB\``,
    };
  }

  const size = BYTES.get(unit);
  if (size === undefined) {
    return {
      wrong: msg`[unknown-unit] has the unknown unit \`${unit}\``,
      hint: msg`[units] valid units: ${[...BYTES.keys()].map((name) => `\`${name}\``).join(', ')}`,
    };
  }

  // Use exact arithmetic, since `4.1 * 1e6` is not a whole number in floating point.
  const [whole, fraction = ''] = digits.split('.');
  const scaled = BigInt(whole + fraction) * BigInt(size);
  const scale = 10n ** BigInt(fraction.length);
  const value = scaled % scale === 0n ? Number(scaled / scale) : Number(digits) * size;

  return Number.isSafeInteger(value)
    ? { value }
    : { wrong: msg`[not-whole-number] is not a whole number of bytes`, hint: undefined };
}

/** Parses `1Gbit/s`, `100MB/s`. Returns bytes per second. */
export function parseBandwidth(text: string): Parsed<number> {
  const wrong = {
    wrong: msg`[not-valid-bandwidth] is not a valid bandwidth`,
    hint: msg`[use-bandwidth-such] use a bandwidth such as \`1Gbit/s\` or \`100MB/s\``,
  };
  const [, digits, unit] = /^(\d+(?:\.\d+)?)\s*([A-Za-z]+)\/s$/.exec(text.trim()) ?? [];
  if (digits === undefined || unit === undefined) return wrong;
  const bits = BITS.get(unit);
  const perSecond = bits === undefined ? BYTES.get(unit) : bits / 8;
  if (perSecond === undefined) return wrong;
  const value = Math.round(Number(digits) * perSecond);
  return value > 0 ? { value } : wrong;
}

/** Parses `1%`, `0.01%`. Returns parts per million, 0 to 1 000 000. */
export function parsePercent(text: string): Parsed<number> {
  const [, digits] = /^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim()) ?? [];
  if (digits === undefined) {
    const lacksUnit = /^\d+(\.\d+)?$/.test(text.trim());
    return lacksUnit
      ? { wrong: msg`[no-unit] has no unit`, hint: msg`[add-unit] add a unit: \`${text.trim()}%\`` }
      : {
          wrong: msg`[not-valid-percentage] is not a valid percentage`,
          hint: msg`[use-percentage-such] use a percentage such as \`1%\` or \`0.5%\``,
        };
  }

  const ppm = Math.round(Number(digits) * 10_000);
  return ppm <= 1_000_000
    ? { value: ppm }
    : { wrong: msg`[more-than] is more than 100%`, hint: msg`[use-most] use at most \`100%\`` };
}

export interface QuantityComparison {
  /** How a value is compared with the operands. */
  readonly word: 'exactly' | 'at least' | 'at most' | 'more than' | 'less than' | 'range';
  /** The number, or both ends of a range, as written. */
  readonly operands: readonly string[];
}

const COMPARISON_SYNONYMS: ReadonlyMap<string, QuantityComparison['word']> = new Map([
  ['below', 'less than'],
  ['under', 'less than'],
  ['above', 'more than'],
  ['over', 'more than'],
]);

const WORDS_BY_SYMBOL: Readonly<Record<string, string>> = {
  '>=': 'at least',
  '<=': 'at most',
  '>': 'more than',
  '<': 'less than',
  '!=': 'not:',
};

/** Splits a quantity such as `at least 2` into its comparison and operands. The operands are left unparsed. */
export function splitComparison(text: string): QuantityComparison | { wrong: Text; hint: Text } {
  const trimmed = text.trim();
  const [, symbol, afterSymbol] = /^(>=|<=|>|<|==?|!=)\s*(.*)$/.exec(trimmed) ?? [];
  if (symbol) {
    const suggestion = `${WORDS_BY_SYMBOL[symbol] ?? ''} ${afterSymbol}`.trim();

    return {
      wrong: msg`[uses-symbol-comparison] uses a symbol for a comparison`,
      hint: msg`[use] use \`${suggestion}\``,
    };
  }

  const [firstWord = '', ...operand] = trimmed.split(' ');
  const meant = COMPARISON_SYNONYMS.get(firstWord);
  if (meant !== undefined && operand.length > 0) {
    return {
      wrong: msg`[unknown-comparison] uses an unknown comparison`,
      hint: msg`[use] use \`${[meant, ...operand].join(' ')}\``,
    };
  }

  const worded = /^(at least|at most|more than|less than|exactly)\s+(.+)$/.exec(trimmed);
  if (worded) {
    const word = worded[1] as QuantityComparison['word'];
    return { word, operands: [worded[2] ?? ''] };
  }

  const ends = trimmed.split('..');
  if (ends.length === 2) return { word: 'range', operands: ends.map((end) => end.trim()) };
  return { word: 'exactly', operands: [trimmed] };
}

/** Returns a quantity as the user wrote it, with comparison words such as `at least` marked for translation. */
export function quantityToMessage(text: string): Text {
  const comparison = splitComparison(text);
  if ('wrong' in comparison || !text.startsWith(comparison.word)) return text;
  return concat`${term(comparison.word)}${text.slice(comparison.word.length)}`;
}

const MAX_BOUND = Number.MAX_SAFE_INTEGER;

/**
 * Returns the inclusive bounds of a comparison. An unbounded side uses the largest safe integer.
 *
 * Values are taken to be integers in their smallest unit, so `more than 2` starts at 3. Only a range uses `second`.
 */
export function comparisonBounds(
  word: QuantityComparison['word'],
  first: number,
  second: number,
): { min: number; max: number } {
  return {
    exactly: { min: first, max: first },
    'at least': { min: first, max: MAX_BOUND },
    'at most': { min: -MAX_BOUND, max: first },
    'more than': { min: first + 1, max: MAX_BOUND },
    'less than': { min: -MAX_BOUND, max: first - 1 },
    range: { min: first, max: second },
  }[word];
}

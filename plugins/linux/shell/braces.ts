/** Brace expansion: `{a,b}` and `{1..3}` turn one word into several before all other expansions. */

import { checkSizeLimit } from '../lib/errors.ts';
import type { Word, WordPart } from './ast.ts';
import { append } from './word-parts.ts';

/** A single unquoted character, or a part that brace expansion does not change. */
type Item = string | WordPart;

const NUMBER_SEQUENCE = /^(-?\d+)\.\.(-?\d+)(?:\.\.(-?\d+))?$/;
const LETTER_SEQUENCE = /^([A-Za-z])\.\.([A-Za-z])(?:\.\.(-?\d+))?$/;
const LEADING_ZERO = /^-?0\d/;

export function expandBraces(word: Word): Word[] {
  if (!word.parts.some((part) => part.kind === 'text' && part.text.includes('{'))) return [word];
  const items = word.parts.flatMap((part): Item[] =>
    part.kind === 'text' ? [...part.text] : [part],
  );
  return expand(items).map((each) => ({ parts: joinItems(each) }));
}

function expand(items: readonly Item[]): Item[][] {
  for (let open = items.indexOf('{'); open >= 0; open = items.indexOf('{', open + 1)) {
    const found = matchBrace(items, open);
    if (!found) continue;
    const prefix = items.slice(0, open);
    const tails = expand(items.slice(found.close + 1));
    checkSizeLimit('braceWords', found.alternatives.length * tails.length);
    return found.alternatives.flatMap((middle) =>
      tails.map((tail) => [...prefix, ...middle, ...tail]),
    );
  }
  return [[...items]];
}

/** The alternatives of the brace at `open`, and the position of its end; undefined if it is literal. */
function matchBrace(items: readonly Item[], open: number) {
  let depth = 0;
  let from = open + 1;
  const pieces: Item[][] = [];

  for (let index = open; index < items.length; index += 1) {
    const item = items[index];
    if (item === '{') depth += 1;
    else if (item === ',' && depth === 1) {
      pieces.push(items.slice(from, index));
      from = index + 1;
    } else if (item === '}') {
      depth -= 1;
      if (depth > 0) continue;
      const last = items.slice(from, index);
      if (pieces.length > 0) {
        return { close: index, alternatives: [...pieces, last].flatMap(expand) };
      }
      const sequence = expandSequence(last);
      return sequence && { close: index, alternatives: sequence };
    }
  }

  return undefined;
}

/** `1..5`, `5..1..2`, `a..e`. */
function expandSequence(items: readonly Item[]): Item[][] | undefined {
  if (!items.every((item) => typeof item === 'string')) return undefined;

  const text = items.join('');
  const words = expandNumbers(text) ?? expandLetters(text);
  return words?.map((word) => [...word]);
}

function expandNumbers(text: string): string[] | undefined {
  const [, first, last, increment] = NUMBER_SEQUENCE.exec(text) ?? [];
  if (!first || !last) return undefined;

  const isPadded = LEADING_ZERO.test(first) || LEADING_ZERO.test(last);
  const width = isPadded ? Math.max(first.length, last.length) : 0;
  return range(Number(first), Number(last), increment)?.map((value) => padNumber(value, width));
}

function expandLetters(text: string): string[] | undefined {
  const [, first, last, increment] = LETTER_SEQUENCE.exec(text) ?? [];
  if (!first || !last) return undefined;

  const codes = range(first.charCodeAt(0), last.charCodeAt(0), increment);
  return codes?.map((code) => String.fromCharCode(code));
}

/** Counts up or down, whatever the sign of the increment. Undefined if a bound is too large to count exactly. */
function range(from: number, to: number, increment = '1'): number[] | undefined {
  const step = Math.abs(Number(increment)) || 1;
  checkSizeLimit('braceWords', Math.floor(Math.abs(to - from) / step) + 1);
  if (![from, to].every(Number.isSafeInteger)) return undefined;

  const values: number[] = [];
  if (from <= to) for (let value = from; value <= to; value += step) values.push(value);
  else for (let value = from; value >= to; value -= step) values.push(value);
  return values;
}

function padNumber(value: number, width: number): string {
  const digits = String(Math.abs(value));
  return value < 0 ? `-${digits.padStart(width - 1, '0')}` : digits.padStart(width, '0');
}

function joinItems(items: readonly Item[]): WordPart[] {
  const parts: WordPart[] = [];
  for (const item of items) {
    const last = parts.at(-1);
    if (typeof item !== 'string') append(parts, item);
    // `$dir{1,2}` is `$dir1 $dir2`.
    else if (last?.kind === 'parameter' && last.isOpenEnded && /\w/.test(item))
      parts[parts.length - 1] = { ...last, name: last.name + item };
    else append(parts, { kind: 'text', text: item });
  }
  return parts;
}

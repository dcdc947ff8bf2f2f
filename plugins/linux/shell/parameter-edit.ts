/** `${name/a/b}`, `${name#a}`, `${name^^}` and `${name:1:2}`: expansions that edit a value. */

import { compilePattern, type PatternChar } from '../lib/glob.ts';
import type { ParameterOperator } from './ast.ts';

/** `#`, `##`, `%` and `%%`. */
export function trimPattern(value: string, operator: string, pattern: PatternChar[]): string {
  const chars = [...value];
  const matcher = compilePattern(pattern);
  const isPrefix = operator.startsWith('#');
  const lengths = [...chars.keys(), chars.length];
  if (operator.length === 2) lengths.reverse();
  for (const length of lengths) {
    const cut = isPrefix ? chars.slice(0, length) : chars.slice(chars.length - length);
    if (!matcher.test(cut.join(''))) continue;
    return (isPrefix ? chars.slice(length) : chars.slice(0, chars.length - length)).join('');
  }
  return value;
}

/** `/`, `//`, `/#` and `/%`. Of several matches at one position, the longest is replaced. */
export function replacePattern(
  value: string,
  operator: string,
  pattern: PatternChar[],
  replacement: PatternChar[],
): string {
  const isAnchored = operator === '/#' || operator === '/%';
  if (pattern.length === 0 && !isAnchored) return value;
  const source = compilePattern(pattern).source.slice(1, -1);
  const anchored = { '/#': `^${source}`, '/%': `${source}$` }[operator] ?? source;
  const flags = operator === '//' ? 'gsu' : 'su';
  return value.replace(new RegExp(anchored, flags), (found) => {
    if (found === '' && value !== '' && !isAnchored) return '';
    // Since bash 5.2, an unquoted `&` stands for the match.
    return replacement.map(({ char, quoted }) => (char === '&' && !quoted ? found : char)).join('');
  });
}

export function changeCase(value: string, operator: ParameterOperator): string {
  const change = (text: string): string =>
    operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase();
  return operator.length === 2 ? change(value) : change(value.slice(0, 1)) + value.slice(1);
}

/** `:offset:length`. Negative numbers count from the end. Undefined if the end lies before the start. */
export function substring(
  value: string,
  offset: number,
  length: number | undefined,
): string | undefined {
  const chars = [...value];
  const from = offset < 0 ? chars.length + offset : offset;
  if (from < 0 || from > chars.length) return '';
  const to =
    length === undefined ? chars.length : length < 0 ? chars.length + length : from + length;
  return to < from ? undefined : chars.slice(from, to).join('');
}

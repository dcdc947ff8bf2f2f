/**
 * Translates POSIX regular expressions (basic and extended, with GNU extensions) to JavaScript. One difference,
 * visible only in `grep -o`: POSIX picks the longest matching alternative, JavaScript picks the first.
 */

import { CommandError } from './errors.ts';
import { CHARACTER_CLASSES, escapeInBracket, escapeRegExp } from './glob.ts';

export type RegexStyle = 'basic' | 'extended' | 'fixed';

/** An invalid pattern, with grep's message. */
export class PatternError extends CommandError {
  override readonly code = 2;
}

/** @returns the source of the JavaScript expression. @throws PatternError */
export function translateRegex(pattern: string, style: RegexStyle): string {
  if (style === 'fixed') return escapeRegExp(pattern);
  const special = (char: string): boolean => style === 'extended' && '(){}|+?'.includes(char);
  let source = '';
  for (let index = 0; index < pattern.length; index += 1) {
    const char = pattern[index] ?? '';
    if (char === '[') {
      const set = bracket(pattern, index);
      source += set.source;
      index = set.last;
    } else if (char === '\\') {
      index += 1;
      source += translateEscape(pattern[index], style);
    } else if (char === '*') source += canRepeat(source) ? '*' : '\\*';
    else if (special(char)) {
      if ('+?{'.includes(char) && !canRepeat(source)) source += char === '{' ? '\\{' : '';
      else source += char;
    } else if (char === '^') source += style === 'extended' || isStart(source) ? '^' : '\\^';
    else if (char === '$') {
      const rest = pattern.slice(index + 1);
      const isEnd = rest === '' || rest.startsWith('\\)') || rest.startsWith('\\|');
      source += style === 'extended' || isEnd ? '$' : '\\$';
    } else source += char === '.' ? '.' : escapeRegExp(char);
  }
  try {
    new RegExp(source, 'u');
  } catch {
    const opened = source.split('(').length;
    const closed = source.split(')').length;
    if (opened > closed) throw new PatternError('Unmatched ( or \\(');
    if (opened < closed) throw new PatternError('Unmatched ) or \\)');
    throw new PatternError('Invalid preceding regular expression');
  }
  return source;
}

function isStart(source: string): boolean {
  return source === '' || source.endsWith('(') || source.endsWith('|');
}

function canRepeat(source: string): boolean {
  return !(isStart(source) || source === '^' || source.endsWith('(^') || source.endsWith('|^'));
}

function translateEscape(char: string | undefined, style: RegexStyle): string {
  if (char === undefined) throw new PatternError('Trailing backslash');
  if (style === 'basic' && '(){}|+?'.includes(char)) return char;
  if (/[1-9wWsSbB]/.test(char)) return `\\${char}`;
  if (char === '<') return '(?<!\\w)(?=\\w)';
  if (char === '>') return '(?<=\\w)(?!\\w)';
  return escapeRegExp(char);
}

function bracket(pattern: string, start: number): { source: string; last: number } {
  let index = start + 1;
  const negated = pattern[index] === '^';
  if (negated) index += 1;
  let body = '';
  for (let first = true; ; first = false) {
    const char = pattern[index];
    if (char === undefined) throw new PatternError('Unmatched [, [^, [:, [., or [=');
    if (char === ']' && !first) return { source: `[${negated ? '^' : ''}${body}]`, last: index };
    const named = /^\[:([a-z]+):\]/.exec(pattern.slice(index));
    if (named) {
      const members = CHARACTER_CLASSES[named[1] ?? ''];
      if (members === undefined) throw new PatternError('Invalid character class name');
      body += members;
      index += named[0].length;
      continue;
    }
    const isRange = pattern[index + 1] === '-' && pattern[index + 2] !== ']';
    body +=
      escapeInBracket(char) + (isRange ? `-${escapeInBracket(pattern[index + 2] ?? '')}` : '');
    index += isRange ? 3 : 1;
  }
}

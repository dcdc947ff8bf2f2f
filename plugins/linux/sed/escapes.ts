/** The backslash escapes of sed, in patterns, texts and replacements. */

import { NotModelled } from '../lib/errors.ts';
import type { Match } from '../lib/matcher.ts';
import { CONTROL_ESCAPES } from '../lib/posix-regex.ts';

const ESCAPE = /\\(x[\da-fA-F]{1,2}|o[0-7]{1,3}|d\d{1,3}|.)/gs;
const RADIXES: Readonly<Record<string, number>> = { x: 16, o: 8, d: 10 };

/** The character that an escape such as `t` or `x3d` produces, if it produces one. */
function characterOf(name: string): string | undefined {
  if (name === 'c') throw new NotModelled('the escape \\c');
  const radix = RADIXES[name[0]!];
  if (!radix || name.length === 1) return CONTROL_ESCAPES[name];

  const code = Number.parseInt(name.slice(1), radix);
  if (code > 127) throw new NotModelled(`the byte \\${name}`);
  return String.fromCharCode(code);
}

export function unescapePattern(pattern: string): string {
  return pattern.replace(ESCAPE, (whole, name: string) => characterOf(name) ?? whole);
}

export function unescapeText(text: string): string {
  return text.replace(ESCAPE, (_, name: string) => characterOf(name) ?? name);
}

/** Leaves only escapes of one character, for {@link fillReplacement}. */
export function unescapeReplacement(text: string): string {
  return text.replace(ESCAPE, (whole, name: string) => {
    return characterOf(name)?.replace(/[&\\]/, '\\$&') ?? whole;
  });
}

/** Expands `&` and `\1`, and converts the case as `\U`, `\L`, `\u`, `\l` and `\E` say. */
export function fillReplacement(replacement: string, { groups }: Match): string {
  let result = '';
  let caseOfRest = 'E';
  let caseOfNext = 'E';

  for (const [whole, escaped = ''] of replacement.matchAll(/\\(.)|&|[^\\&]+/gs)) {
    if (/[ULE]/.test(escaped)) caseOfRest = escaped;
    else if (/[ul]/.test(escaped)) caseOfNext = escaped.toUpperCase();
    else {
      const isGroup = whole === '&' || /\d/.test(escaped);
      const part = inCase(isGroup ? (groups[Number(escaped)] ?? '') : escaped || whole, caseOfRest);
      result += inCase(part.slice(0, 1), caseOfNext) + part.slice(1);
      if (part !== '') caseOfNext = 'E';
    }
  }
  return result;
}

function inCase(text: string, letter: string): string {
  if (letter === 'E') return text;
  return letter === 'U' ? text.toUpperCase() : text.toLowerCase();
}

/** The backslash escapes of `$'…'`, `echo -e` and `printf`, which differ slightly. */

import { byteCharacter, joinRawBytes } from './raw-bytes.ts';

const SIMPLE: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  E: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

/** A decoded text, and the position after its source. */
interface Decoded {
  readonly text: string;
  readonly end: number;
}

export interface ExpandedEscapes {
  readonly text: string;
  /** True after `\c`, which ends all output. */
  readonly stopped: boolean;
}

/** `argument` is that of `%b`. */
type Style = 'quote' | 'echo' | 'printf' | 'argument';

const OCTAL: Readonly<Record<Style, RegExp>> = {
  quote: /([0-7]{1,3})/y,
  printf: /([0-7]{1,3})/y,
  echo: /0([0-7]{0,3})/y,
  argument: /0?([0-7]{1,3})/y,
};

/** Decodes `$'…'`, with `start` just past the opening quote. @returns undefined if the quote is not closed */
export function readAnsiString(source: string, start: number): Decoded | undefined {
  const { text, end } = decodeUntil("'", source, start, 'quote');
  return end < source.length ? { text, end: end + 1 } : undefined;
}

/** Expands the text of `echo -e` or a `printf` format. */
export function expandEscapes(source: string, style: Exclude<Style, 'quote'>): ExpandedEscapes {
  const { text, end } = decodeUntil('\\c', source, 0, style);
  return { text, stopped: end < source.length };
}

/** Decodes escapes up to an unescaped `stop`, or to the end of the source. */
function decodeUntil(stop: string, source: string, start: number, style: Style): Decoded {
  let text = '';
  let end = start;
  while (end < source.length && !source.startsWith(stop, end)) {
    if (source[end] !== '\\') text += source[end++];
    else {
      const escaped = readEscape(source, end + 1, style);
      text += escaped.text;
      end = escaped.end;
    }
  }
  return { text: joinRawBytes(text), end };
}

/** Decodes one escape sequence, with `position` just past the backslash. */
export function readEscape(source: string, position: number, style: Style): Decoded {
  const char = source[position];
  if (char === undefined) return { text: '\\', end: position };

  const simple = SIMPLE[char];
  if (simple !== undefined) return { text: simple, end: position + 1 };
  if ((style === 'quote' || style === 'printf') && (char === "'" || char === '"' || char === '?')) {
    return { text: char, end: position + 1 };
  }

  const numbers: readonly (readonly [RegExp, number])[] = [
    [OCTAL[style], 8],
    [/x([0-9a-fA-F]{1,2})/y, 16],
    [/u([0-9a-fA-F]{1,4})/y, 16],
    [/U([0-9a-fA-F]{1,8})/y, 16],
  ];

  for (const [pattern, base] of numbers) {
    pattern.lastIndex = position;
    const match = pattern.exec(source);
    if (!match) continue;
    const code = Number.parseInt(match[1] || '0', base);
    const text = /u/i.test(char) ? toCharacter(code) : byteCharacter(code & 0xff);
    return { text, end: position + match[0].length };
  }

  return { text: `\\${char}`, end: position + 1 };
}

/** Code points above U+10FFFF become U+FFFD (bash writes invalid UTF-8), or an empty string from 2^31 on. */
function toCharacter(code: number): string {
  if (code <= 0x10ffff) return String.fromCodePoint(code);
  return code < 2 ** 31 ? '\ufffd' : '';
}

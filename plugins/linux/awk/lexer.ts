/** Splits an awk program into tokens. Whether `/` divides depends on the token before it. */

import { CommandError } from '../lib/errors.ts';

export interface Token {
  readonly kind: 'number' | 'string' | 'regex' | 'name' | 'call' | 'operator' | 'newline' | 'end';
  readonly text: string;
}

const PATTERNS = {
  blank: /(?:[ \t\r]|\\\n|#[^\n]*)+/y,
  newline: /\n/y,
  regex: /\/((?:[^/\\\n[]|\\.|\[\^?\]?(?:[^\]\\]|\\.)*\])*)\//y,
  string: /"((?:[^"\\\n]|\\[\s\S])*)"/y,
  number: /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y,
  call: /[A-Za-z_]\w*(?=\()/y,
  name: /[A-Za-z_]\w*/y,
  operator: /\|\||&&|[-+*/%^]=|[=!<>]=|\+\+|--|!~|>>|[-+*/%^=<>!~?:,;(){}[\]$|]/y,
};
/** In the order in which the patterns are tried. */
const KINDS = Object.keys(PATTERNS) as (keyof typeof PATTERNS)[];
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '"': '"', '/': '/' };

export function unescapeText(text: string): string {
  return text.replace(/\\([\s\S])/g, (whole, char) => {
    return ESCAPES[char] ?? (char === '\\' ? '\\' : whole);
  });
}

/** @throws CommandError */
export function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < source.length; ) {
    const { kind: lastKind = '', text: lastText = '' } = tokens.at(-1) ?? {};
    const followsValue = /number|string|name/.test(lastKind) || /^[)\]$]$/.test(lastText);
    const kind = KINDS.find((candidate) => {
      PATTERNS[candidate].lastIndex = at;
      return !(candidate === 'regex' && followsValue) && PATTERNS[candidate].test(source);
    });
    if (!kind) throw new CommandError(`syntax error near ${source.slice(at, at + 10)}`, 2);
    const text = source.slice(at, PATTERNS[kind].lastIndex);
    at += text.length;
    if (kind === 'regex') tokens.push({ kind, text: text.slice(1, -1).replaceAll('\\/', '/') });
    else if (kind === 'string') tokens.push({ kind, text: unescapeText(text.slice(1, -1)) });
    else if (kind !== 'blank') tokens.push({ kind, text });
  }
  return [...tokens, { kind: 'end', text: 'end of the program' }];
}

/** Splits Ruby source into tokens. */

import { type Bytes, bytesOfText } from '../../protocols/bytes.ts';
import { notModelled, RubyError, UnfinishedStatement } from './errors.ts';

export interface Token {
  readonly kind:
    | 'integer'
    | 'float'
    | 'text'
    | 'words'
    | 'symbol'
    | 'key'
    | 'name'
    | 'constant'
    | 'sign'
    | 'end';
  /** The source of the token; for a string, its opening quote. */
  readonly text: string;
  /** The parts of a string literal: bytes, or an object with the source of a `#{…}` interpolation. */
  readonly parts?: readonly (Bytes | { readonly source: string })[];
  readonly line: number;
  readonly afterSpace: boolean;
  readonly beforeSpace: boolean;
}

const BLANKS = /(?:[ \t\r\f]|\\\r?\n|#[^\n]*)*/y;
const TOKENS: readonly (readonly [Token['kind'], RegExp])[] = [
  ['float', /\d[\d_]*\.\d[\d_]*(?:[eE][+-]?\d+)?/y],
  ['integer', /0[xX][\da-fA-F]+|\d[\d_]*/y],
  ['symbol', /:[\p{L}_][\p{L}\p{N}_]*[?!]?/uy],
  ['key', /[\p{L}_][\p{L}\p{N}_]*:(?!:)/uy],
  ['constant', /\p{Lu}[\p{L}\p{N}_]*/uy],
  ['name', /@{0,2}[\p{L}_][\p{L}\p{N}_]*(?:[?!](?!=))?/uy],
  ['sign', /\*\*|=>|==|!=|<=|>=|&&|\|\||<<|\.\.\.?|::|[-+*/%=<>!.,;()[\]{}|&?:\n]/y],
];
const OPENING = '([{';
const CLOSING = ')]}';
/** Operators and punctuation after which an expression continues on the next line. */
const CONTINUING = /^(?:[-+*/%=<>!.,&?([{]|=>|==|!=|<=|>=|&&|\|\||<<|\.\.\.?|::|\*\*)$/;

export function tokenize(source: string, firstLine: number): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = firstLine;
  let depth = 0;

  const match = (pattern: RegExp): string => {
    pattern.lastIndex = at;
    const text = pattern.exec(source)?.[0] ?? '';
    at += text.length;
    line += text.split('\n').length - 1;
    return text;
  };

  const add = (kind: Token['kind'], text: string, afterSpace: boolean, parts?: Token['parts']) => {
    const beforeSpace = /^[ \t]/.test(source.slice(at, at + 1));
    tokens.push({ kind, text, line, afterSpace, beforeSpace, ...(parts && { parts }) });
  };

  for (;;) {
    const afterSpace = match(BLANKS) !== '';
    const character = source[at];
    if (character === undefined) break;
    if (character === '"' || character === "'") {
      const text = readText(source, at, depth);
      line += source.slice(at, text.end).split('\n').length - 1;
      at = text.end;
      add('text', character, afterSpace, text.parts);
      continue;
    }
    if (character === '/' && startsValue(tokens.at(-1), afterSpace, source[at + 1])) {
      throw notModelled('Regular expressions are');
    }

    const words = match(/%[wi][([{][^\])}]*[\])}]?/y);
    if (words !== '') {
      add('words', words, afterSpace, wordsOf(words, depth));
      continue;
    }

    const start = at;
    const kind = TOKENS.find(([, pattern]) => match(pattern) !== '')?.[0];
    if (!kind) throw unknownCharacter(String.fromCodePoint(source.codePointAt(start) ?? 0), line);

    const text = source.slice(start, at);
    if (OPENING.includes(text)) depth += 1;
    if (CLOSING.includes(text)) depth -= 1;
    if (text === '\n' && isContinued(tokens.at(-1))) continue;

    add(kind, text, afterSpace);
  }

  if (isContinued(tokens.at(-1))) throw new UnfinishedStatement('expression', depth);
  if (depth > 0) throw new UnfinishedStatement('bracket', depth);

  add('end', 'end-of-input', true);
  return tokens;
}

/** @param literal such as `%w[a b]` */
function wordsOf(literal: string, depth: number): Bytes[] {
  if (!CLOSING.includes(literal.at(-1)!)) throw new UnfinishedStatement(']', depth);
  return (literal.slice(3, -1).match(/\S+/g) ?? []).map(bytesOfText);
}

function isContinued(last: Token | undefined): boolean {
  return last?.kind === 'sign' && CONTINUING.test(last.text);
}

/** Whether a slash starts a regular expression. After a value it divides, unless it is spaced as in `get /x/`. */
function startsValue(
  last: Token | undefined,
  afterSpace: boolean,
  next: string | undefined,
): boolean {
  if (!last || last.kind === 'sign') return !last || !CLOSING.includes(last.text);
  return last.kind === 'name' && afterSpace && next !== ' ';
}

/** Characters from word processors and Chinese keyboards -> what Ruby expects instead. */
const LOOKALIKES: Readonly<Record<string, string>> = {
  '‘': "'",
  '’': "'",
  '“': '"',
  '”': '"',
  '，': ',',
  '；': ';',
  '：': ':',
  '（': '(',
  '）': ')',
  '｛': '{',
  '｝': '}',
  '【': '[',
  '】': ']',
  '\u00a0': 'a blank',
  '\u3000': 'a blank',
};

function unknownCharacter(character: string, line: number): RubyError {
  if (character === '`') return notModelled('Commands of the system in `…` are');
  if (character === '$') return notModelled('Global variables such as $stdout are');
  const meant = LOOKALIKES[character];
  const hint = meant ? `; type ${meant} instead` : '';
  const code = character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
  const message = `(hbase):${line}: invalid character ${character.trim()} (U+${code})${hint}`;
  return new RubyError('SyntaxError', message.replace('  ', ' '));
}

// --- texts -----------------------------------------------------------------------------------

const SHORT: Readonly<Record<string, Bytes>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  e: '\x1b',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  s: ' ',
  '\n': '',
};
const ESCAPE =
  /\\(?:x([\da-fA-F]{1,2})|u([\da-fA-F]{4})|u\{([\da-fA-F]+)\}|([0-7]{1,3})|([\s\S]))/uy;

function readText(
  source: string,
  start: number,
  depth: number,
): { readonly parts: NonNullable<Token['parts']>; readonly end: number } {
  const quote = source[start] as '"' | "'";
  const parts: (Bytes | { readonly source: string })[] = [];
  let bytes: Bytes = '';
  let at = start + 1;

  for (;;) {
    const [character] = source.slice(at, at + 2);
    if (character === undefined) throw new UnfinishedStatement(quote, depth);
    if (character === quote) break;

    if (character === '\\') {
      const [written, escaped] =
        quote === '"' ? readEscape(source, at) : readPlainEscape(source, at);
      if (written === 0) throw new UnfinishedStatement(quote, depth);
      bytes += escaped;
      at += written;
    } else if (quote === '"' && source.startsWith('#{', at)) {
      const end = source.indexOf('}', at);
      if (end < 0) throw new UnfinishedStatement(quote, depth);
      parts.push(bytes, { source: source.slice(at + 2, end) });
      bytes = '';
      at = end + 1;
    } else {
      bytes += character < '\x80' ? character : bytesOfText(character);
      at += character.length;
    }
  }

  return { parts: [...parts, bytes], end: at + 1 };
}

/** Between single quotes only `\'` and `\\` are escapes. */
function readPlainEscape(source: string, at: number): readonly [length: number, bytes: Bytes] {
  const next = source[at + 1];
  if (next === undefined) return [0, ''];
  return next === "'" || next === '\\' ? [2, next] : [1, '\\'];
}

function readEscape(source: string, at: number): readonly [length: number, bytes: Bytes] {
  ESCAPE.lastIndex = at;
  const found = ESCAPE.exec(source);
  if (!found) return [0, ''];
  const [written, hex, short, long, octal, other = ''] = found;
  if (hex) return [written.length, String.fromCharCode(Number.parseInt(hex, 16))];
  if (octal) return [written.length, String.fromCharCode(Number.parseInt(octal, 8) & 0xff)];
  const point = short ?? long;
  if (point) return [written.length, bytesOfText(String.fromCodePoint(Number.parseInt(point, 16)))];
  return [written.length, SHORT[other] ?? bytesOfText(other)];
}

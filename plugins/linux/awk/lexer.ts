/** Splits an awk program into tokens. Whether `/` divides depends on the token before it. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { unescapeText } from './values.ts';

interface Token {
  readonly kind:
    | 'number'
    | 'string'
    | 'regex'
    | 'keyword'
    | 'name'
    | 'call'
    | 'operator'
    | 'newline'
    | 'end';
  readonly text: string;
}

const PATTERNS = {
  blank: /(?:[ \t\r]|\\\n|#[^\n]*)+/y,
  // Extensions of gawk, among them octal and hexadecimal constants.
  refused: /@\w*|\|&|::|0[xX]\w+|0\d+(?![\d.])|(?:BEGINFILE|ENDFILE|switch)\b/y,
  newline: /\n/y,
  regex: /\/((?:[^/\\\n[]|\\.|\[\^?\]?(?:\[:\w+:\]|[^\]\\]|\\.)*\])*)\//y,
  string: /"((?:[^"\\\n]|\\[\s\S])*)"/y,
  number: /(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y,
  keyword:
    /(?:BEGIN|END|break|continue|delete|do|else|exit|for|func|function|getline|if|in|next|nextfile|printf?|return|while)\b/y,
  call: /[A-Za-z_]\w*(?=\()/y,
  name: /[A-Za-z_]\w*/y,
  operator: /\|\||&&|\*\*=?|[-+*/%^]=|[=!<>]=|\+\+|--|!~|>>|[-+*/%^=<>!~?:,;(){}[\]$|]/y,
};
/** In the order in which the patterns are tried. */
const KINDS = Object.keys(PATTERNS) as (keyof typeof PATTERNS)[];

/** @throws CommandError, NotModelled */
function tokenize(source: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < source.length;) {
    const { kind: lastKind = '', text: lastText = '' } = tokens.at(-1) ?? {};
    const followsValue = /number|string|name/.test(lastKind) || /^([)\]$]|\+\+|--)$/.test(lastText);
    const kind = KINDS.find((candidate) => {
      PATTERNS[candidate].lastIndex = at;
      return !(candidate === 'regex' && followsValue) && PATTERNS[candidate].test(source);
    });
    if (!kind) throw new CommandError(`syntax error near ${source.slice(at, at + 10)}`, 2);

    const text = source.slice(at, PATTERNS[kind].lastIndex);
    at += text.length;
    if (kind === 'refused') throw new NotModelled(text);
    if (kind === 'regex') tokens.push({ kind, text: text.slice(1, -1) });
    else if (kind === 'string') tokens.push({ kind, text: unescapeText(text.slice(1, -1)) });
    else if (kind !== 'blank') tokens.push({ kind, text: text.replace('**', '^') });
  }

  return [...tokens, { kind: 'end', text: 'end of the program' }];
}

/** The tokens of a program, and a position in them. */
export class Tokens {
  at = 0;
  private readonly tokens: readonly Token[];

  constructor(source: string) {
    this.tokens = tokenize(source);
  }

  get peek(): Token {
    return this.tokens[this.at]!;
  }

  /** The operator or keyword at a distance from the position; empty for any other token. */
  symbol(ahead = 0): string {
    const token = this.tokens[this.at + ahead];
    return token?.kind === 'operator' || token?.kind === 'keyword' ? token.text : '';
  }

  next(): Token {
    if (this.peek.kind === 'end') this.fail();
    return this.tokens[this.at++]!;
  }

  /** Consumes the next token if it is one of the symbols, and returns it. */
  take<const T extends string>(...symbols: T[]): T | undefined {
    const found = symbols.find((symbol) => symbol === this.symbol());
    if (found) this.at += 1;
    return found;
  }

  expect(symbol: string): void {
    if (!this.take(symbol)) this.fail();
  }

  skipNewlines(): void {
    while (this.peek.kind === 'newline') this.at += 1;
  }

  skipTerminators(): void {
    while (this.peek.kind === 'newline' || this.symbol() === ';') this.at += 1;
  }

  fail(): never {
    throw new CommandError(`syntax error at or near ${this.peek.text}`, 2);
  }
}

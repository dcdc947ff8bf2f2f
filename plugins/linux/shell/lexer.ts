/**
 * Splits shell source into words and operators. Keywords are left to the parser, because `if` is a
 * keyword only in command position.
 */

import { NotModelled } from '../lib/errors.ts';
import { literalText, plainText, quotedWord, type Script, type Word } from './ast.ts';
import { ShellSyntaxError } from './syntax-error.ts';
import { WordReader } from './word-reader.ts';

export type Token = {
  readonly start: number;
  readonly end: number;
  readonly line: number;
} & (
  | { readonly kind: 'word'; readonly word: Word }
  | { readonly kind: 'operator'; readonly operator: Operator }
  /** Digits directly before `<` or `>`. */
  | { readonly kind: 'descriptor'; readonly fd: number }
  | { readonly kind: 'newline' }
  | { readonly kind: 'end' }
);

export type Operator = (typeof OPERATORS)[number];

/** Longest first, so that the first match is correct. */
const OPERATORS = [
  '&>>',
  '<<<',
  '<<-',
  ';;&',
  '&&',
  '||',
  ';;',
  ';&',
  '|&',
  '<<',
  '>>',
  '>&',
  '<&',
  '<>',
  '>|',
  '&>',
  ';',
  '&',
  '|',
  '(',
  ')',
  '<',
  '>',
] as const;

/** Parses the contents of `$(…)`, with a lexer that starts after the opening parenthesis. */
export type NestedParser = (lexer: Lexer) => Script;

interface PendingHereDocument {
  readonly delimiter: string;
  readonly quoted: boolean;
  readonly stripTabs: boolean;
  readonly filled: (body: Word) => void;
}

export function isOperator(token: Token, ...operators: Operator[]): boolean {
  return token.kind === 'operator' && operators.includes(token.operator);
}

/** Returns the token's text if it could be a keyword, that is, a word without quotes or expansions. */
export function keywordOf(token: Token): string | undefined {
  return token.kind === 'word' ? plainText(token.word) : undefined;
}

export class Lexer {
  private ahead: Token | undefined;
  private readonly hereDocuments: PendingHereDocument[] = [];

  constructor(
    readonly source: string,
    private readonly parseNested: NestedParser,
    public position = 0,
    public line = 1,
  ) {}

  peek(): Token {
    this.ahead ??= this.scan();
    return this.ahead;
  }

  next(): Token {
    const token = this.peek();
    this.ahead = undefined;
    return token;
  }

  /** Consumes the next token if it is this operator. */
  takeOperator(operator: Operator): boolean {
    if (!isOperator(this.peek(), operator)) return false;
    this.next();
    return true;
  }

  /** Consumes the next token if it is this unquoted word. */
  takeKeyword(keyword: string): boolean {
    if (keywordOf(this.peek()) !== keyword) return false;
    this.next();
    return true;
  }

  /** Like {@link peek}, where an assignment may stand: the subscript of `a[i + 1]=x` can have blanks and operators. */
  peekAssignment(): Token {
    const token = this.peek();
    const element = /[A-Za-z_]\w*\[(?:[^[\]\n]|\[[^\]\n]*\])*\]\+?=/y;
    element.lastIndex = token.start;
    if (token.kind !== 'word' || !element.test(this.source) || element.lastIndex <= token.end)
      return token;

    const reader = this.reader(this.source, token.start, token.line);
    const word = reader.readWord(element.lastIndex);
    this.position = reader.position;
    this.line = reader.line;
    this.ahead = { ...token, word, end: reader.position };
    return this.ahead;
  }

  /** The word after `=~`, `==` or `!=`, which may have parentheses. */
  nextPattern(isRegex: boolean): Word {
    this.skipBlanks();
    const reader = this.reader(this.source, this.position, this.line);
    const word = reader.readPattern(isRegex);
    this.position = reader.position;
    return word;
  }

  /** Reads `((…))` from its first parenthesis at `start`; undefined if it is two subshells instead. */
  nextArithmetic(start: number): string | undefined {
    const reader = this.reader(this.source, start, this.line);
    const text = reader.readArithmeticText();
    if (text === undefined) return undefined;
    this.ahead = undefined;
    this.position = reader.position;
    this.line = reader.line;
    return text;
  }

  /** Parses an arithmetic text for the expansion of its parameters and commands. */
  arithmeticWord(text: string): Word {
    return this.reader(text, 0, this.line).readHereDocument();
  }

  /** Registers a here-document, whose body is read after the next newline and passed to `filled`. */
  expectHereDocument(delimiter: Word, stripTabs: boolean, filled: (body: Word) => void): void {
    const text = literalText(delimiter);
    if (text === undefined) throw new NotModelled('expansion in a here-document delimiter');
    const quoted = delimiter.parts.some((part) => part.kind !== 'text');
    this.hereDocuments.push({ delimiter: text, quoted, stripTabs, filled });
  }

  private scan(): Token {
    this.skipBlanks();
    const start = this.position;
    const line = this.line;
    const char = this.source[start];
    const place = { start, line };

    if (char === undefined) {
      this.readHereDocuments();
      return { kind: 'end', ...place, end: start };
    }
    if (char === '\n') {
      this.position += 1;
      this.line += 1;
      this.readHereDocuments();
      return { kind: 'newline', ...place, end: start + 1 };
    }

    const digits = /\d+(?=[<>])/y;
    digits.lastIndex = start;

    const found = digits.exec(this.source);
    if (found) {
      this.position += found[0].length;
      return { kind: 'descriptor', fd: Number(found[0]), ...place, end: this.position };
    }

    const operator = OPERATORS.find((each) => this.source.startsWith(each, start));
    const opensProcess = this.source[start + 1] === '(';
    if (operator !== undefined && !((operator === '<' || operator === '>') && opensProcess)) {
      this.position += operator.length;
      return { kind: 'operator', operator, ...place, end: this.position };
    }

    const reader = this.reader(this.source, start, line);
    const word = reader.readWord();
    this.position = reader.position;
    this.line = reader.line;
    return { kind: 'word', word, ...place, end: this.position };
  }

  private reader(source: string, position: number, line: number): WordReader {
    return new WordReader(source, position, line, (text, from, fromLine) => {
      const inner = new Lexer(text, this.parseNested, from, fromLine);
      const body = this.parseNested(inner);
      return { body, position: inner.position, line: inner.line };
    });
  }

  private skipBlanks(): void {
    for (;;) {
      const char = this.source[this.position];
      if (char === ' ' || char === '\t') this.position += 1;
      else if (char === '\\' && this.source[this.position + 1] === '\n') {
        this.position += 2;
        this.line += 1;
      } else if (char === '#') {
        const newline = this.source.indexOf('\n', this.position);
        this.position = newline < 0 ? this.source.length : newline;
      } else return;
    }
  }

  private readHereDocuments(): void {
    for (const document of this.hereDocuments.splice(0)) {
      const firstLine = this.line;
      const text = this.readUntilDelimiter(document);
      const body = document.quoted
        ? quotedWord(text)
        : this.reader(text, 0, firstLine).readHereDocument();
      document.filled(body);
    }
  }

  private readUntilDelimiter(document: PendingHereDocument): string {
    let text = '';
    while (this.position < this.source.length) {
      const newline = this.source.indexOf('\n', this.position);
      const end = newline < 0 ? this.source.length : newline;
      const raw = this.source.slice(this.position, end);
      this.position = Math.min(end + 1, this.source.length);
      if (newline >= 0) this.line += 1;
      const line = document.stripTabs ? raw.replace(/^\t+/, '') : raw;
      if (line === document.delimiter) return text;
      text += `${line}\n`;
    }

    // Treats an unterminated here-document as an error. bash only warns, but it is almost always a mistake.
    const message = `here-document delimited by end-of-file (wanted \`${document.delimiter}')`;
    throw new ShellSyntaxError(message, this.line);
  }
}

/** Tokenizes shell text into words and operators. Joining the tokens gives the original text without comments. */

export interface ShellWordPart {
  /** `variable`: `$A` or `$1`. `braces`: `${…}`. `command`: `$(…)` or backticks. */
  readonly kind: 'text' | 'quote' | 'variable' | 'braces' | 'command' | 'arithmetic';
  readonly raw: string;
}

export type Token =
  | { readonly kind: 'word'; readonly raw: string; readonly parts: readonly ShellWordPart[] }
  | { readonly kind: 'blank' | 'operator' | 'heredoc'; readonly raw: string };

const BLANK = /([ \t]|\\\n)+/y;
const COMMENT = /#.*/y;
const OPERATOR = /<<<|<<-?|\d*[<>][<>&|]?|&>>?|[;&|()\n]/y;
const HEREDOC_OPERATOR = /^<<-?$/;
const KEYWORD_BEFORE_COMMAND = /^(do|then|else)$/;
const WORD_END = /[ \t\n;&|()<>]/;
const VARIABLE = /\$([A-Za-z_]\w*|[\d@*#?$!-])/y;
const BACKTICKS = /`(\\.|[^`\\])*`?/sy;
/** Captures the opening quote, content and closing quote: in groups 1 to 3 for `'…'`, and 4 to 6 for `$'…'`. */
const SINGLE_QUOTED = /(')([^']*)('?)|(\$')((?:\\.|[^'\\])*)('?)/sy;
/** Expansions nested deeper than this are treated as plain text, to prevent a stack overflow. */
const MAX_DEPTH = 50;

export function shellTokens(text: string): Token[] {
  return new Scanner(text).tokens(0);
}

/** Splits text in which blanks do not end a word, such as the default in `${NAME:-word}`. */
export function shellParts(text: string): ShellWordPart[] {
  return new Scanner(text).parts(undefined, 0);
}

/** Finds the `)` that closes the enclosing `$(`. */
class Nesting {
  private openParentheses = 0;
  /** The patterns of a `case` statement end with an unmatched `)`. */
  private openCases = 0;

  get isClosed(): boolean {
    return this.openParentheses < 0;
  }

  /** Returns whether the token opens or closes something. */
  track({ raw }: Token, previous: Token | undefined): boolean {
    if (raw === '(') this.openParentheses++;
    else if (raw === ')') this.closeParenthesis();
    else if (raw === 'case' && precedesCommand(previous)) this.openCases++;
    else if (raw === 'esac') this.openCases--;
    else return false;
    return true;
  }

  private closeParenthesis(): void {
    const endsPattern = this.openParentheses === 0 && this.openCases > 0;
    if (!endsPattern) this.openParentheses--;
  }
}

function precedesCommand(token: Token | undefined): boolean {
  return token?.kind !== 'word' || KEYWORD_BEFORE_COMMAND.test(token.raw);
}

class Scanner {
  private position = 0;

  constructor(private readonly text: string) {}

  /** Reads tokens up to the end of the text or, inside a substitution, through its closing parenthesis. */
  tokens(depth: number): Token[] {
    const tokens: Token[] = [];
    /** The delimiters of this line's here-documents, whose bodies begin after the next line break. */
    const delimiters: string[] = [];
    const nesting = new Nesting();

    while (this.position < this.text.length && (depth === 0 || !nesting.isClosed)) {
      if (this.take(COMMENT)) continue;

      const token = this.token(depth);
      const previous = tokens.findLast(({ kind }) => kind !== 'blank');
      tokens.push(token);

      if (nesting.track(token, previous)) continue;
      if (token.kind === 'word' && HEREDOC_OPERATOR.test(previous?.raw ?? ''))
        delimiters.push(token.raw.replace(/["'\\]/g, ''));
      else if (token.raw === '\n')
        for (const delimiter of delimiters.splice(0)) tokens.push(...this.heredoc(delimiter));
    }

    return tokens;
  }

  private token(depth: number): Token {
    const blank = this.take(BLANK);
    if (blank) return { kind: 'blank', raw: blank[0] };
    const operator = this.text.startsWith('((', this.position) ? null : this.take(OPERATOR);
    if (operator) return { kind: 'operator', raw: operator[0] };
    const parts = this.parts(WORD_END, depth);
    return { kind: 'word', raw: parts.map(({ raw }) => raw).join(''), parts };
  }

  /** Reads the body of a here-document and its delimiter line. */
  private heredoc(delimiter: string): Token[] {
    const lines = this.text.slice(this.position).split(/(?<=\n)/);
    const end = lines.findIndex((line) => line.trim() === delimiter);
    const bodyLines = end < 0 ? lines : lines.slice(0, end);
    const body = bodyLines.join('');
    const delimiterLine = lines[end] ?? '';
    this.position += body.length + delimiterLine.length;
    return [
      { kind: 'heredoc', raw: body },
      { kind: 'blank', raw: delimiterLine },
    ];
  }

  /**
   * Reads parts up to the first unquoted character that matches `end`, which is not consumed. Adjacent text is merged.
   * `depth` is the number of enclosing expansions.
   */
  parts(end: RegExp | undefined, depth: number): ShellWordPart[] {
    const parts: ShellWordPart[] = [];
    const add = (kind: ShellWordPart['kind'], raw = '') => {
      const precedingText =
        kind === 'text' && parts.at(-1)?.kind === 'text' ? parts.pop()!.raw : '';
      if (precedingText + raw !== '') parts.push({ kind, raw: precedingText + raw });
    };

    let isQuoted = false;
    while (this.position < this.text.length) {
      const start = this.position;
      const char = this.text[start]!;
      const isArithmetic = parts.length === 0 && this.text.startsWith('((', start);
      if (!isQuoted && !isArithmetic && end?.test(char)) break;

      const singleQuoted = isQuoted ? null : this.take(SINGLE_QUOTED);
      if (singleQuoted) {
        const [opening, inside, closing] = singleQuoted.slice(singleQuoted[1] ? 1 : 4);
        add('quote', opening);
        add('text', inside);
        add('quote', closing);
        continue;
      }

      if (char === '"') isQuoted = !isQuoted;
      const kind = this.skipExpansion(isArithmetic, depth);
      if (!kind) this.position += char === '\\' ? 2 : 1;
      add(kind ?? (char === '"' ? 'quote' : 'text'), this.text.slice(start, this.position));
    }

    return parts;
  }

  private skipExpansion(isArithmetic: boolean, depth: number): ShellWordPart['kind'] | undefined {
    if (isArithmetic || this.text.startsWith('$((', this.position)) {
      const end = this.text.indexOf('))', this.position);
      this.position = end < 0 ? this.text.length : end + 2;
      return 'arithmetic';
    }
    if (this.take(VARIABLE)) return 'variable';
    if (this.take(BACKTICKS)) return 'command';

    const opening = depth < MAX_DEPTH ? this.take(/\$[({]/y)?.[0] : undefined;
    if (opening === '$(') {
      this.tokens(depth + 1);
      return 'command';
    }
    if (opening === '${') {
      this.parts(/\}/, depth + 1);
      this.position++;
      return 'braces';
    }
    return undefined;
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text);
    if (match) this.position = pattern.lastIndex;
    return match;
  }
}

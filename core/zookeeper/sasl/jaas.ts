/** Parses a JAAS file, which has the login settings of a JVM in named sections. */

export interface LoginModule {
  /** The module's class, such as `org.apache.zookeeper.server.auth.DigestLoginModule`. */
  readonly className: string;
  readonly options: ReadonlyMap<string, string>;
}

/** Maps each section's name to its first login module. ZooKeeper ignores any further modules. */
export type JaasConfig = ReadonlyMap<string, LoginModule>;

/** An unreadable JAAS file. The message matches Java's `IOException`. */
export class JaasError extends Error {}

export interface JaasToken {
  readonly kind: 'word' | 'sign' | 'comment' | 'end';
  /** Undefined for tokens that have no text in Java's tokenizer, such as numbers. */
  readonly text: string | undefined;
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

const FLAGS = new Set(['REQUIRED', 'REQUISITE', 'SUFFICIENT', 'OPTIONAL']);
/** Matches one token. As in Java, a single slash also starts a comment, and a newline ends a string. */
const TOKEN =
  /(\s+|\/\*.*?(?:\*\/|$)|\/[^\n]*)|"((?:[^"\\\n]|\\.)*)"?|'((?:[^'\\\n]|\\.)*)'?|([\p{L}$_*][\p{L}\d$_*.-]*)|([{};=])|([\d.-]+|.)/gsu;

/** @throws JaasError */
export function parseJaas(text: string, properties: ReadonlyMap<string, string>): JaasConfig {
  const parser = new Parser(
    jaasTokens(text).filter(({ kind }) => kind !== 'comment'),
    properties,
  );

  const sections = new Map<string, LoginModule>();
  while (parser.next.kind !== 'end') {
    const name = parser.next.text ?? 'null';
    parser.skip();
    const modules = parser.modules();
    if (sections.has(name)) throw problem(`Can not specify multiple entries for ${name}`);
    if (modules[0]) sections.set(name, modules[0]);
  }
  return sections;
}

class Parser {
  private at = 0;

  constructor(
    private readonly tokens: readonly JaasToken[],
    private readonly properties: ReadonlyMap<string, string>,
  ) {}

  get next(): JaasToken {
    return this.tokens[this.at]!;
  }

  skip(): void {
    if (this.next.kind !== 'end') this.at++;
  }

  /** Parses the body of a section: `{ class flag key=value …; … };` */
  modules(): LoginModule[] {
    const modules: LoginModule[] = [];
    this.sign('{');

    while (!this.isSign('}')) {
      const className = this.word('module class name');
      const flag = this.word('controlFlag').toUpperCase();
      if (!FLAGS.has(flag)) throw problem(`Invalid control flag, ${flag}`);

      const options = new Map<string, string>();
      while (!this.isSign(';')) {
        const key = this.word('option key');
        this.sign('=');
        options.set(key, this.expand(this.word('option value')));
      }

      this.skip();
      modules.push({ className, options });
    }

    this.skip();
    this.sign(';');
    return modules;
  }

  private isSign(sign: string): boolean {
    return this.next.kind === 'sign' && this.next.text === sign;
  }

  private sign(sign: string): void {
    if (!this.isSign(sign)) throw this.unexpected(sign);
    this.skip();
  }

  private word(what: string): string {
    const { kind, text } = this.next;
    if (kind !== 'word' || text === undefined) throw this.unexpected(what);
    this.skip();
    return text;
  }

  private unexpected(wanted: string): JaasError {
    const { kind, text, line } = this.next;
    if (kind === 'end') return problem(`expected [${wanted}], read [end of file]`);
    const foundClause = kind === 'sign' ? '' : `, found [${text ?? 'null'}]`;
    return problem(`Line ${line}: expected [${wanted}]${foundClause}`);
  }

  /** Replaces `${name}` with the value of a JVM property. */
  private expand(value: string): string {
    return value.replace(/\$\{([^}]*)\}/g, (_, name: string) => {
      const expansion = name === '/' ? '/' : this.properties.get(name);
      if (expansion === undefined) throw new JaasError(`unable to expand property ${name}`);
      return expansion;
    });
  }
}

/** Never fails. The last token is the end. */
export function jaasTokens(text: string): readonly JaasToken[] {
  const tokens: JaasToken[] = [];
  let line = 1;
  for (const match of text.matchAll(TOKEN)) {
    const [all, blank, double, single, word, sign] = match;
    const quoted = (double ?? single)?.replace(/\\(.)/g, '$1');
    const place = { line, start: match.index, end: match.index + all.length };
    if (sign !== undefined) tokens.push({ kind: 'sign', text: sign, ...place });
    else if (blank === undefined) tokens.push({ kind: 'word', text: quoted ?? word, ...place });
    else if (blank.startsWith('/')) tokens.push({ kind: 'comment', text: undefined, ...place });
    line += all.split('\n').length - 1;
  }
  return [...tokens, { kind: 'end', text: undefined, line, start: text.length, end: text.length }];
}

function problem(text: string): JaasError {
  return new JaasError(`Configuration Error:\n\t${text}`);
}

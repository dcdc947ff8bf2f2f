/** Parses the subset of Ruby that users type into the shell, and refuses the rest by name. */

import { notModelled, RubyError, UnfinishedStatement } from './errors.ts';
import { type Token, tokenize } from './lexer.ts';
import type { Block, Node } from './syntax.ts';
import { Sym } from './values.ts';

const LITERALS: Readonly<Record<string, Node>> = {
  nil: { kind: 'value', value: null },
  true: { kind: 'value', value: true },
  false: { kind: 'value', value: false },
};
/** Ruby keywords that this shell does not support. */
const KEYWORDS =
  /^(?:if|unless|while|until|case|def|class|module|begin|rescue|ensure|return|yield|lambda|proc|loop|require|load|java_import|include|and|or|not|defined\?)$/;
const REFUSED_SIGNS: Readonly<Record<string, string>> = {
  '::': 'Java and Ruby classes (`::`) are',
  '&&': 'The operator && is',
  '||': 'The operator || is',
  '<<': 'The operator << is',
  '**': 'The operator ** is',
  '!': 'The operator ! is',
  '&': 'The operator & is',
  '?': 'The operator ? is',
};

/** The binary operators, from the lowest precedence to the highest. */
const PRECEDENCE: readonly (readonly string[])[] = [
  ['..', '...'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

/**
 * Parses source code into a list of statements.
 * @param variables names that are already assigned, and so are not commands
 * @param line the number of the first line
 */
export function parse(source: string, variables: Iterable<string>, line = 1): readonly Node[] {
  const parser = new Parser(tokenize(source, line), new Set(variables));
  return parser.statements((token) => token.kind === 'end');
}

class Parser {
  private at = 0;
  private openBlocks = 0;

  constructor(
    private readonly tokens: readonly Token[],
    private readonly variables: Set<string>,
  ) {}

  statements(isEnd: (token: Token) => boolean): readonly Node[] {
    const nodes: Node[] = [];
    for (;;) {
      while (this.take('\n') || this.take(';'));
      if (isEnd(this.token)) return nodes;
      if (this.token.kind === 'end' && this.openBlocks > 0) {
        throw new UnfinishedStatement('bracket', this.openBlocks);
      }
      nodes.push(this.statement());
      if (this.isSign('\n') || this.isSign(';') || isEnd(this.token)) continue;
      if (this.token.kind === 'end' && this.openBlocks > 0) continue;
      throw this.unexpected();
    }
  }

  private statement(): Node {
    const node = this.expression();
    if (KEYWORDS.test(this.token.text)) throw this.refusal();
    return node;
  }

  private expression(): Node {
    const { kind, text } = this.token;
    if (kind === 'name' && this.next.text === '=' && this.next.kind === 'sign') {
      if (text.startsWith('@')) throw notModelled('Instance variables such as @shell are');
      this.at += 2;
      const value = this.expression();
      this.variables.add(text);
      return { kind: 'assignment', name: text, value };
    }
    if (text === 'for' && kind === 'name') return this.forLoop();
    return this.operation(0);
  }

  private operation(level: number): Node {
    const operators = PRECEDENCE[level];
    if (!operators) return this.postfix();
    let left = this.operation(level + 1);
    while (this.token.kind === 'sign' && operators.includes(this.token.text)) {
      const operator = this.advance().text;
      const right = this.operation(level + 1);
      left = operator.startsWith('..')
        ? { kind: 'range', from: left, to: right, isOpen: operator === '...' }
        : { kind: 'operation', operator, left, right };
    }
    return left;
  }

  private postfix(): Node {
    let node = this.primary();
    for (;;) {
      if (this.isSign('.')) {
        this.advance();
        const { text: name, kind } = this.advance();
        if (kind !== 'name') throw this.unexpected(this.at - 1);
        node = this.call(name, node);
      } else if (this.isSign('[') && !this.token.afterSpace) {
        this.advance();
        const at = this.expression();
        this.expect(']');
        node = { kind: 'index', of: node, at };
      } else return node;
    }
  }

  private primary(): Node {
    const token = this.advance();
    const { kind, text } = token;
    if (kind === 'text') return this.text(token);
    if (kind === 'integer') return { kind: 'value', value: BigInt(text.replaceAll('_', '')) };
    if (kind === 'float') return { kind: 'value', value: Number(text.replaceAll('_', '')) };
    if (kind === 'symbol') return { kind: 'value', value: new Sym(text.slice(1)) };
    if (kind === 'words') return { kind: 'value', value: (token.parts ?? []) as string[] };
    if (kind === 'constant') {
      return this.startsArgument() ? this.call(text) : { kind: 'constant', name: text };
    }

    if (kind === 'name') return this.named(token);
    if (text === '[') return { kind: 'list', items: this.items(']') };
    if (text === '{') return { kind: 'hash', pairs: this.pairs() };
    if (text === '-' && !token.beforeSpace) return this.negative();
    if (text === '(') {
      const inside = this.statements(({ text: sign }) => sign === ')');
      this.expect(')');
      return inside.at(-1) ?? (LITERALS.nil as Node);
    }

    this.at -= 1;
    if (text === '/') throw notModelled('Regular expressions are');
    throw this.refusal();
  }

  private negative(): Node {
    const node = this.postfix();
    const zero: Node = { kind: 'value', value: 0n };
    if (node.kind !== 'value') return { kind: 'operation', operator: '-', left: zero, right: node };
    const { value } = node;
    if (typeof value === 'bigint' || typeof value === 'number')
      return { kind: 'value', value: -value };
    throw this.unexpected(this.at - 1);
  }

  /** Adjacent strings are concatenated. */
  private text(first: Token): Node {
    const parts: Node[] = [];
    for (let token: Token | undefined = first; token;) {
      for (const part of token.parts ?? []) {
        if (typeof part === 'string') parts.push({ kind: 'value', value: part });
        else parts.push(...parse(part.source, this.variables, token.line).slice(-1));
      }
      token = this.token.kind === 'text' ? this.advance() : undefined;
    }
    const plain = parts.flatMap((part) => (part.kind === 'value' ? [part.value] : []));
    if (plain.length < parts.length) return { kind: 'text', parts };
    return { kind: 'value', value: plain.join('') };
  }

  private named({ text }: Token): Node {
    if (text in LITERALS) return LITERALS[text] as Node;
    if (KEYWORDS.test(text) || text.startsWith('@')) {
      this.at -= 1;
      throw this.refusal();
    }
    return this.variables.has(text) ? { kind: 'variable', name: text } : this.call(text);
  }

  // --- calls -------------------------------------------------------------------------------

  private call(name: string, receiver?: Node): Node {
    const args = this.arguments();
    const block = this.block();
    return { kind: 'call', name, args, ...(receiver && { receiver }), ...(block && { block }) };
  }

  private arguments(): readonly Node[] {
    if (this.isSign('(') && !this.token.afterSpace) {
      this.advance();
      return this.items(')');
    }
    return this.startsArgument() ? this.listed() : [];
  }

  /** Whether the token can be the first argument of a call without parentheses. */
  private startsArgument(): boolean {
    const { kind, text, afterSpace, beforeSpace } = this.token;
    if (!afterSpace || kind === 'end' || /^(?:do|end)$/.test(text)) return false;
    if (KEYWORDS.test(text)) return false;
    if (kind !== 'sign') return true;
    return text === '[' || text === '(' || (text === '-' && !beforeSpace);
  }

  private items(closing: ')' | ']'): readonly Node[] {
    while (this.take('\n'));
    const items = this.isSign(closing) ? [] : this.listed(closing);
    this.expect(closing);
    return items;
  }

  /** Parses comma-separated expressions. Trailing `key => value` pairs form one hash. */
  private listed(closing?: string): readonly Node[] {
    const items: Node[] = [];
    const pairs: (readonly [Node, Node])[] = [];
    do {
      while (this.take('\n'));
      if (closing && this.isSign(closing)) break;
      const first = this.keyOrExpression();
      if ('key' in first) pairs.push([first.key, this.expression()]);
      else if (this.take('=>')) pairs.push([first.node, this.expression()]);
      else items.push(first.node);
      while (closing && this.take('\n'));
    } while (this.take(','));
    return pairs.length === 0 ? items : [...items, { kind: 'hash', pairs }];
  }

  private pairs(): readonly (readonly [Node, Node])[] {
    const pairs: (readonly [Node, Node])[] = [];
    for (;;) {
      while (this.take('\n') || this.take(','));
      if (this.take('}')) return pairs;
      const first = this.keyOrExpression();
      if ('node' in first) this.expect('=>');
      pairs.push(['key' in first ? first.key : first.node, this.expression()]);
      if (!this.isSign(',') && !this.isSign('\n') && !this.isSign('}')) throw this.unexpected();
    }
  }

  /** Parses `name:` as a symbol key, and anything else as an expression. */
  private keyOrExpression(): { readonly key: Node } | { readonly node: Node } {
    if (this.token.kind !== 'key') return { node: this.expression() };
    return { key: { kind: 'value', value: new Sym(this.advance().text.slice(0, -1)) } };
  }

  // --- blocks ------------------------------------------------------------------------------

  private block(): Block | undefined {
    const closing = this.isSign('{') ? '}' : this.token.text === 'do' ? 'end' : undefined;
    if (!closing) return undefined;

    this.advance();
    const parameters: string[] = [];
    if (this.take('|')) {
      while (!this.take('|')) {
        const { kind, text } = this.advance();
        if (kind === 'end') throw new UnfinishedStatement('bracket', this.openBlocks + 1);
        if (kind === 'name') parameters.push(text);
        else if (text !== ',') throw this.unexpected(this.at - 1);
      }
    }

    return { parameters, body: this.body(closing, parameters) };
  }

  /** `for i in 1..3 do … end`: the same as `each` with a block. */
  private forLoop(): Node {
    this.advance();
    const { text: name } = this.advance();
    if (this.advance().text !== 'in') throw this.unexpected(this.at - 1);
    const receiver = this.operation(0);
    if (this.token.text === 'do') this.advance();
    const block = { parameters: [name], body: this.body('end', [name]) };
    return { kind: 'call', receiver, name: 'each', args: [], block };
  }

  private body(closing: string, parameters: readonly string[]): readonly Node[] {
    const isNew = parameters.filter((name) => !this.variables.has(name));
    for (const name of isNew) this.variables.add(name);
    this.openBlocks += 1;
    const body = this.statements(({ text }) => text === closing);
    this.openBlocks -= 1;
    this.advance();
    for (const name of isNew) this.variables.delete(name);
    return body;
  }

  // --- tokens ---

  private get token(): Token {
    return this.tokens[this.at] as Token;
  }

  private get next(): Token {
    return this.tokens[this.at + 1] ?? this.token;
  }

  private advance(): Token {
    const { token } = this;
    if (token.kind !== 'end') this.at += 1;
    return token;
  }

  private isSign(text: string): boolean {
    return this.token.kind === 'sign' && this.token.text === text;
  }

  private take(text: string): boolean {
    const found = this.isSign(text);
    if (found) this.at += 1;
    return found;
  }

  private expect(text: string): void {
    while (text !== '=>' && this.take('\n'));
    if (!this.take(text)) throw this.unexpected();
  }

  private unexpected(at = this.at): RubyError {
    const { kind, text, line } = this.tokens[at] as Token;
    const sign = `'${text === '\n' ? '\\n' : text}'`;
    const what = kind === 'sign' ? sign : kind === 'text' ? 'string' : text;
    return new RubyError('SyntaxError', `(hbase):${line}: syntax error, unexpected ${what}`);
  }

  private refusal(): RubyError {
    const { kind, text } = this.token;
    if (kind === 'name' && text.startsWith('@')) {
      return notModelled('Instance variables such as @shell are');
    }
    if (kind === 'name' && KEYWORDS.test(text)) return notModelled(`The keyword ${text} is`);
    const refused = kind === 'sign' ? REFUSED_SIGNS[text] : undefined;
    return refused ? notModelled(refused) : this.unexpected();
  }
}

/** The grammar of awk, without user-defined functions, `getline` and output to files. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { checkArgumentCount } from './functions.ts';
import { type Token, tokenize } from './lexer.ts';
import type { Expression, Rule, Statement } from './tree.ts';

const REFUSED = new Set(['getline', 'function', 'func', 'system', 'close', 'srand', 'rand', 'do']);
/** Binary operators, from the lowest precedence to the highest. */
const LEVELS = [['||'], ['&&'], ['~', '!~'], ['<', '<=', '==', '!=', '>', '>=']];

/** @throws CommandError, NotModelled */
export function parseAwk(source: string): Rule[] {
  return new Parser(tokenize(source)).rules();
}

class Parser {
  private at = 0;
  /** Set while parsing the arguments of `print`, where `>` is a redirection, not a comparison. */
  private isPrinting = false;

  constructor(private readonly tokens: readonly Token[]) {}

  rules(): Rule[] {
    const rules: Rule[] = [];
    for (this.skip(); this.peek.kind !== 'end'; this.skip()) rules.push(this.rule());
    return rules;
  }

  private rule(): Rule {
    const { text } = this.peek;
    let when: Rule['when'];
    let until: Expression | undefined;
    if (text === 'BEGIN' || text === 'END') {
      this.at += 1;
      when = text;
    } else if (text !== '{') {
      when = this.expression();
      if (this.take(',')) until = this.expression();
    }
    return { when, until, body: this.peek.text === '{' ? this.statement() : undefined };
  }

  private statement(): Statement {
    this.newlines();
    if (this.take('{')) {
      const body: Statement[] = [];
      for (this.skip(); !this.take('}'); this.skip()) body.push(this.statement());
      return { kind: 'block', body };
    }
    const { text: word, kind } = this.peek;
    if (kind === 'operator' && word === ';') return { kind: 'block', body: [] };
    if (kind !== 'name' && kind !== 'call') return this.simple();
    if (this.take('if')) {
      const condition = this.parenthesized();
      const yes = this.statement();
      const before = this.at;
      this.skip();
      if (this.take('else')) return { kind: 'if', condition, yes, no: this.statement() };
      this.at = before;
      return { kind: 'if', condition, yes };
    }
    if (this.take('while')) {
      return { kind: 'loop', condition: this.parenthesized(), body: this.statement() };
    }
    return this.take('for') ? this.forLoop() : this.simple();
  }

  private forLoop(): Statement {
    this.expect('(');
    const [variable, word, array, close] = this.tokens.slice(this.at, this.at + 4);
    if (word?.text === 'in' && close?.text === ')') {
      this.at += 4;
      const names = { variable: variable?.text ?? '', array: array?.text ?? '' };
      return { kind: 'each', ...names, body: this.statement() };
    }
    const start = this.peek.text === ';' ? undefined : this.simple();
    this.expect(';');
    const condition = this.peek.text === ';' ? undefined : this.expression();
    this.expect(';');
    const step = this.peek.text === ')' ? undefined : this.simple();
    this.expect(')');
    return { kind: 'loop', start, condition, step, body: this.statement() };
  }

  private simple(): Statement {
    const { text } = this.peek;
    if (text === 'print' || text === 'printf') {
      this.at += 1;
      return { kind: text, args: this.printed() };
    }
    if (text === 'next' || text === 'break' || text === 'continue') {
      this.at += 1;
      return { kind: text };
    }
    if (text === 'exit') {
      this.at += 1;
      return { kind: 'exit', code: this.isEnd ? undefined : this.expression() };
    }
    if (text === 'delete') {
      this.at += 1;
      const array = this.next().text;
      return { kind: 'delete', array, index: this.take('[') ? this.list(']') : [] };
    }
    return { kind: 'expression', expression: this.expression() };
  }

  private printed(): readonly Expression[] {
    if (this.isEnd) return [];
    this.isPrinting = true;
    const before = this.at;
    // Tries `print (a, b)` first, and backtracks if the parentheses only group an operand, as in `print (a) b`.
    let args = this.take('(') ? this.list(')') : [];
    if (args.length === 0 || !this.isEnd) {
      this.at = before;
      args = [this.expression()];
      while (this.take(',')) args.push(this.expression());
    }
    this.isPrinting = false;
    if (/^(>|>>|\|)$/.test(this.peek.text)) throw new NotModelled('output to files and commands');
    return args;
  }

  private list(close: string): Expression[] {
    const isPrinting = this.isPrinting;
    this.isPrinting = false;
    const items: Expression[] = [];
    this.newlines();
    while (!this.take(close)) {
      if (items.length > 0) this.expect(',');
      items.push(this.expression());
      this.newlines();
    }
    this.isPrinting = isPrinting;
    return items;
  }

  private parenthesized(): Expression {
    this.expect('(');
    return this.closeParenthesis();
  }

  private closeParenthesis(): Expression {
    const [only, ...more] = this.list(')');
    return only && more.length === 0 ? only : this.fail();
  }

  private expression(): Expression {
    const left = this.choice();
    const operator = this.peek.text;
    if (this.peek.kind !== 'operator' || !/^[-+*/%^]?=$/.test(operator)) return left;
    if (!/name|field|element/.test(left.kind)) this.fail();
    this.at += 1;
    return { kind: 'assign', operator, left, right: this.expression() };
  }

  private choice(): Expression {
    const condition = this.level(0);
    if (!this.take('?')) return condition;
    const yes = this.expression();
    this.expect(':');
    return { kind: 'choice', condition, yes, no: this.expression() };
  }

  private level(index: number): Expression {
    const operators = LEVELS[index];
    if (!operators) return this.concatenation();
    let left = this.level(index + 1);
    for (;;) {
      const operator = this.peek.text;
      if (index === 2 && operator === 'in') {
        this.at += 1;
        left = { kind: 'in', index: left, array: this.next().text };
        continue;
      }
      const isOutput = operator === '>' && this.isPrinting;
      if (this.peek.kind !== 'operator' || !operators.includes(operator) || isOutput) return left;
      this.at += 1;
      this.newlines();
      left = { kind: 'binary', operator, left, right: this.level(index + 1) };
    }
  }

  private concatenation(): Expression {
    let left = this.sum();
    for (;;) {
      const { kind, text } = this.peek;
      const begins = kind === 'operator' ? /^[$!(]$/.test(text) : !/newline|end|regex/.test(kind);
      if (!begins || text === 'in') return left;
      left = { kind: 'binary', operator: ' ', left, right: this.sum() };
    }
  }

  private sum(): Expression {
    return this.chain(['+', '-'], () => this.chain(['*', '/', '%'], () => this.unary()));
  }

  private chain(operators: readonly string[], next: () => Expression): Expression {
    let left = next();
    while (this.peek.kind === 'operator' && operators.includes(this.peek.text)) {
      left = { kind: 'binary', operator: this.next().text, left, right: next() };
    }
    return left;
  }

  private unary(): Expression {
    const { kind, text } = this.peek;
    if (kind === 'operator' && /^[-+!]$/.test(text)) {
      this.at += 1;
      return { kind: 'unary', operator: text, operand: this.unary() };
    }
    if (kind === 'operator' && /^(\+\+|--)$/.test(text)) {
      this.at += 1;
      return { kind: 'step', operator: text, operand: this.primary() };
    }
    const operand = this.primary();
    if (this.take('^'))
      return { kind: 'binary', operator: '^', left: operand, right: this.unary() };
    const { text: after } = this.peek;
    if (after !== '++' && after !== '--') return operand;
    this.at += 1;
    return { kind: 'postfix', operator: after, operand };
  }

  private primary(): Expression {
    const { kind, text } = this.next();
    if (REFUSED.has(text) && kind !== 'string') throw new NotModelled(text);
    switch (kind) {
      case 'number':
        return { kind, value: Number(text) };
      case 'string':
      case 'regex':
        return { kind, text };
      case 'call': {
        this.at += 1;
        const args = this.list(')');
        checkArgumentCount(text, args.length);
        return { kind, name: text, args };
      }
      case 'name':
        if (this.take('[')) return { kind: 'element', array: text, index: this.list(']') };
        return text === 'length' ? { kind: 'call', name: text, args: [] } : { kind, text };
    }
    if (text === '$') return { kind: 'field', number: this.primary() };
    return text === '(' ? this.closeParenthesis() : this.fail();
  }

  private get peek(): Token {
    return this.tokens[this.at] as Token;
  }

  private get isEnd(): boolean {
    return /newline|end/.test(this.peek.kind) || /^[;}|]$|^>>?$/.test(this.peek.text);
  }

  private next(): Token {
    const token = this.peek;
    if (token.kind === 'end') this.fail();
    this.at += 1;
    return token;
  }

  private take(text: string): boolean {
    if (this.peek.text !== text || this.peek.kind === 'string') return false;
    this.at += 1;
    return true;
  }

  private expect(text: string): void {
    if (!this.take(text)) this.fail();
  }

  private newlines(): void {
    while (this.peek.kind === 'newline') this.at += 1;
  }

  private skip(): void {
    while (this.peek.kind === 'newline' || this.peek.text === ';') this.at += 1;
  }

  private fail(): never {
    throw new CommandError(`syntax error at or near ${this.peek.text}`, 2);
  }
}

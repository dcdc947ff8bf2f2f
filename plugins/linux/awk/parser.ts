/** The grammar of awk's rules, functions and statements. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { ExpressionParser } from './expression-parser.ts';
import { Tokens } from './lexer.ts';
import type { Expression, Program, Rule, Statement, UserFunction } from './tree.ts';

/** @throws CommandError, NotModelled */
export function parseAwk(source: string): Program {
  return new Parser(new Tokens(source)).program();
}

class Parser {
  private readonly expressions: ExpressionParser;
  private loopDepth = 0;
  private isInFunction = false;

  constructor(private readonly tokens: Tokens) {
    this.expressions = new ExpressionParser(tokens);
  }

  program(): Program {
    const { tokens } = this;
    const rules: Rule[] = [];
    const functions = new Map<string, UserFunction>();
    for (tokens.skipTerminators(); tokens.peek.kind !== 'end'; tokens.skipTerminators()) {
      if (tokens.take('function', 'func')) functions.set(tokens.next().text, this.definition());
      else rules.push(this.rule());
    }

    const { calledFunctions, getsMainInput, streams } = this.expressions;
    const unknown = [...calledFunctions].find((name) => !functions.has(name));
    if (unknown) throw new NotModelled(`function ${unknown}`);
    return { rules, functions, getsMainInput, streams };
  }

  private definition(): UserFunction {
    const { tokens } = this;
    tokens.expect('(');
    const parameters = this.expressions.list(')').map((parameter) => {
      return parameter.kind === 'name' ? parameter.text : tokens.fail();
    });

    tokens.skipNewlines();
    this.isInFunction = true;
    const body = this.block();
    this.isInFunction = false;
    return { parameters, body };
  }

  private rule(): Rule {
    const { tokens, expressions } = this;
    const special = tokens.take('BEGIN', 'END');
    if (special || tokens.symbol() === '{')
      return { when: special, until: undefined, body: this.block() };

    const when = expressions.expression();
    const until = tokens.take(',') ? this.afterNewlines() : undefined;
    return { when, until, body: tokens.symbol() === '{' ? this.block() : undefined };
  }

  private block(): Statement {
    const { tokens } = this;
    const body: Statement[] = [];
    tokens.expect('{');
    for (tokens.skipTerminators(); !tokens.take('}'); tokens.skipTerminators())
      body.push(this.statement());
    return { kind: 'block', body };
  }

  private statement(): Statement {
    const { tokens } = this;
    tokens.skipNewlines();
    if (tokens.symbol() === '{') return this.block();
    if (tokens.symbol() === ';') return { kind: 'block', body: [] };
    if (tokens.take('if')) return this.conditional();
    if (tokens.take('while'))
      return { kind: 'loop', condition: this.condition(), body: this.loopBody() };
    if (tokens.take('do')) return this.doLoop();
    if (tokens.take('for')) return this.forLoop();

    const statement = this.simple();
    return this.isAtEnd ? statement : tokens.fail();
  }

  private conditional(): Statement {
    const condition = this.condition();
    const yes = this.statement();

    this.tokens.skipTerminators();
    if (!this.tokens.take('else')) return { kind: 'if', condition, yes };
    return { kind: 'if', condition, yes, no: this.statement() };
  }

  private doLoop(): Statement {
    const body = this.loopBody();
    this.tokens.skipTerminators();
    this.tokens.expect('while');
    return { kind: 'loop', body, condition: this.condition(), testsLast: true };
  }

  private forLoop(): Statement {
    const { tokens, expressions } = this;
    tokens.expect('(');
    if (tokens.symbol(1) === 'in' && tokens.symbol(3) === ')') {
      const variable = expressions.name();
      tokens.expect('in');
      const array = expressions.name();
      tokens.expect(')');
      return { kind: 'each', variable, array, body: this.loopBody() };
    }

    const start = this.clause(';', () => this.simple());
    const condition = this.clause(';', () => expressions.expression());
    const step = this.clause(')', () => this.simple());
    return { kind: 'loop', start, condition, step, body: this.loopBody() };
  }

  private clause<T>(end: string, parse: () => T): T | undefined {
    this.tokens.skipNewlines();
    const parsed = this.tokens.symbol() === end ? undefined : parse();
    this.tokens.expect(end);
    return parsed;
  }

  private loopBody(): Statement {
    this.loopDepth += 1;
    const body = this.statement();
    this.loopDepth -= 1;
    return body;
  }

  private condition(): Expression {
    this.tokens.expect('(');
    const [only, ...more] = this.expressions.list(')');
    return only && more.length === 0 ? only : this.tokens.fail();
  }

  private simple(): Statement {
    const { tokens, expressions } = this;
    const kind = tokens.take(
      'print',
      'printf',
      'delete',
      'exit',
      'return',
      'next',
      'nextfile',
      'break',
      'continue',
    );
    const isOutsideLoop = (kind === 'break' || kind === 'continue') && this.loopDepth === 0;
    if (isOutsideLoop || (kind === 'return' && !this.isInFunction)) {
      throw new CommandError(`\`${kind}' is not allowed here`, 2);
    }

    switch (kind) {
      case undefined:
        return { kind: 'expression', expression: expressions.expression() };
      case 'print':
      case 'printf':
        return this.print(kind);
      case 'delete':
        return {
          kind,
          array: expressions.name(),
          index: tokens.take('[') ? expressions.list(']') : [],
        };
      case 'exit':
      case 'return':
        return { kind, value: this.isAtEnd ? undefined : expressions.expression() };
      default:
        return { kind };
    }
  }

  private print(kind: 'print' | 'printf'): Statement {
    const args = this.endsArguments ? [] : (this.parenthesizedArguments() ?? this.bareArguments());
    if (this.tokens.symbol() === '|') throw new NotModelled('a pipe to or from a command');

    const operator = this.tokens.take('>', '>>');
    if (!operator) return { kind, args };
    return {
      kind,
      args,
      redirect: { path: this.expressions.concatenation(), appends: operator === '>>' },
    };
  }

  /** Reads `(a, b)`, but backtracks if the parentheses only group an operand, as in `print (a) b`. */
  private parenthesizedArguments(): Expression[] | undefined {
    const before = this.tokens.at;
    const args = this.tokens.take('(') ? this.expressions.list(')') : undefined;
    if (this.endsArguments) return args;

    this.tokens.at = before;
    return undefined;
  }

  private bareArguments(): Expression[] {
    this.expressions.isPrinting = true;
    const args = [this.expressions.expression()];
    while (this.tokens.take(',')) args.push(this.afterNewlines());
    this.expressions.isPrinting = false;
    return args;
  }

  private afterNewlines(): Expression {
    this.tokens.skipNewlines();
    return this.expressions.expression();
  }

  private get isAtEnd(): boolean {
    return /newline|end/.test(this.tokens.peek.kind) || /^[;}]$/.test(this.tokens.symbol());
  }

  private get endsArguments(): boolean {
    return this.isAtEnd || /^(>>?|\|)$/.test(this.tokens.symbol());
  }
}

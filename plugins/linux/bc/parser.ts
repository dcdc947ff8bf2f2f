/** Compiles one line of bc: expressions, assignments, `if` and `print`. Loops, arrays and functions are refused. */

import { NotModelled } from '../lib/errors.ts';
import { COMPARISONS } from '../lib/numbers.ts';
import type { Calculator } from './calculator.ts';
import * as decimal from './decimal.ts';
import { exponential, logarithm } from './math-library.ts';

type Decimal = decimal.Decimal;
type Value = () => Decimal;
type Statement = () => void;
type Operation = (left: Decimal, right: Decimal, scale: number) => Decimal;
type Functions = Readonly<Record<string, (value: Decimal, scale: number) => Decimal>>;

/** An operand is missing, as when a script's variable was empty. Other mistakes cannot be told from unmodelled syntax. */
export class MissingOperand extends Error {}

const TOKEN =
  /"[^"]*"|#.*|\/\*.*?\*\/|\d+\.?\d*|\.\d+|[a-z][a-z\d_]*|[-+*/%^<>=!]=|&&|\|\||\+\+|--|\S/g;
const RESERVED =
  /^(auto|break|continue|define|else|for|halt|history|ibase|if|length|limits|print|quit|random|read|return|sqrt|void|warranty|while)$/;
const AFTER_OPERAND = /^([*/%^<>);]|[<>=!]=|&&|\|\||\+|)$/;

const OPERATIONS: Readonly<Record<string, Operation>> = {
  '+': decimal.add,
  '-': decimal.subtract,
  '*': decimal.multiply,
  '/': decimal.divide,
  '%': decimal.remainder,
  '^': decimal.power,
};

const FUNCTIONS: Functions = {
  sqrt: decimal.squareRoot,
  scale: ({ scale }) => decimal.whole(scale),
  length: ({ units, scale }) => decimal.whole(Math.max(decimal.digitsOf(units).length, scale)),
};

const WITH_MATH_LIBRARY: Functions = { ...FUNCTIONS, l: logarithm, e: exponential };

/** @throws NotModelled, MissingOperand */
export function compileLine(line: string, calculator: Calculator): Statement {
  const tokens = (line.match(TOKEN) ?? []).filter((token) => !/^(#|\/\*)/.test(token));
  return new Parser(tokens, calculator).line();
}

class Parser {
  constructor(
    private readonly tokens: string[],
    private readonly calculator: Calculator,
  ) {}

  line(): Statement {
    const statements = this.statements();
    if (this.tokens.length > 0) this.refuse();
    return statements;
  }

  // --- statements --------------------------------------------------------------------------

  private statements(): Statement {
    const list: Statement[] = [];
    do {
      if (!['', ';', '}'].includes(this.peek())) list.push(this.statement());
    } while (this.accept(';'));
    return inOrder(list);
  }

  private statement(): Statement {
    if (this.accept('if')) return this.conditional();
    if (this.accept('print')) return this.printList();
    if (this.accept('{')) {
      const block = this.statements();
      this.expect('}');
      return block;
    }

    const isAssignment = this.isAssignmentNext();
    const value = this.expression();
    if (isAssignment) return value;
    return () => {
      this.calculator.printNumber(value());
      this.calculator.print('\n');
    };
  }

  private conditional(): Statement {
    const condition = this.parenthesized();
    if (this.peek() === '') this.refuse();
    const ifTrue = this.statement();
    const ifFalse = this.accept('else') ? this.statement() : undefined;
    return () => (condition().units === 0n ? ifFalse?.() : ifTrue());
  }

  private printList(): Statement {
    const items: Statement[] = [];
    do items.push(this.printItem());
    while (this.accept(','));
    return inOrder(items);
  }

  private printItem(): Statement {
    if (!/^"([^\\]|\\n)*"$/.test(this.peek())) {
      const value = this.expression();
      return () => this.calculator.printNumber(value());
    }

    const text = this.tokens.shift()!.slice(1, -1).replaceAll('\\n', '\n');
    return () => this.calculator.print(text);
  }

  // --- expressions, from the loosest operator to the tightest --------------------------------

  private expression(): Value {
    if (this.isAssignmentNext()) return this.assignment();

    const left = this.conjunction();
    if (!this.accept('||')) return left;
    const right = this.expression();
    return () => decimal.whole(left().units !== 0n || right().units !== 0n);
  }

  private conjunction(): Value {
    const left = this.comparison();
    if (!this.accept('&&')) return left;
    const right = this.conjunction();
    return () => decimal.whole(left().units !== 0n && right().units !== 0n);
  }

  private comparison(): Value {
    const left = this.sum();
    const operator = this.accept('<', '<=', '>', '>=', '==', '!=');
    if (!operator) return left;

    const right = this.sum();
    const holds = COMPARISONS[operator]!;
    return () => decimal.whole(holds(decimal.subtract(left(), right()).units, 0n));
  }

  /** In bc, `a = 1 < 2` assigns 1 and then compares. That is left over, and so refused. */
  private assignment(): Value {
    const name = this.variable();
    const operator = this.tokens.shift()!.slice(0, -1);
    const right = this.isAssignmentNext() ? this.assignment() : this.sum();
    const value = operator ? this.apply(operator, () => this.calculator.get(name), right) : right;
    return () => this.calculator.set(name, value());
  }

  private sum(): Value {
    return this.leftToRight(['+', '-'], () => this.product());
  }

  private product(): Value {
    return this.leftToRight(['*', '/', '%'], () => this.power());
  }

  private power(): Value {
    const base = this.operand();
    return this.accept('^') ? this.apply('^', base, this.power()) : base;
  }

  private operand(): Value {
    const next = this.peek();
    if (AFTER_OPERAND.test(next)) throw new MissingOperand();
    if (next === '(') return this.parenthesized();

    if (this.accept('-')) {
      const value = this.operand();
      return () => decimal.negate(value());
    }
    if (/^\.?\d/.test(next)) {
      const number = decimal.parseDecimal(this.tokens.shift()!);
      return () => number;
    }
    if (this.tokens[1] === '(') return this.call();

    const name = this.variable();
    return () => this.calculator.get(name);
  }

  private call(): Value {
    const functions = this.calculator.hasMathLibrary ? WITH_MATH_LIBRARY : FUNCTIONS;
    if (!Object.hasOwn(functions, this.peek())) this.refuse();
    const compute = functions[this.tokens.shift()!]!;
    const argument = this.parenthesized();
    return () => compute(argument(), this.calculator.scale);
  }

  private parenthesized(): Value {
    this.expect('(');
    const value = this.expression();
    this.expect(')');
    return value;
  }

  private leftToRight(operators: readonly string[], operand: () => Value): Value {
    let value = operand();
    while (operators.includes(this.peek()))
      value = this.apply(this.tokens.shift()!, value, operand());
    return value;
  }

  private apply(operator: string, left: Value, right: Value): Value {
    return () => OPERATIONS[operator]!(left(), right(), this.calculator.scale);
  }

  // --- tokens ------------------------------------------------------------------------------

  private variable(): string {
    if (!/^[a-z]/.test(this.peek()) || RESERVED.test(this.peek())) this.refuse();
    return this.tokens.shift()!;
  }

  private isAssignmentNext(): boolean {
    return /^[-+*/%^]?=$/.test(this.tokens[1] ?? '');
  }

  private peek(): string {
    return this.tokens[0] ?? '';
  }

  private accept(...wanted: string[]): string | undefined {
    return wanted.includes(this.peek()) ? this.tokens.shift() : undefined;
  }

  private expect(token: string): void {
    if (!this.accept(token)) this.refuse();
  }

  private refuse(): never {
    const next = this.peek();
    throw new NotModelled(next ? `‘${next}’ in this place` : 'a statement of several lines');
  }
}

function inOrder(statements: readonly Statement[]): Statement {
  return () => {
    for (const statement of statements) statement();
  };
}

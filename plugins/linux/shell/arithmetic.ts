/** The value of `$((…))`, `((…))` and offsets: integers with C's operators and precedence. */

import { COMPARISONS } from '../lib/numbers.ts';
import type { Variables } from './variables.ts';

/** An invalid expression, with bash's message. */
export class ArithmeticError extends Error {}

const TOKEN =
  /\s*(0[xX][\da-fA-F]+|\d+|[A-Za-z_]\w*|(?:<<|>>|[-+*/%&|^])=|\+\+|--|\*\*|<<|>>|<=|>=|==|!=|&&|\|\||[-+*/%<>!~()?:&|^=,])/y;

const ASSIGNMENT = /^(<<|>>|[-+*/%&|^])?=$/;
const NAME = /^[A-Za-z_]/;

/** Binary operators, from the lowest precedence to the highest. */
const LEVELS = ['||', '&&', '|', '^', '&', '== !=', '< <= > >=', '<< >>', '+ -', '* / %', '**'];

const OPERATIONS: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>> = {
  ...COMPARISONS,
  '||': (a, b) => a !== 0n || b !== 0n,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '<<': (a, b) => BigInt.asIntN(64, a << (b & 63n)),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': (a, b) => BigInt.asIntN(64, a ** b),
};

/** @throws ArithmeticError */
export function evaluateArithmetic(text: string, variables: Variables, depth = 0): bigint {
  const tokens = tokenize(text);
  if (tokens.length === 0) return 0n;
  if (depth > 20) throw new ArithmeticError(`${text}: expression recursion level exceeded`);
  let at = 0;
  const fail = (): never => {
    throw new ArithmeticError(`${text}: syntax error: operand expected`);
  };
  const take = (token: string): boolean => tokens[at] === token && ++at > 0;
  const numberIn = (name: string): bigint =>
    evaluateArithmetic(variables.get(name) ?? '', variables, depth + 1);
  const store = (name: string, value: bigint): bigint => {
    variables.set(name, String(BigInt.asIntN(64, value)));
    return value;
  };
  const sequence = (): bigint => {
    let value = assignment();
    while (take(',')) value = assignment();
    return value;
  };
  const assignment = (): bigint => {
    const [name = '', operator = ''] = tokens.slice(at, at + 2);
    const found = NAME.test(name) ? ASSIGNMENT.exec(operator) : null;
    if (!found) return ternary();
    at += 2;
    const [, change] = found;
    const right = assignment();
    return store(name, change ? apply(text, numberIn(name), change, right) : right);
  };
  const ternary = (): bigint => {
    const condition = level(0);
    if (!take('?')) return condition;
    const yes = assignment();
    if (!take(':')) fail();
    const no = assignment();
    return condition === 0n ? no : yes;
  };
  const level = (index: number): bigint => {
    const operators = LEVELS[index]?.split(' ');
    if (!operators) return unary();
    let left = level(index + 1);
    while (operators.includes(tokens[at] ?? '')) {
      const operator = tokens[at++] as string;
      left = apply(text, left, operator, level(index + 1));
    }
    return left;
  };
  const unary = (): bigint => {
    const next = tokens[at + 1] ?? '';
    if (/^(\+\+|--)$/.test(tokens[at] ?? '') && NAME.test(next)) {
      const step = tokens[at] === '++' ? 1n : -1n;
      at += 2;
      return store(next, numberIn(next) + step);
    }
    if (take('-')) return -unary();
    if (take('+')) return unary();
    if (take('!')) return unary() === 0n ? 1n : 0n;
    if (take('~')) return ~unary();
    if (take('(')) {
      const inner = sequence();
      return take(')') ? inner : fail();
    }
    const token = tokens[at++] ?? fail();
    if (/^0\d/.test(token)) return BigInt(`0o${token.slice(1)}`);
    if (/^\d/.test(token)) return BigInt(token);
    if (!NAME.test(token)) return fail();
    const before = numberIn(token);
    if (take('++')) store(token, before + 1n);
    else if (take('--')) store(token, before - 1n);
    return before;
  };
  const value = sequence();
  return at < tokens.length ? fail() : BigInt.asIntN(64, value);
}

/** Evaluates an expression for `((`, `[[` or `let`. Errors are prefixed with `name`. @throws ArithmeticError */
export function evaluateForCommand(name: string, text: string, variables: Variables): bigint {
  try {
    return evaluateArithmetic(text, variables);
  } catch (error) {
    if (error instanceof ArithmeticError) throw new ArithmeticError(`${name}: ${error.message}`);
    throw error;
  }
}

function tokenize(text: string): string[] {
  const tokens: string[] = [];
  for (let at = 0; text.slice(at).trim() !== ''; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at;
    const found = TOKEN.exec(text);
    if (!found) throw new ArithmeticError(`${text}: syntax error: invalid arithmetic operator`);
    const token = found[1] as string;
    // A leading zero means octal, so a number such as `09` (from `date +%m`) is an error.
    if (/^0\d*[89]/.test(token)) {
      const start = text.slice(0, TOKEN.lastIndex).trimStart();
      throw new ArithmeticError(`${start}: value too great for base (error token is "${token}")`);
    }
    tokens.push(token);
  }
  return tokens;
}

function apply(text: string, a: bigint, operator: string, b: bigint): bigint {
  if ((operator === '/' || operator === '%') && b === 0n) {
    throw new ArithmeticError(`${text}: division by 0`);
  }
  if (operator === '**' && (b < 0n || b > 64n)) {
    throw new ArithmeticError(`${text}: exponent out of range`);
  }
  return BigInt(OPERATIONS[operator]!(a, b));
}

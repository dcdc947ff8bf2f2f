/** The value of `$((…))`, `((…))` and offsets: integers with C's operators and precedence. */

import { COMPARISONS } from '../lib/numbers.ts';
import { Refusal } from './refusal.ts';

/** What an expression needs of the shell's variables. */
interface Variables {
  requireSet(name: string): void;
  has(name: string, attribute: 'A'): boolean;
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  keyOf(name: string, subscript: string): string | number | undefined;
  element(name: string, key: string | number): string | undefined;
  setElement(name: string, key: string | number, value: string): void;
}

/** An invalid expression, with bash's message. */
export class ArithmeticError extends Error {}

const TOKEN =
  /\s*(0[xX][\da-fA-F]+|\d+#[\w@]+|\d+|[A-Za-z_]\w*(?:\[(?:[^[\]]|\[[^\]]*\])*\])?|(?:<<|>>|[-+*/%&|^])=|\+\+|--|\*\*|<<|>>|<=|>=|==|!=|&&|\|\||[-+*/%<>!~()?:&|^=,])/y;

/** Of variables that refer to each other. bash allows 1,024, which would overflow the stack. */
const MAX_DEPTH = 128;
const ASSIGNMENT = /^(<<|>>|[-+*/%&|^])?=$/;
const NAME = /^[A-Za-z_]/;
const ELEMENT = /^(\w+)\[(.*)\]$/s;
const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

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
  '**': power,
};

/** @throws ArithmeticError */
export function evaluateArithmetic(text: string, variables: Variables, depth = 0): bigint {
  const tokens = tokenize(text.replaceAll('"', ''));
  if (tokens.length === 0) return 0n;
  if (depth > MAX_DEPTH) throw new ArithmeticError(`${text}: expression recursion level exceeded`);

  let at = 0;
  // An operand that `&&`, `||` or `?:` leaves out is parsed, but has no effects and no errors.
  let isSkipped = false;
  const skippedIf = (skips: boolean, parse: () => bigint): bigint => {
    const wasSkipped = isSkipped;
    isSkipped ||= skips;
    const value = parse();
    isSkipped = wasSkipped;
    return value;
  };

  const combine = (a: bigint, operator: string, b: bigint) =>
    isSkipped ? 0n : apply(text, a, operator, b);
  const fail = (): never => {
    throw new ArithmeticError(`${text}: syntax error: operand expected`);
  };
  const take = (token: string): boolean => tokens[at] === token && ++at > 0;
  const numberIn = (name: string): bigint =>
    isSkipped ? 0n : evaluateArithmetic(readOperand(variables, name), variables, depth + 1);

  const store = (name: string, value: bigint): bigint => {
    if (!isSkipped) writeOperand(variables, name, String(BigInt.asIntN(64, value)));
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
    return store(name, change ? combine(numberIn(name), change, right) : right);
  };

  const ternary = (): bigint => {
    const condition = level(0);
    if (!take('?')) return condition;
    const yes = skippedIf(condition === 0n, sequence);
    if (!take(':')) fail();
    const no = skippedIf(condition !== 0n, assignment);
    return condition === 0n ? no : yes;
  };

  const level = (index: number): bigint => {
    const operators = LEVELS[index]?.split(' ');
    if (!operators) return unary();

    let left = level(index + 1);
    while (operators.includes(tokens[at] ?? '')) {
      const operator = tokens[at++] as string;
      const isDecided = operator === (left === 0n ? '&&' : '||');
      // Only `**` groups to the right.
      const right = skippedIf(isDecided, () => level(operator === '**' ? index : index + 1));
      left = combine(left, operator, right);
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
    if (/^\d+#/.test(token)) return numberInBase(text, token);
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

/** The value of `name` or `name[subscript]`. */
function readOperand(variables: Variables, operand: string): string {
  const [, name = operand, subscript] = ELEMENT.exec(operand) ?? [];
  const value =
    subscript === undefined
      ? variables.get(name)
      : variables.element(name, keyOf(variables, name, subscript) ?? '');
  if (value === undefined) variables.requireSet(name);
  return value ?? '';
}

function keyOf(variables: Variables, name: string, subscript: string): string | number | undefined {
  // `let 'count[$key]++'`
  const variable = /^\$\{?(\w+)\}?$/.exec(subscript)?.[1];
  if (variable) return variables.keyOf(name, variables.get(variable) ?? '');

  if (variables.has(name, 'A')) return variables.keyOf(name, subscript.replace(/^'(.*)'$/s, '$1'));
  if (/[$`]/.test(subscript)) throw new Refusal('an expansion in a quoted subscript');
  return variables.keyOf(name, subscript);
}

function writeOperand(variables: Variables, operand: string, value: string): void {
  const [, name, subscript = ''] = ELEMENT.exec(operand) ?? [];
  if (name === undefined) return variables.set(operand, value);
  const key = keyOf(variables, name, subscript);
  if (key === undefined) throw new ArithmeticError(`${operand}: bad array subscript`);
  variables.setElement(name, key, value);
}

/** `10#08` */
function numberInBase(text: string, token: string): bigint {
  const [prefix, digits = ''] = token.split('#');
  const base = Number(prefix);
  if (base < 2 || base > DIGITS.length)
    throw new ArithmeticError(`${text}: invalid arithmetic base (error token is "${token}")`);

  let value = 0n;
  for (const char of base <= 36 ? digits.toLowerCase() : digits) {
    const digit = DIGITS.indexOf(char);
    if (digit >= base)
      throw new ArithmeticError(`${text}: value too great for base (error token is "${token}")`);
    value = value * BigInt(base) + BigInt(digit);
  }
  return value;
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

    // Without a name next to it, `--` is two signs, as in `5--3`.
    const isSigns =
      /^(\+\+|--)$/.test(token) &&
      !NAME.test(tokens.at(-1) ?? '') &&
      !NAME.test(text.slice(TOKEN.lastIndex).trimStart());
    tokens.push(...(isSigns ? token : [token]));
  }

  return tokens;
}

function apply(text: string, a: bigint, operator: string, b: bigint): bigint {
  if ((operator === '/' || operator === '%') && b === 0n) {
    throw new ArithmeticError(`${text}: division by 0`);
  }
  if (operator === '**' && b < 0n) {
    throw new ArithmeticError(`${text}: exponent less than 0`);
  }
  return BigInt.asIntN(64, BigInt(OPERATIONS[operator]!(a, b)));
}

/** Wraps around at 64 bits. */
function power(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n;
  const root = power(base, exponent / 2n);
  return BigInt.asIntN(64, root * root * (exponent % 2n === 1n ? base : 1n));
}

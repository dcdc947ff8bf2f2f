/** Evaluates `test` and `[`. Short expressions follow POSIX's argument-count rules; longer expressions are parsed. */

import type { System } from '../../../core/plugin/index.ts';
import { groupNamesOf, hasPermission } from './accounts.ts';
import { CommandError, NotModelled } from './errors.ts';
import { COMPARISONS, parseShellInteger } from './numbers.ts';
import { resolvePath } from './paths.ts';

/** An invalid condition, with bash's message and exit code 2. */
export class TestError extends CommandError {
  override readonly code = 2;
}

const FILE_TESTS = 'abcdefghkprstuwxGLNOS';
/** The integer comparisons, and the operators that they correspond to. */
const NUMERIC: Readonly<Record<string, string>> = {
  '-eq': '==',
  '-ne': '!=',
  '-lt': '<',
  '-le': '<=',
  '-gt': '>',
  '-ge': '>=',
};
const BINARY = ['=', '==', '!=', '<', '>', '-nt', '-ot', '-ef', ...Object.keys(NUMERIC)];

/** @throws TestError */
export function evaluateTest(sys: System, args: readonly string[]): boolean {
  const [a = '', b = '', c = ''] = args;
  switch (args.length) {
    case 0:
      return false;
    case 1:
      return a !== '';
    case 2:
      if (a === '!') return b === '';
      if (/^-[voR]$/.test(a)) throw new NotModelled(`the test ${a}`);
      if (!isUnary(a)) throw new TestError(`${a}: unary operator expected`);
      return unary(sys, a, b);
    case 3:
      if (BINARY.includes(b)) return binary(sys, a, b, c);
      if (b === '-a') return a !== '' && c !== '';
      if (b === '-o') return a !== '' || c !== '';
      if (a === '!') return !evaluateTest(sys, [b, c]);
      if (a === '(' && c === ')') return b !== '';
      throw new TestError(`${b}: binary operator expected`);
    case 4:
      if (a === '!') return !evaluateTest(sys, [b, c, args[3] ?? '']);
      break;
  }
  const grammar = new Grammar(sys, args);
  const result = grammar.or();
  if (!grammar.atEnd) throw new TestError('too many arguments');
  return result;
}

class Grammar {
  private position = 0;

  constructor(
    private readonly sys: System,
    private readonly args: readonly string[],
  ) {}

  get atEnd(): boolean {
    return this.position >= this.args.length;
  }

  or(): boolean {
    let result = this.and();
    while (this.take('-o')) result = this.and() || result;
    return result;
  }

  private and(): boolean {
    let result = this.not();
    while (this.take('-a')) result = this.not() && result;
    return result;
  }

  private not(): boolean {
    return this.take('!') ? !this.not() : this.primary();
  }

  private primary(): boolean {
    const [a, b, c] = this.args.slice(this.position, this.position + 3);
    if (a === undefined) throw new TestError('argument expected');
    if (a === '(') {
      this.position += 1;
      const inner = this.or();
      if (!this.take(')')) throw new TestError("`)' expected");
      return inner;
    }
    if (b !== undefined && c !== undefined && BINARY.includes(b)) {
      this.position += 3;
      return binary(this.sys, a, b, c);
    }
    if (isUnary(a) && b !== undefined) {
      this.position += 2;
      return unary(this.sys, a, b);
    }
    this.position += 1;
    return a !== '';
  }

  private take(word: string): boolean {
    if (this.args[this.position] !== word) return false;
    this.position += 1;
    return true;
  }
}

function isUnary(operator: string): boolean {
  return /^-[a-zA-Z]$/.test(operator) && `${FILE_TESTS}nz`.includes(operator[1] ?? '');
}

function unary(sys: System, operator: string, operand: string): boolean {
  const { disk, cwd } = sys;
  if (operator === '-n') return operand !== '';
  if (operator === '-z') return operand === '';
  // The only special file is /dev/null. There are no sockets, pipes or other devices.
  if (operator === '-t') return false;
  const path = resolvePath(cwd, operand);
  if (operator === '-L' || operator === '-h') return disk.readLink(path) !== undefined;
  if (path === '/dev/null') return '-e -a -r -w -c'.split(' ').includes(operator);
  if (operand === '' || !disk.exists(path)) return false;
  const stat = disk.stat(path);
  switch (operator) {
    case '-f':
      return stat.kind === 'file';
    case '-d':
      return stat.kind === 'directory';
    case '-s':
      return stat.size > 0;
    case '-x':
      return stat.executable || stat.kind === 'directory';
    case '-r':
    case '-w':
      return hasPermission(sys, path, operator === '-r' ? 'read' : 'write');
    case '-O':
      return stat.owner === sys.user;
    case '-G':
      return stat.group === groupNamesOf(sys, sys.user)[0];
    case '-u':
      return (stat.mode & 0o4000) !== 0;
    case '-g':
      return (stat.mode & 0o2000) !== 0;
    case '-N':
      throw new NotModelled('the test -N');
    case '-k':
      return (stat.mode & 0o1000) !== 0;
    default:
      return operator === '-e' || operator === '-a';
  }
}

function binary(sys: System, left: string, operator: string, right: string): boolean {
  if (operator === '-ef') throw new NotModelled('the test -ef');
  if (operator === '-nt') return modified(sys, left) > modified(sys, right);
  if (operator === '-ot') return modified(sys, left) < modified(sys, right);
  const numeric = NUMERIC[operator];
  if (numeric) return COMPARISONS[numeric]!(integer(left), integer(right));
  return COMPARISONS[operator]!(left, right);
}

function integer(text: string): number {
  const number = parseShellInteger(text);
  if (number === undefined) throw new TestError(`${text}: integer expression expected`);
  return number;
}

function modified({ disk, cwd }: System, path: string): number {
  const absolute = resolvePath(cwd, path);
  return disk.exists(absolute) ? disk.stat(absolute).modifiedMs : -1;
}

/** expr: evaluates an expression given as separate arguments. */

import { rawCommand } from '../lib/command.ts';
import { CommandError, UsageError } from '../lib/errors.ts';
import { COMPARISONS } from '../lib/numbers.ts';
import { translateRegex } from '../lib/posix-regex.ts';

/** Binary operators, from the lowest precedence to the highest. */
const LEVELS = ['|', '&', '< <= = == != >= >', '+ -', '* / %', ':'];
const NUMBER = /^-?\d+$/;

export const expr = rawCommand({
  name: 'expr',
  summary: 'Evaluates an expression',
  usage: 'expr EXPRESSION',
  main(sys, args) {
    if (args.length === 0) throw new UsageError('missing operand', 2);
    const value = new Expression(args).evaluate();
    sys.print(value);
    return isFalse(value) ? 1 : 0;
  },
});

class Expression {
  private at = 0;

  constructor(private readonly words: readonly string[]) {}

  evaluate(): string {
    const value = this.level(0);
    const rest = this.words[this.at];
    if (rest !== undefined)
      throw new CommandError(`syntax error: unexpected argument ‘${rest}’`, 2);
    return value;
  }

  private level(index: number): string {
    const operators = LEVELS[index]?.split(' ');
    if (!operators) return this.operand();
    let left = this.level(index + 1);
    while (operators.includes(this.words[this.at] ?? '')) {
      left = apply(left, this.words[this.at++]!, this.level(index + 1));
    }
    return left;
  }

  private operand(): string {
    const word = this.words[this.at++];
    if (word === undefined) {
      throw new CommandError(`syntax error: missing argument after ‘${this.words.at(-1)}’`, 2);
    }
    if (word === 'length') return String([...this.operand()].length);
    if (word === 'substr') {
      const [text, from, length] = [this.operand(), Number(this.operand()), Number(this.operand())];
      return from > 0 && length > 0 ? text.slice(from - 1, from - 1 + length) : '';
    }
    if (word !== '(') return word;

    const value = this.level(0);
    if (this.words[this.at++] !== ')')
      throw new CommandError("syntax error: expecting ')' after ‘(’", 2);
    return value;
  }
}

function apply(left: string, operator: string, right: string): string {
  if (operator === '|') return isFalse(left) ? (isFalse(right) ? '0' : right) : left;
  if (operator === '&') return isFalse(left) || isFalse(right) ? '0' : left;
  if (operator === ':') return match(left, right);

  const areNumbers = NUMBER.test(left) && NUMBER.test(right);
  if (/^[<=>!]/.test(operator)) {
    const holds = areNumbers
      ? COMPARISONS[operator]!(BigInt(left), BigInt(right))
      : COMPARISONS[operator]!(left, right);
    return holds ? '1' : '0';
  }
  if (!areNumbers) throw new CommandError('non-integer argument', 2);

  const [a, b] = [BigInt(left), BigInt(right)];
  if (operator === '+') return String(a + b);
  if (operator === '-') return String(a - b);
  if (operator === '*') return String(a * b);
  if (b === 0n) throw new CommandError('division by zero', 2);
  return String(operator === '/' ? a / b : a % b);
}

/** `expr TEXT : PATTERN`: returns the first capture group, or the match length if the pattern has no group. */
function match(text: string, pattern: string): string {
  const found = new RegExp(`^(?:${translateRegex(pattern, 'basic')})`, 'u').exec(text);
  const hasGroup = pattern.includes('\\(');
  return hasGroup ? (found?.[1] ?? '') : String(found?.[0].length ?? 0);
}

function isFalse(value: string): boolean {
  return value === '' || /^-?0+$/.test(value);
}

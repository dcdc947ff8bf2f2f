/** Evaluates `[[ … ]]`: words are not split, `==` compares with a pattern, `=~` with a regex. */

import { NotModelled } from '../lib/errors.ts';
import type { PatternChar } from '../lib/glob.ts';
import { translateRegex } from '../lib/posix-regex.ts';
import { evaluateTest } from '../lib/test-expression.ts';
import { evaluateForCommand, readOperand } from './arithmetic.ts';
import type { Condition } from './ast.ts';
import { matchesExtended } from './extended-pattern.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

const ENDS_IN_BRACKET = /(?<!\\)\[\^?\]?(?:\[:\w+:\]|[^\]])*(?<!\[:\w+:)$/;

export async function evaluateCondition(
  shell: Shell,
  condition: Condition,
  streams: Streams,
): Promise<boolean> {
  const expander = shell.runner.expander(streams);
  switch (condition.kind) {
    case 'and':
    case 'or': {
      const left = await evaluateCondition(shell, condition.left, streams);
      const isDecided = condition.kind === 'or' ? left : !left;
      return isDecided ? left : evaluateCondition(shell, condition.right, streams);
    }
    case 'not':
      return !(await evaluateCondition(shell, condition.operand, streams));
    case 'unary': {
      const operand = await expander.text(condition.operand, { tilde: true });
      if (/^-[oR]$/.test(condition.operator))
        throw new NotModelled(`[[ with ${condition.operator}`);
      if (condition.operator === '-v') return readOperand(shell.variables, operand) !== undefined;
      return evaluateTest(shell.sys, [condition.operator, operand]);
    }
  }
  const { operator } = condition;
  const left = await expander.text(condition.left);
  if (operator === '=~') {
    const pattern = regexOf(await expander.characters(condition.right)) || '()';
    const match = new RegExp(translateRegex(pattern, 'extended'), 'su').exec(left);
    shell.variables.setArray('BASH_REMATCH', match?.map((group) => group ?? '') ?? []);
    return match !== null;
  }
  if (/^[!=]/.test(operator)) {
    const matches = matchesExtended(await expander.pattern(condition.right, true), left);
    return matches === (operator !== '!=');
  }
  const right = await expander.text(condition.right);
  if (!operator.startsWith('-')) return evaluateTest(shell.sys, [left, operator, right]);
  const number = (text: string) => String(evaluateForCommand('[[', text, shell.variables));
  return evaluateTest(shell.sys, [number(left), operator, number(right)]);
}

/** Quoted characters match themselves. Inside brackets they do so without a backslash. */
function regexOf(pattern: readonly PatternChar[]): string {
  let regex = '';
  for (const { char, quoted } of pattern) {
    const isSpecial = quoted && /[\\^$.*+?()[{|]/.test(char);
    regex += isSpecial && !ENDS_IN_BRACKET.test(regex) ? `\\${char}` : char;
  }
  return regex;
}

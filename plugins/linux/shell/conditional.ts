/** Evaluates `[[ … ]]`: words are not split, `==` compares with a pattern, `=~` with a regex. */

import { compilePattern } from '../lib/glob.ts';
import { translateRegex } from '../lib/posix-regex.ts';
import { evaluateTest } from '../lib/test-expression.ts';
import { evaluateArithmetic } from './arithmetic.ts';
import type { Condition } from './ast.ts';
import type { Shell } from './shell.ts';

export async function evaluateCondition(shell: Shell, one: Condition): Promise<boolean> {
  const expander = shell.runner.expander();
  const asText = { assignment: false };
  switch (one.kind) {
    case 'and':
      return (await evaluateCondition(shell, one.left)) && evaluateCondition(shell, one.right);
    case 'or':
      return (await evaluateCondition(shell, one.left)) || evaluateCondition(shell, one.right);
    case 'not':
      return !(await evaluateCondition(shell, one.operand));
    case 'unary': {
      const operand = await expander.text(one.operand, asText);
      if (one.operator === '-v') return shell.variables.get(operand) !== undefined;
      return evaluateTest(shell.sys, [one.operator, operand]);
    }
  }
  const { operator } = one;
  const left = await expander.text(one.left, asText);
  if (operator === '=~') {
    const pattern = (await expander.text(one.right, asText)) || '()';
    return new RegExp(translateRegex(pattern, 'extended'), 'su').test(left);
  }
  if (/^[!=]/.test(operator)) {
    const matches = compilePattern(await expander.pattern(one.right)).test(left);
    return matches === (operator !== '!=');
  }
  const right = await expander.text(one.right, asText);
  if (!operator.startsWith('-')) return evaluateTest(shell.sys, [left, operator, right]);
  const numbers = [left, right].map((text) => String(evaluateArithmetic(text, shell.variables)));
  return evaluateTest(shell.sys, [numbers[0] ?? '', operator, numbers[1] ?? '']);
}

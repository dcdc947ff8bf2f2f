/** Builtins for output and conditions: echo, printf, test, true, false, pwd, history. */

import { NotModelled } from '../../lib/errors.ts';
import { parseShellInteger } from '../../lib/numbers.ts';
import { echoText, formatPrintf } from '../../lib/printf.ts';
import { evaluateTest, TestError } from '../../lib/test-expression.ts';
import { type Builtin, refuseOptions } from './builtin.ts';

export const echo: Builtin = ({ args, print }) => {
  print(echoText(args));
  return 0;
};

export const printf: Builtin = ({ args, print, fail, usage }) => {
  const [format, ...rest] = args[0] === '--' ? args.slice(1) : args;
  if (format === undefined) {
    usage('printf [-v var] format [arguments]');
    return 2;
  }
  if (/^-./.test(format)) throw new NotModelled(`option ${format}`);
  const printed = formatPrintf(format, rest);
  for (const error of printed.errors) fail(1, error);
  print(printed.text);
  return printed.errors.length > 0 ? 1 : 0;
};

export const test: Builtin = ({ shell, name, args, fail }) => {
  const isBracket = name === '[';
  if (isBracket && args.at(-1) !== ']') return fail(2, "missing `]'");
  try {
    return evaluateTest(shell.sys, isBracket ? args.slice(0, -1) : args) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestError)) throw error;
    return fail(2, error.message);
  }
};

export const succeed: Builtin = () => 0;

export const alwaysFail: Builtin = () => 1;

export const pwd: Builtin = ({ shell, args, print }) => {
  const refused = args.find((arg) => arg !== '-L' && arg !== '-P' && arg !== '--');
  if (refused?.startsWith('-')) throw new NotModelled(`option ${refused}`);
  print(`${shell.sys.cwd}\n`);
  return 0;
};

export const history: Builtin = ({ shell, args, print, fail }) => {
  const [option, ...rest] = args;
  if (option === '-c') {
    shell.history.length = 0;
    return 0;
  }
  refuseOptions(args.slice(0, 1));
  if (rest.length > 0) return fail(1, 'too many arguments');
  const count = option === undefined ? shell.history.length : parseShellInteger(option);
  if (count === undefined) return fail(1, `${option}: numeric argument required`);
  const first = Math.max(0, shell.history.length - count);
  for (const [at, line] of shell.history.slice(first).entries()) {
    print(`${String(first + at + 1).padStart(5)}  ${line}\n`);
  }
  return 0;
};

/** declare, local and readonly: create variables, and give them attributes. */

import { NotModelled } from '../../lib/errors.ts';
import { ReadonlyError } from '../variables.ts';
import { type Builtin, type BuiltinCall, NAME } from './builtin.ts';

export const local: Builtin = (call) =>
  call.shell.calls.length > 0 ? declare(call) : call.fail(1, 'can only be used in a function');

/** `declare` in a function is the same as `local`. */
export const declare: Builtin = (call) => declareAll(call, '');

export const readonly: Builtin = (call) => declareAll(call, 'gr');

function declareAll(call: BuiltinCall, impliedLetters: string): number {
  const { args, fail } = call;
  const option = args.find((arg) => /^[-+]/.test(arg) && !/^-[aAgirx]+$|^--$/.test(arg));
  if (option !== undefined) throw new NotModelled(`option ${option}`);
  const operands = args.filter((arg) => !arg.startsWith('-'));
  if (operands.length === 0) throw new NotModelled('a list of variables');
  const letters = impliedLetters + args.filter((arg) => arg.startsWith('-')).join('');

  let status = 0;
  for (const operand of operands) {
    const [, name = '', operator, value] = /^(.*?)(?:(\+?=)(.*))?$/s.exec(operand) ?? [];
    if (/^\w+\[/.test(name)) throw new NotModelled('declaring an element');
    if (NAME.test(name)) declareOne(call, letters, name, value, operator === '+=');
    else status = fail(1, `\`${operand}': not a valid identifier`);
  }
  return status;
}

function declareOne(
  { shell, name: builtin }: BuiltinCall,
  letters: string,
  name: string,
  value: string | undefined,
  appends: boolean,
): void {
  const { variables } = shell;
  const isGlobal = letters.includes('g');
  if (isGlobal && builtin !== 'readonly' && variables.bindings.isLocal(name)) {
    throw new NotModelled('option -g for a name that is local');
  }
  if (/[aA]/.test(letters) && value?.startsWith('(')) throw new NotModelled('an array in quotes');

  const locals = isGlobal ? undefined : shell.calls.at(-1);
  if (locals && !locals.has(name)) {
    if (variables.has(name, 'r')) throw new ReadonlyError(name);
    const isExported = variables.isExported(name);
    locals.set(name, variables.bindings.hide(name));
    variables.unset(name);
    if (isExported) variables.export(name);
  }

  if (letters.includes('A') && !variables.has(name, 'A')) {
    if (variables.elements(name).length > 0) throw new NotModelled('making a variable associative');
    variables.setAttribute(name, 'A', true);
  }
  if (letters.includes('i')) variables.setAttribute(name, 'i', true);
  if (value !== undefined)
    variables.set(name, appends ? variables.appended(name, variables.get(name), value) : value);
  if (letters.includes('x')) variables.export(name);
  if (letters.includes('r')) variables.setAttribute(name, 'r', true);
}

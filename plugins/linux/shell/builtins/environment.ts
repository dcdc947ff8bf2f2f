/** Builtins that change the shell: export, unset, shift, source, eval, exit, return, let. */

import {
  awaitSubstitution,
  recordLack,
  reportGap,
  reportSimplification,
} from '../../../../core/plugin/internal.ts';
import { NotModelled, strerror } from '../../lib/errors.ts';
import { parseShellInteger } from '../../lib/numbers.ts';
import { parseOptions } from '../../lib/options.ts';
import { resolvePath } from '../../lib/paths.ts';
import { evaluateForCommand } from '../arithmetic.ts';
import { defineFunction } from '../functions.ts';
import { AbandonOutermostLine, ExitShell, ReturnFromSource } from '../jumps.ts';
import { parseReference } from '../parser.ts';
import { runSourced, runText } from '../run-text.ts';
import type { Shell } from '../shell.ts';
import { type Builtin, type BuiltinCall, NAME } from './builtin.ts';
import { declareFunctions, formatDeclaration } from './declare.ts';

export const exportNames: Builtin = (call) => {
  const { shell, args, print, fail } = call;
  const { variables } = shell;
  const options = parseOptions(args, { flags: 'fnp' });
  const { operands } = options;
  const remove = options.has('n');
  if (options.has('f')) return declareFunctions(call, remove ? 'xn' : 'x', operands);
  if (operands.length === 0) {
    for (const name of variables.exportedNames())
      if (NAME.test(name)) print(formatDeclaration(variables, name));
    return 0;
  }

  let status = 0;
  for (const operand of operands) {
    const equals = operand.indexOf('=');
    const appends = operand[equals - 1] === '+';
    const name = equals < 0 ? operand : operand.slice(0, appends ? equals - 1 : equals);
    if (!NAME.test(name)) {
      status = fail(1, `\`${operand}': not a valid identifier`);
      continue;
    }

    const value = operand.slice(equals + 1);
    if (equals >= 0)
      variables.set(name, appends ? variables.appended(name, variables.get(name), value) : value);
    if (remove) variables.unexport(name);
    else variables.export(name);
  }
  return status;
};

export const unset: Builtin = async (call) => {
  const { shell, args, fail } = call;
  const { variables, functions } = shell;
  const options = parseOptions(args, { flags: 'fv', ordered: true });

  let status = 0;
  for (const operand of options.operands) {
    const [, name = operand, subscript] = /^(\w+)\[(.*)\]$/s.exec(operand) ?? [];
    const isFunction =
      options.has('f') ||
      (!options.has('v') && !variables.bindings.has(name) && functions.has(name));
    if (isFunction) {
      if (!defineFunction(shell, name, undefined))
        status = fail(1, `${name}: cannot unset: readonly function`);
    } else if (options.has('v') && !NAME.test(name))
      status = fail(1, `\`${operand}': not a valid identifier`);
    else if (variables.has(name, 'r')) status = fail(1, `${name}: cannot unset: readonly variable`);
    else if (subscript === undefined) unsetVariable(shell, name);
    else status = (await unsetElement(call, name, subscript)) || status;
  }
  return status;
};

/** A function's own local stays local. Unsetting any other inner binding uncovers the outer one. */
function unsetVariable({ sys, variables, calls }: Shell, name: string): void {
  const shadow = variables.shadows.get(name);
  if (!shadow || shadow.scope === calls.length) return variables.unset(name);

  // In `x=1 f`, bash keeps the temporary x and a local x of f in one binding.
  if (shadow.scope !== 'command' && shadow.outer?.scope === 'command')
    reportSimplification(sys, "unset of a caller's local that hides a temporary variable");

  if (shadow.scope !== 'command') calls[shadow.scope - 1]?.delete(name);
  if (shadow.remove) return shadow.remove();

  if (shadow.hidden && (shadow.scope === 'command' || shadow.outer?.scope === 'command'))
    reportSimplification(sys, 'unset of a temporary variable in a subshell');
  variables.uncover(name, shadow);
}

async function unsetElement(
  { shell, streams, fail }: BuiltinCall,
  name: string,
  subscript: string,
): Promise<number> {
  const { variables } = shell;
  if (subscript === '' || !variables.bindings.has(name)) return 0;
  if (subscript === '@' || subscript === '*') {
    if (variables.has(name, 'A')) variables.unsetElement(name, subscript);
    else if (variables.isArray(name)) variables.setArray(name, [], false);
    else if (variables.get(name) !== undefined) return fail(1, `${name}: not an array variable`);
    return 0;
  }

  const index = parseReference(`${name}[${subscript}]`)?.index;
  if (typeof index !== 'object') throw new NotModelled(`the subscript ${subscript}`);

  const key = await shell.runner.expander(streams).key(name, index);
  if (key === undefined) return fail(1, `[${subscript}]: bad array subscript`);

  const isArray = variables.isArray(name) || variables.has(name, 'a') || variables.has(name, 'A');
  if (isArray) variables.unsetElement(name, key);
  else if (key === 0) unsetVariable(shell, name);
  else return fail(1, `${name}: not an array variable`);
  return 0;
}

export const shift: Builtin = ({ shell, args, fail }) => {
  if (args.length > 1) throw new NotModelled('more than one argument');
  const count = parseShellInteger(args[0] ?? '1');
  if (count === undefined) return fail(1, `${args[0]}: numeric argument required`);
  if (count < 0 || count > shell.positional.length) return 1;
  shell.positional = shell.positional.slice(count);
  return 0;
};

export const source: Builtin = async (call) => {
  const { shell, args, fail } = call;
  const [file, ...parameters] = args[0] === '--' ? args.slice(1) : args;
  if (file === undefined) {
    fail(2, 'filename argument required');
    call.usage(`${call.name} filename [arguments]`);
    return 2;
  }

  const found = file.includes('/') ? undefined : lookUpSourced(shell, file);
  const path = found ?? resolvePath(shell.sys.cwd, file);

  await awaitSubstitution(shell.sys, path);
  let text: string;
  try {
    text = shell.sys.disk.readText(path);
  } catch (error) {
    const reason = strerror(error);
    if (reason === 'Is a directory') return fail(1, `${file}: is a directory`);
    recordLack(shell.sys.disk, 'file', file);
    reportGap(shell.sys, { kind: 'missing', name: file });
    shell.complain(call.streams, `${file}: ${reason}`, call.line);
    return 1;
  }
  if (text.startsWith('#!quorate ')) throw new NotModelled(`${file} as a text: it is a program`);

  const outer = shell.positional;
  // After `source /etc/profile`, the simulated JAVA_HOME must still not reach a real client.
  const restorePresets = path.startsWith('/etc/profile') && shell.variables.rememberPresets();
  if (parameters.length > 0) shell.positional = parameters;

  try {
    return await runSourced(shell, found ?? file, text, call.streams);
  } finally {
    if (restorePresets) restorePresets();
    if (parameters.length > 0) shell.positional = outer;
  }
};

/** `source name`: searches `PATH` first, where the file need not be executable. */
function lookUpSourced({ sys, variables }: Shell, file: string): string | undefined {
  const directories = (variables.get('PATH') ?? '').split(':');
  const paths = directories.map((directory) => resolvePath(sys.cwd, `${directory || '.'}/${file}`));
  return paths.find((path) => sys.disk.exists(path) && sys.disk.stat(path).kind === 'file');
}

export const evaluate: Builtin = ({ shell, args, streams }) => {
  const text = parseOptions(args, { ordered: true }).operands.join(' ');
  return text.trim() === '' ? 0 : runText(shell, text, streams, { source: 'eval' });
};

export const exit: Builtin = (call) => {
  throw new ExitShell(exitCode(call, call.shell.statusBeforeExit));
};

export const returnFrom: Builtin = (call) => {
  if (call.shell.frames.some(({ kind }) => kind !== 'script'))
    throw new ReturnFromSource(exitCode(call));
  return call.fail(2, "can only `return' from a function or sourced script");
};

function exitCode({ shell, args, fail }: BuiltinCall, fallback = shell.status): number {
  const [word, extra] = args[0] === '--' ? args.slice(1) : args;
  if (word === undefined) return fallback;
  const code = parseShellInteger(word);
  if (code === undefined) return fail(2, `${word}: numeric argument required`);
  if (extra === undefined) return code & 255;

  fail(1, 'too many arguments');
  throw shell.runsCommandString ? new ExitShell(1) : new AbandonOutermostLine(1);
}

export const evaluateEach: Builtin = ({ shell, args, fail }) => {
  if (args.length === 0) return fail(1, 'expression expected');
  const values = args.map((text) => evaluateForCommand('let', text, shell.variables));
  return values.at(-1) === 0n ? 1 : 0;
};

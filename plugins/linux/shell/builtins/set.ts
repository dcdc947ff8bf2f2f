/** set and shopt: change and print options, and replace the positional parameters. */

import { NotModelled } from '../../lib/errors.ts';
import { parseOptions } from '../../lib/options.ts';
import {
  isOptionOn,
  isSetOption,
  isShoptOption,
  optionOfLetter,
  SET_OPTIONS,
  setOption,
} from '../options.ts';
import { Refusal } from '../refusal.ts';
import type { Builtin, BuiltinCall } from './builtin.ts';

/** `set -euo pipefail`, `set +x`, `set -- a b`. */
export const set: Builtin = (call) => {
  const { shell, args } = call;
  if (args.length === 0) throw new NotModelled('a list of variables');

  const queue = [...args];
  for (let arg = queue.shift(); arg !== undefined; arg = queue.shift()) {
    if (arg === '-') {
      setOption(shell, 'xtrace', false);
      if (queue.length > 0) shell.positional = queue;
      return 0;
    }
    if (arg === '--' || !/^[-+]/.test(arg)) {
      shell.positional = arg === '--' ? queue : [arg, ...queue];
      return 0;
    }

    applyLetters(call, arg, queue);
  }
  return 0;
};

/** Applies an argument such as `-euo` or `+x`. Each `o` takes the name of its option from `queue`. */
function applyLetters(call: BuiltinCall, arg: string, queue: string[]): void {
  const isOn = arg.startsWith('-');

  for (const letter of arg.slice(1)) {
    const name = letter === 'o' ? queue.shift() : (optionOfLetter(letter) ?? '');
    if (name === undefined) {
      printOptions(call, Object.keys(SET_OPTIONS), !isOn);
      continue;
    }

    const isApplied = isSetOption(name) && setOption(call.shell, name, isOn);
    if (!isApplied) throw new NotModelled(letter === 'o' ? `option ${name}` : `option -${letter}`);
  }
}

export const shopt: Builtin = (call) => {
  const { shell, args } = call;
  const options = parseOptions(args, { flags: 'opqsu', ordered: true });
  const names = options.operands;
  const refusal = () => new Refusal(['shopt', ...args].join(' '));
  if (names.length === 0 || !names.every(options.has('o') ? isSetOption : isShoptOption))
    throw refusal();

  if (options.has('s', 'u')) {
    for (const name of names) if (!setOption(shell, name, options.has('s'))) throw refusal();
    return 0;
  }

  if (!options.has('q')) printOptions(call, names, options.has('p'));
  return names.every((name) => isOptionOn(shell, name)) ? 0 : 1;
};

function printOptions(
  { shell, print }: BuiltinCall,
  names: readonly string[],
  asCommands: boolean,
): void {
  for (const name of names) {
    const isOn = isOptionOn(shell, name);
    if (!asCommands) print(`${name.padEnd(15)}\t${isOn ? 'on' : 'off'}\n`);
    else if (isSetOption(name)) print(`set ${isOn ? '-o' : '+o'} ${name}\n`);
    else print(`shopt ${isOn ? '-s' : '-u'} ${name}\n`);
  }
}

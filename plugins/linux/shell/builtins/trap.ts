/** trap: commands that run when the shell exits, when a command fails, or on a signal. */

import { NotModelled } from '../../lib/errors.ts';
import { singleQuoted } from '../../lib/quotes.ts';
import type { Shell, TrapName } from '../shell.ts';
import type { Builtin } from './builtin.ts';

const NAMES: Readonly<Record<string, TrapName>> = {
  0: 'EXIT',
  1: 'HUP',
  2: 'INT',
  15: 'TERM',
  EXIT: 'EXIT',
  ERR: 'ERR',
  HUP: 'HUP',
  INT: 'INT',
  TERM: 'TERM',
};
const OTHERS = /^(\d+|[A-Z]+\d*)$/;

export const trap: Builtin = ({ shell, args, print, fail }) => {
  const [first, ...rest] = args[0] === '--' ? args.slice(1) : args;
  if (first === undefined || first === '-p') {
    if (rest.length > 0) throw new NotModelled('option -p with a signal');
    for (const [name, text] of shell.traps) {
      const signal = name === 'EXIT' || name === 'ERR' ? name : `SIG${name}`;
      print(`trap -- ${singleQuoted(text)} ${signal}\n`);
    }
    return 0;
  }
  if (/^-./.test(first)) throw new NotModelled(`option ${first}`);
  const isReset = first === '-' || rest.length === 0;
  let status = 0;
  for (const word of rest.length === 0 ? [first] : rest) {
    const name = NAMES[word.toUpperCase().replace(/^SIG/, '')];
    if (name !== undefined) set(shell, name, isReset ? undefined : first);
    else if (OTHERS.test(word)) throw new NotModelled(`trap of ${word}`);
    else {
      status = fail(1, `${word}: invalid signal specification`);
    }
  }
  return status;
};

function set(shell: Shell, name: TrapName, text: string | undefined): void {
  const isNew = !shell.traps.has(name);
  const traps = new Map(shell.traps);
  if (text === undefined) traps.delete(name);
  else traps.set(name, text);
  shell.traps = traps;
  if (text !== undefined && isNew && name !== 'EXIT' && name !== 'ERR') {
    shell.sys.onSignal(name, () => shell.runner.signalled(name));
  }
}

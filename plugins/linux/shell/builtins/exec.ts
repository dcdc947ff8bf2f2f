/** exec: runs a program instead of the shell, which ends with it and hands it its signals. */

import { ExitShell } from '../jumps.ts';
import { NotModelled } from '../refusal.ts';
import { runWords } from '../run-text.ts';
import type { Builtin } from './builtin.ts';

export const exec: Builtin = async ({ shell, args, streams, line }) => {
  if (args.length === 0) throw new NotModelled('exec without a command');
  if (args[0]?.startsWith('-')) throw new NotModelled(`option ${args[0]}`);
  for (const signal of ['TERM', 'INT', 'HUP'] as const) {
    shell.sys.onSignal(signal, () => shell.runner.passOn(signal));
  }
  throw new ExitShell(await runWords(shell, args, streams, line));
};

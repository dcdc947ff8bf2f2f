/** Calls of shell functions, and the builtin caller. */

import { NotModelled } from '../../lib/errors.ts';
import { ReturnFromSource } from '../jumps.ts';
import type { Shell, ShellFunction } from '../shell.ts';
import type { Builtin } from './builtin.ts';

/** Wraps the body of a shell function, so that it runs with its own parameters and local variables. */
export function shellFunction({ body, source }: ShellFunction): Builtin {
  return async ({ shell, name, args, streams }) => {
    const { positional: outer, frames, line, loopDepth } = shell;
    const restoreTrap = suspendErrorTrap(shell);

    const locals = new Map<string, () => void>();
    shell.positional = args;
    shell.frames = [{ kind: 'function', name, source, line }, ...frames];
    shell.loopDepth = 0;
    shell.calls.push(locals);

    try {
      return await shell.runner.runCommand(body, streams);
    } catch (error) {
      if (error instanceof ReturnFromSource) return error.code;
      throw error;
    } finally {
      shell.calls.pop();
      shell.positional = outer;
      shell.frames = frames;
      shell.line = line;
      shell.loopDepth = loopDepth;
      restoreTrap();
      for (const restore of locals.values()) restore();
    }
  };
}

/** Functions inherit the trap of `ERR` only after `set -E`. @returns the function that brings it back */
function suspendErrorTrap(shell: Shell): () => void {
  const text = shell.traps.get('ERR');
  if (text === undefined || shell.options.has('errtrace')) return () => {};

  shell.traps = new Map([...shell.traps].filter(([name]) => name !== 'ERR'));
  return () => {
    shell.traps = new Map([['ERR', text], ...shell.traps]);
  };
}

export const caller: Builtin = ({ shell: { frames }, args: [depth], print }) => {
  if (depth !== undefined && !/^\d+$/.test(depth)) throw new NotModelled(`the argument ${depth}`);
  const [called, calling] = frames.slice(Number(depth ?? 0));
  if (!called) return 1;

  if (depth === undefined) print(`${called.line} ${calling?.source ?? 'NULL'}\n`);
  else if (calling) print(`${called.line} ${calling.name} ${calling.source}\n`);
  else return 1;
  return 0;
};

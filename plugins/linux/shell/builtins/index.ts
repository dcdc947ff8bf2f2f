/** The builtins of this shell, by name. The parser rejects the other builtins of bash. */

import { NotModelled } from '../../lib/errors.ts';
import { parseShellInteger } from '../../lib/numbers.ts';
import { LoopJump } from '../jumps.ts';
import { lookUpCommand } from '../lookup.ts';
import { runWords } from '../run-text.ts';
import type { Shell } from '../shell.ts';
import { alias, unalias } from './alias.ts';
import { type Builtin, type BuiltinCall, refuseOptions } from './builtin.ts';
import * as environment from './environment.ts';
import * as output from './output.ts';
import * as processes from './processes.ts';
import { mapfile, read } from './read.ts';
import * as scope from './scope.ts';
import { trap } from './trap.ts';

export const BUILTINS: ReadonlyMap<string, Builtin> = new Map([
  [':', output.succeed],
  ['true', output.succeed],
  ['false', output.alwaysFail],
  ['echo', output.echo],
  ['printf', output.printf],
  ['test', output.test],
  ['[', output.test],
  ['pwd', output.pwd],
  ['cd', environment.cd],
  ['export', environment.exportNames],
  ['unset', environment.unset],
  ['shift', environment.shift],
  ['mapfile', mapfile],
  ['readarray', mapfile],
  ['read', read],
  ['source', environment.source],
  ['.', environment.source],
  ['eval', environment.evaluate],
  ['exec', processes.exec],
  ['exit', environment.exit],
  ['return', environment.returnFrom],
  ['history', output.history],
  ['let', environment.evaluateEach],
  ['wait', processes.wait],
  ['jobs', processes.jobs],
  ['kill', processes.kill],
  ['alias', alias],
  ['unalias', unalias],
  ['break', jump('break')],
  ['continue', jump('continue')],
  ['local', scope.local],
  ['declare', scope.declare],
  ['typeset', scope.declare],
  ['readonly', scope.readonly],
  ['set', scope.set],
  ['ulimit', scope.ulimit],
  ['umask', scope.umask],
  ['trap', trap],
  ['type', type],
  ['command', command],
]);

function jump(kind: 'break' | 'continue'): Builtin {
  return ({ shell, args, fail }) => {
    if (shell.loopDepth === 0) {
      return fail(0, "only meaningful in a `for', `while', or `until' loop");
    }
    const levels = parseShellInteger(args[0] ?? '1');
    if (levels === undefined || levels < 1) throw new NotModelled(`${kind} ${args[0]}`);
    throw new LoopJump(kind, levels);
  };
}

const KEYWORD = /^(if|then|elif|else|fi|for|in|do|done|while|until|time|\{|\}|!)$/;

/** Finds what a word would run, for `type` and `command -v`. `name` is the word or a path. */
function describeCommand({ sys, variables }: Shell, word: string) {
  if (KEYWORD.test(word)) return { name: word, description: 'a shell keyword' };
  if (BUILTINS.has(word)) return { name: word, description: 'a shell builtin' };
  const found = lookUpCommand(sys, word, variables.get('PATH'));
  return found.found === 'file' ? { name: found.path, description: found.path } : undefined;
}

function type({ shell, args, print, fail }: BuiltinCall): number {
  let status = 0;
  for (const word of args) {
    refuseOptions([word]);
    const found = describeCommand(shell, word);
    if (found) print(`${word} is ${found.description}\n`);
    else status = fail(1, `${word}: not found`);
  }
  return status;
}

/** `command -v word…` prints what would run; `command word…` runs it. */
async function command({ shell, args, streams, line, print }: BuiltinCall): Promise<number> {
  if (args[0] !== '-v') {
    refuseOptions(args.slice(0, 1));
    return args.length === 0 ? 0 : runWords(shell, args, streams, line);
  }
  const found = args.slice(1).flatMap((word) => describeCommand(shell, word) ?? []);
  for (const { name } of found) print(`${name}\n`);
  return found.length > 0 ? 0 : 1;
}

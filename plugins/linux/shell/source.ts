/** Runs a file of shell commands inside a simulated script, as the real script does with `.`. */

import type { System } from '../../../core/plugin/index.ts';
import { refuse } from '../../../core/plugin/internal.ts';
import { NotModelled } from '../lib/errors.ts';
import { resolvePath } from '../lib/paths.ts';
import { isExaminer } from './examiner.ts';
import { newShell } from './interpreter.ts';
import { Jump, ReturnFromSource } from './jumps.ts';
import { parseShell } from './parser.ts';
import { runText } from './run-text.ts';
import type { Variables } from './variables.ts';

/** Returns the first construct of a script that is not modelled, with its line number. */
export function findUnmodelledConstruct(
  text: string,
): { line: number; construct: string } | undefined {
  try {
    parseShell(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof NotModelled)) throw error;
    return { line: error.line ?? 1, construct: error.construct };
  }
}

/**
 * Sources the file with the calling script's variables. Changes to the variables persist in the caller.
 * @param functions shell text with functions that the file may call
 * @returns the exit code if the sourced file makes the script exit
 */
export async function sourceFile(
  sys: System,
  path: string,
  variables: Variables,
  functions = '',
): Promise<number | undefined> {
  const text = sys.disk.readText(resolvePath(sys.cwd, path));
  const refused = findUnmodelledConstruct(text);
  if (refused) return refuse(sys, `${path}: line ${refused.line}`, refused.construct);

  const shell = newShell(sys);
  shell.useVariables(variables);
  shell.name = sys.argv[0] ?? 'bash';
  shell.frames = [{ kind: 'source', name: 'source', source: path, line: 0 }];

  const isExamined = isExaminer(sys);
  const silent = shell.streams.with({ stdout: { to: 'null' }, stderr: { to: 'null' } });
  try {
    if (functions !== '') await runText(shell, functions, shell.streams, {});
    await runText(shell, text, isExamined ? silent : shell.streams, { source: path });
    return undefined;
  } catch (error) {
    if (error instanceof ReturnFromSource) return undefined;
    if (error instanceof Jump) return isExamined ? 1 : error.code;
    throw error;
  } finally {
    variables.dropRestrictions();
  }
}

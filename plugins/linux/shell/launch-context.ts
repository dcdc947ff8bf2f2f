/** What the shell tells the simulator about a command that it starts. */

import { inLaunchContext, launchContextOf } from '../../../core/plugin/internal.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

/** `cd` sets them, but they describe only this shell. */
const DIRECTORY_VARIABLES = ['PWD', 'OLDPWD'];

/** Calls `start`, which spawns a command with these streams. `variables` are those that the scenario has set for it. */
export function launching<T>(
  shell: Shell,
  variables: readonly string[],
  { stdout }: Streams,
  start: () => T,
): T {
  const outer = launchContextOf(shell.sys);
  const isOutputUsed = stdout.to === 'pipe' || stdout.to === 'collect';
  const context = {
    variables: new Set(variables.filter((name) => !DIRECTORY_VARIABLES.includes(name))),
    hasDirectory: outer.hasDirectory || shell.hasStepDirectory,
    isTested: outer.isTested || shell.runner.isTesting || isOutputUsed,
  };
  return inLaunchContext(shell.sys, context, start);
}

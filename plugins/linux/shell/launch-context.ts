/** What the shell tells the simulator about a command that it starts. */

import { inLaunchContext, launchContextOf, reportGap } from '../../../core/plugin/internal.ts';
import type { Redirect } from './ast.ts';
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
  redirects: readonly Redirect[] = [],
): T {
  const outer = launchContextOf(shell.sys);
  // After a step's `psql > rows`, the file stands for that command's output. A log has other writers too.
  const isInScript = shell.tellsLines && !shell.interactive;
  const fillsFile = !isInScript && redirects.some((one) => one.kind === 'write' && one.fd === 1);
  const isOutputUsed =
    stdout.to === 'pipe' || stdout.to === 'collect' || (stdout.to === 'file' && fillsFile);
  const { isTesting, isBestEffort } = shell.runner;
  // In `psql | grep -c x || true`, it is the status of grep that is thrown away.
  const isOptional = stdout.to !== 'pipe' && (isBestEffort || (outer.isOptional && !isTesting));
  const context = {
    variables: new Set(variables.filter((name) => !DIRECTORY_VARIABLES.includes(name))),
    hasDirectory: outer.hasDirectory || shell.hasStepDirectory,
    isTested: !isOptional && (isTesting || isOutputUsed),
    isOptional,
  };
  return inLaunchContext(shell.sys, context, start);
}

/** For a builtin or a redirection, which the shell runs itself. */
export function reportShellGap(
  shell: Shell,
  streams: Streams,
  gap: Parameters<typeof reportGap>[1],
): void {
  launching(shell, [], streams, () => reportGap(shell.sys, gap));
}

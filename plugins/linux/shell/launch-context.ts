/** What the shell tells the simulator about a command that it starts. */

import { inLaunchContext, launchContextOf } from '../../../core/plugin/internal.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';

/** `cd` sets them, but they describe only this shell. */
const DIRECTORY_VARIABLES = ['PWD', 'OLDPWD'];

/** Calls `start`, which spawns a command. `variables` are those that the scenario has set for it. */
export function launching<T>(
  shell: Shell,
  variables: readonly string[],
  streams: Streams,
  start: () => T,
): T {
  const context = {
    ...shell.failureContext(streams),
    variables: new Set(variables.filter((name) => !DIRECTORY_VARIABLES.includes(name))),
    ignoredSignals: shell.signals.ignoredByChildren,
    hasDirectory: launchContextOf(shell.sys).hasDirectory || shell.hasStepDirectory,
    isStatusTested: launchContextOf(shell.sys).isStatusTested || shell.runner.isInCondition,
  };
  return inLaunchContext(shell.sys, context, start);
}

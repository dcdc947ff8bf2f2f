/** Starts the `script` of a program from the cluster file. */

import {
  launchContextOf,
  loginEnvironment,
  startChangeOf,
  startSettings,
  withoutRemovedVariables,
} from '../../core/plugin/guest.ts';
import type { System } from '../../core/plugin/index.ts';
import { lineReader, type StartScript } from '../programs/api.ts';
import { startNode } from './runtime/start.ts';

export const startScript: StartScript = (sys, program, typed, onLoaded) => {
  const { name, script } = program;
  const { args, env } = startSettings(program, sys.host.name, startChangeOf(sys));
  startNode(sys, {
    name,
    script,
    args: [...args, ...typed],
    env: environmentOf(sys, env),
    onLine: lineReader(sys, program),
    onLoaded,
  });
};

/** Merges environment variables. By rising precedence: login defaults, the cluster file, the command line. */
function environmentOf(
  sys: System,
  declared: Record<string, string | null>,
): Record<string, string> {
  const login = loginEnvironment(sys.host.name);
  const { variables } = launchContextOf(sys);
  const typed = [...sys.env].filter(
    ([name, value]) => variables.has(name) || login.get(name) !== value,
  );

  return withoutRemovedVariables({
    ...Object.fromEntries(sys.env),
    ...declared,
    ...Object.fromEntries(typed),
  });
}

/**
 * Built-in commands that the interactive shell handles instead of the simulated bash: `help`,
 * `clear`, `history`, `exit`, editors, and `ssh` without a command.
 */

import { findHostByName } from '../../../core/plugin/values/names.ts';
import type { ColonContext, ShellAction } from './colon-command.ts';

const EDITORS = ['vi', 'vim', 'nano', 'emacs'];
const SHELL_METACHARACTER = /[|<>;&$*]/;
const USER_PREFIX = /^.*@/;

/** Parses a built-in command. Returns undefined for any line that the simulated bash should run. */
export function parseBuiltin(line: string, { hosts }: ColonContext): ShellAction | undefined {
  const [command = '', argument, ...extraArguments] = line.split(/\s+/);
  if (argument === undefined) {
    if (command === 'help' || command === 'clear' || command === 'history')
      return { kind: command };
    if (command === 'exit' || command === 'logout') return { kind: 'exit' };
    return undefined;
  }

  if (extraArguments.length > 0 || SHELL_METACHARACTER.test(argument)) return undefined;
  if (EDITORS.includes(command) && !argument.startsWith('-')) {
    return { kind: 'edit', editor: command, path: argument };
  }

  const host = findHostByName(argument.replace(USER_PREFIX, ''), hosts);
  return command === 'ssh' && host !== undefined ? { kind: 'login', host, line } : undefined;
}

/**
 * Built-in commands that the interactive shell handles instead of the simulated bash: `help`,
 * `clear`, `history`, `exit`, editors, and `ssh` without a command.
 */

import { findHostByName } from '../../../core/plugin/values/names.ts';
import type { ColonContext, ShellAction } from './colon-command.ts';

const EDITORS = ['vi', 'vim', 'nano', 'emacs'];

/** Parses a built-in command. Returns undefined for any line that the simulated bash should run. */
export function parseBuiltin(line: string, { hosts }: ColonContext): ShellAction | undefined {
  const [word = '', first, ...more] = line.split(/\s+/);
  if (first === undefined) {
    if (word === 'help' || word === 'clear' || word === 'history') return { kind: word };
    if (word === 'exit' || word === 'logout') return { kind: 'exit' };
    return undefined;
  }
  if (more.length > 0 || /[|<>;&$*]/.test(first)) return undefined;
  if (EDITORS.includes(word) && !first.startsWith('-')) {
    return { kind: 'edit', editor: word, path: first };
  }
  const host = findHostByName(first.replace(/^.*@/, ''), hosts);
  return word === 'ssh' && host !== undefined ? { kind: 'login', host, line } : undefined;
}

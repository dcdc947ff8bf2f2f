/** The start of a shell: the variables that bash sets, and its start-up files. */

import { launchContextOf } from '../../../core/plugin/internal.ts';
import { accountOf, DEFAULT_PATH } from '../lib/accounts.ts';
import { statOf } from '../lib/files.ts';
import { importFunctions } from './functions.ts';
import { setOption } from './options.ts';
import { takeInheritedObserver } from './overwrites.ts';
import { runSourced } from './run-text.ts';
import type { Shell } from './shell.ts';

export function setUpVariables(shell: Shell): void {
  const { sys, variables } = shell;
  const observer = takeInheritedObserver(sys);
  for (const [name, value] of sys.env) variables.export(name, value);
  variables.observer = observer;

  const level = Number(variables.get('SHLVL') ?? 0);
  variables.export('PWD', sys.cwd);
  variables.export('SHLVL', String((Number.isInteger(level) ? level : 0) + 1));
  variables.export('OLDPWD');
  variables.set('PPID', String(sys.ppid));

  const uid = sys.user === 'root' ? '0' : String(accountOf(sys, sys.user)?.uid ?? 65_534);
  variables.set('UID', uid);
  variables.set('EUID', uid);
  variables.set('OPTIND', '1');
  variables.set('IFS', ' \t\n');
  if (variables.get('PATH') === undefined) variables.set('PATH', DEFAULT_PATH);
  if (variables.get('HOSTNAME') === undefined) variables.set('HOSTNAME', sys.host.name);
  if (variables.get('SHELL') === undefined) variables.set('SHELL', '/bin/bash');
  importFunctions(shell);
  for (const option of sys.env.get('SHELLOPTS')?.split(':') ?? []) setOption(shell, option, true);
  variables.markPreset(launchContextOf(sys).variables);
}

/**
 * A login shell reads /etc/profile and the first of three files in the home directory. An
 * interactive shell, and a command run by sshd, read ~/.bashrc.
 */
export async function readStartFiles(
  shell: Shell,
  kind: 'login' | 'interactive' | 'ssh',
): Promise<void> {
  const home = shell.variables.get('HOME') ?? '/root';
  if (kind !== 'login') return readStartFile(shell, `${home}/.bashrc`);
  await readStartFile(shell, '/etc/profile');
  shell.variables.markPreset(launchContextOf(shell.sys).variables);
  const own = ['.bash_profile', '.bash_login', '.profile'].map((name) => `${home}/${name}`);
  const first = own.find((path) => statOf(shell.sys, path)?.kind === 'file');
  if (first !== undefined) await readStartFile(shell, first);
}

async function readStartFile(shell: Shell, path: string): Promise<void> {
  if (statOf(shell.sys, path)?.kind !== 'file') return;
  await runSourced(shell, path, shell.sys.disk.readText(path), shell.streams);
}

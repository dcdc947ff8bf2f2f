/** Finds the command that a word names, as bash does before it starts anything. */

import type { Child, SpawnOptions, System } from '../../../core/plugin/index.ts';
import { reportSimplification } from '../../../core/plugin/internal.ts';
import { hasPermission } from '../lib/accounts.ts';
import { resolvePath } from '../lib/paths.ts';
import { isForged } from './examiner.ts';

/** Options of `env -S bash …` that bash does not refuse. */
const MODELLED_OPTIONS =
  /^(([-+][aefhlnouxBCEO]+|--(login|norc|noprofile)?|errexit|errtrace|nounset|pipefail|xtrace|\w+glob)( |$))+$/;

const SH_FIRST_LINE = /^#!\s*\S*\/(env\s+(-S\s*)?)?(da)?sh(\s|$)/;

/** Tells the bash that runs a script that it stands in for `sh`. It removes the variable when it starts. */
export const SH_SCRIPT_VARIABLE = 'QUORATE_SH_SCRIPT';

export type Lookup =
  | { readonly found: 'file'; readonly path: string }
  | { readonly found: 'nothing' | 'directory' | 'not executable' };

/** @param search the value of `PATH` */
export function lookUpCommand(sys: System, word: string, search: string | undefined): Lookup {
  if (word.includes('/')) return inspect(sys, word);
  let denied = false;
  for (const directory of word === '' ? [] : (search ?? '').split(':')) {
    const path = `${directory || '.'}/${word}`;
    const result = inspect(sys, path);
    if (result.found === 'file' && !isForged(sys, word, resolvePath(sys.cwd, path))) return result;
    denied ||= result.found === 'not executable';
  }
  return { found: denied ? 'not executable' : 'nothing' };
}

/**
 * Starts the bash that runs a script, with the options of a first line such as `#!/bin/bash -e`.
 * @param defaultsToSh whether a real host would use `sh` for a script without such a line
 */
export function spawnScript(
  sys: System,
  [path, ...args]: readonly [string, ...string[]],
  options: SpawnOptions & { readonly env: ReadonlyMap<string, string> },
  defaultsToSh: boolean,
): Child {
  const absolute = resolvePath(sys.cwd, path);
  const text = hasPermission(sys, absolute, 'read') ? sys.disk.readText(absolute) : '';
  const firstLine = /^#![^\n]*/.exec(text)?.[0];
  const argv = ['bash', ...(firstLine ? interpreterOptions(sys, firstLine) : []), path, ...args];

  const env = new Map(options.env);
  const isSh = firstLine ? SH_FIRST_LINE.test(firstLine) : defaultsToSh;
  if (isSh) env.set(SH_SCRIPT_VARIABLE, '');
  return sys.spawnProgram('bash', argv, { ...options, env });
}

function interpreterOptions(sys: System, firstLine: string): string[] {
  const line = firstLine
    .slice(2)
    .replace(/[ \t]+/g, ' ')
    .replace(/^ | $/g, '');
  const splitOptions = /^\S*\/env -S ?(?:ba|da)?sh (.+)$/.exec(line)?.[1];
  if (splitOptions && MODELLED_OPTIONS.test(splitOptions)) return splitOptions.split(' ');
  if (/^\S*\/(env (-S ?)?)?(ba|da)?sh$/.test(line)) return [];

  // The kernel passes the rest of the line as one argument, so `-e -u` and `env bash -e` fail on a real host.
  const option = /^\S*\/(?:ba|da)?sh (\S+)$/.exec(line)?.[1] ?? '';
  if (/^--(login|norc|noprofile)?$/.test(option)) return [option];
  if (!/^(-[aefhlnpuxBCE]*|\+[eux]+)$/.test(option))
    reportSimplification(sys, `the first line \`${firstLine.replace('\r', '\\r')}\``);

  const letters = /^-\w+$/.test(option) ? option.replace(/[^aeflnuxCE]/g, '') : '';
  return letters ? [`-${letters}`] : [];
}

function inspect({ disk, cwd }: System, path: string): Lookup {
  const absolute = resolvePath(cwd, path);
  if (!disk.exists(absolute)) return { found: 'nothing' };
  const stat = disk.stat(absolute);
  if (stat.kind === 'directory') return { found: 'directory' };
  return stat.executable ? { found: 'file', path } : { found: 'not executable' };
}

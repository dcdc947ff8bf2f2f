/** Finds the files of a project. A quick check for a configuration file avoids loading cosmiconfig. */

import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readText } from '../../core/base/input/text.ts';

const CODE_EXTENSIONS = ['ts', 'mts', 'js', 'mjs', 'cjs'];
const DATA_EXTENSIONS = ['yaml', 'yml', 'json'];

/** The names of configuration files, in order of precedence within a folder. */
export const CONFIG_FILE_NAMES: readonly string[] = [
  'package.json',
  ...[...CODE_EXTENSIONS, ...DATA_EXTENSIONS].map((ending) => `quorate.config.${ending}`),
  '.quoraterc',
  ...[...DATA_EXTENSIONS, ...CODE_EXTENSIONS].map((ending) => `.quoraterc.${ending}`),
];

export function isCodeConfig(file: string): boolean {
  return CODE_EXTENSIONS.some((ending) => file.endsWith(`.${ending}`));
}

/** Whether a configuration file exists in this folder or a parent, up to the nearest `package.json`. */
export function hasConfig(directory: string): boolean {
  const names = new Set(listDirectory(directory));
  const isConfig = (name: string) => name !== 'package.json' || hasPackageKey(directory);
  if (CONFIG_FILE_NAMES.some((name) => names.has(name) && isConfig(name))) return true;
  const parent = dirname(directory);
  return !names.has('package.json') && parent !== directory && hasConfig(parent);
}

/** Returns the first of these files in the folder, or else in the nearest parent folder. */
export function findUpwards(
  names: readonly string[],
  directory = process.cwd(),
): string | undefined {
  const path = names.map((name) => join(directory, name)).find(existsSync);
  if (path !== undefined) return path;

  const parent = dirname(directory);
  return parent === directory ? undefined : findUpwards(names, parent);
}

/** Lists a folder's entries. Returns an empty list if the folder cannot be read. */
export function listDirectory(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

/** Whether the package.json of a folder may have a `quorate` key. */
function hasPackageKey(directory: string): boolean {
  try {
    return /"quorate"\s*:\s*\{/.test(readText(join(directory, 'package.json')));
  } catch {
    return false;
  }
}

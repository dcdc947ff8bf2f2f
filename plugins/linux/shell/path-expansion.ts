/** Pathname expansion: replaces wildcards by the matching files, sorted by code unit. */

import type { Disk } from '../../../core/plugin/index.ts';
import { compilePattern, hasWildcard, type PatternChar } from '../lib/glob.ts';
import { resolvePath } from '../lib/paths.ts';
import { type Field, fieldText } from './fields.ts';

/** The matching paths. If there are none, the text of the field, unless `nullglob` is set. */
export function expandPath(disk: Disk, cwd: string, field: Field, isNullglob = false): string[] {
  if (!hasWildcard(field)) return [fieldText(field)];
  const [first = [], ...rest] = splitComponents(field);
  let found = matchNames(disk, cwd, '', first);
  for (const component of rest) {
    found = found.flatMap((folder) =>
      matchNames(disk, cwd, `${folder}/`, component).map((name) => `${folder}/${name}`),
    );
  }
  const matches = found.filter((path) =>
    path.endsWith('/')
      ? isDirectory(disk, resolvePath(cwd, path))
      : disk.exists(resolvePath(cwd, path)),
  );
  return matches.length > 0 || isNullglob ? matches.sort() : [fieldText(field)];
}

function splitComponents(field: Field): Field[] {
  const components: PatternChar[][] = [[]];
  for (const item of field) {
    if (item.char === '/') components.push([]);
    else components.at(-1)?.push(item);
  }
  return components;
}

function matchNames(disk: Disk, cwd: string, base: string, component: Field): string[] {
  if (!hasWildcard(component)) return [fieldText(component)];
  const directory = resolvePath(cwd, base === '' ? '.' : base);
  if (!isDirectory(disk, directory)) return [];
  const pattern = compilePattern(component);
  const showsHidden = component[0]?.char === '.';
  return disk
    .list(directory)
    .filter((name) => (showsHidden || !name.startsWith('.')) && pattern.test(name));
}

function isDirectory(disk: Disk, path: string): boolean {
  return disk.exists(path) && disk.stat(path).kind === 'directory';
}

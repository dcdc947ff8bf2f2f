/** Expands globs in the paths of a command line, which no shell of Windows does. */

import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { globSync } from 'tinyglobby';
import { toPosixPath } from '../util/paths.ts';

/** Replaces each glob with the paths that it matches. As in a shell, a glob that matches nothing is kept as it is. */
export function expandGlobs(paths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    const pattern = toPosixPath(path);
    if (existsSync(path) || !/[*?]/.test(pattern)) return [path];
    const options = { absolute: isAbsolute(path), onlyFiles: false, expandDirectories: false };
    const matches = globSync(pattern, options);
    return matches.length > 0 ? matches.sort() : [path];
  });
}

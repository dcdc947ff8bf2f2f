/**
 * Paths of this machine as Quorate shows and writes them: with `/` on every system, so that reports and
 * files mean the same everywhere. Tests pass `path.win32` as the last parameter.
 */

import * as own from 'node:path';

type Paths = Pick<typeof own, 'isAbsolute' | 'relative' | 'resolve' | 'sep'>;

export function slashed(path: string, { sep }: Paths = own): string {
  return path.replaceAll(sep, '/');
}

/** Whether a plugin or a reporter is named by its path, and not as a package. */
export function isPath(name: string, paths: Paths = own): boolean {
  return /^\.\.?\//.test(slashed(name, paths)) || paths.isAbsolute(name);
}

/** For display: relative to `folder` if the path is inside it, and absolute otherwise. */
export function shownFrom(folder: string, path: string, paths: Paths = own): string {
  const absolute = paths.resolve(folder, path);
  const near = slashed(paths.relative(folder, absolute), paths);
  return leaves(near) || paths.isAbsolute(near) ? slashed(absolute, paths) : near || '.';
}

/** For a file in `folder`: `./a` or `../a`. A path on another drive stays absolute. */
export function referenceFrom(folder: string, path: string, paths: Paths = own): string {
  const near = slashed(paths.relative(folder, path), paths);
  return leaves(near) || paths.isAbsolute(near) ? near : `./${near}`;
}

function leaves(near: string): boolean {
  return near === '..' || near.startsWith('../');
}

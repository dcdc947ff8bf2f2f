/**
 * Formats local paths with `/` on every system, so that reports and files are portable. Tests pass
 * `path.win32` as the last parameter.
 */

import * as nativePaths from 'node:path';

type Paths = Pick<typeof nativePaths, 'isAbsolute' | 'relative' | 'resolve' | 'sep'>;

/** Matches a segment that is empty, `.` or `..`. */
const NOT_NORMALIZED = /(^|\/)\.{0,2}(\/|$)/;

export function toPosixPath(path: string, { sep }: Paths = nativePaths): string {
  return sep === '/' ? path : path.replaceAll(sep, '/');
}

/** Whether a plugin or reporter is given as a path, and not as a package name. */
export function isPath(name: string, paths: Paths = nativePaths): boolean {
  return /^\.\.?\//.test(toPosixPath(name, paths)) || paths.isAbsolute(name);
}

/** Like `path.relative`, but with forward slashes, and much faster for a path inside the directory. */
export function relativePath(directory: string, path: string, paths: Paths = nativePaths): string {
  const rest = toPosixPath(path.slice(directory.length + 1), paths);
  const isPlainlyInside =
    paths.isAbsolute(directory) &&
    path.startsWith(directory + paths.sep) &&
    !NOT_NORMALIZED.test(rest);
  return isPlainlyInside ? rest : toPosixPath(paths.relative(directory, path), paths);
}

/** For display: relative to `folder` if the path is inside it, and absolute otherwise. */
export function displayPath(directory: string, path: string, paths: Paths = nativePaths): string {
  const absolute = paths.resolve(directory, path);
  const relative = relativePath(directory, absolute, paths);
  return isOutside(relative) || paths.isAbsolute(relative)
    ? toPosixPath(absolute, paths)
    : relative || '.';
}

/** Returns `path` relative to `folder`, as `./a` or `../a`. A path on another drive stays absolute. */
export function relativeReference(
  directory: string,
  path: string,
  paths: Paths = nativePaths,
): string {
  const relative = relativePath(directory, path, paths);
  return isOutside(relative) || paths.isAbsolute(relative) ? relative : `./${relative}`;
}

/** For absolute paths. A directory is inside itself. */
export function isInside(path: string, directory: string, { sep }: Paths = nativePaths): boolean {
  return (
    path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep)
  );
}

function isOutside(relative: string): boolean {
  return relative === '..' || relative.startsWith('../');
}

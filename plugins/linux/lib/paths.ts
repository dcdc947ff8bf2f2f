/** Path functions that treat slashes like the kernel and coreutils. They do not resolve symbolic links. */

/** An empty name, `.` or `..` in an absolute path. */
const TO_RESOLVE = /\/(\.{0,2}\/|\.{0,2}$)/;

/** Resolves a path against `cwd` and removes `.` and `..`, as the kernel does. */
export function resolvePath(cwd: string, path: string): string {
  if (path.startsWith('/') && !TO_RESOLVE.test(path)) return path;
  const kept: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') kept.pop();
    else if (part !== '' && part !== '.') kept.push(part);
  }
  return `/${kept.join('/')}`;
}

/** The output of `basename`: ignores trailing slashes. */
export function baseName(path: string): string {
  const trimmed = stripSlashes(path);
  if (trimmed === '/') return '/';
  return trimmed.slice(trimmed.lastIndexOf('/') + 1);
}

/** The output of `dirname`. */
export function directoryName(path: string): string {
  const trimmed = stripSlashes(path);
  const slash = trimmed.lastIndexOf('/');
  if (slash < 0) return '.';
  return stripSlashes(trimmed.slice(0, slash)) || '/';
}

/** Removes trailing slashes, but keeps `/`. */
export function stripSlashes(path: string): string {
  const trimmed = path.replace(/\/+$/, '');
  return trimmed === '' && path !== '' ? '/' : trimmed;
}

/** Joins a directory and a name without a double slash, as coreutils do. */
export function joinPath(directory: string, name: string): string {
  return directory.endsWith('/') ? `${directory}${name}` : `${directory}/${name}`;
}

/**
 * Paths of znodes, for clients and servers. A path is absolute, has no empty name, no `.` or `..`,
 * and no control or private characters.
 */

/**
 * Returns ZooKeeper's error message for an invalid path, or undefined if the path is valid. For sequential creates,
 * the client validates the path with a digit appended.
 */
export function pathProblem(
  path: string | null | undefined,
  isSequential = false,
): string | undefined {
  if (path === null || path === undefined) return 'Path cannot be null';
  return problemOf(isSequential ? `${path}1` : path);
}

/** Finds the first invalid character (surrogates included), whose index the error message reports. */
const INVALID_CHARACTER =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern must match control characters.
  /(?<=\/)\/|(?<=\/\.?)\.(?=\/|$)|[\0-\x1f\x7f-\x9f\ud800-\uf8ff\ufff0-\uffff]/;
const REASONS: Readonly<Record<string, string>> = {
  '\0': 'null character not allowed',
  '/': 'empty node name specified',
  '.': 'relative paths not allowed',
};

function problemOf(path: string): string | undefined {
  if (!path.startsWith('/'))
    return path === '' ? 'Path length must be > 0' : 'Path must start with / character';
  if (path !== '/' && path.endsWith('/')) return 'Path must not end with / character';
  const invalid = INVALID_CHARACTER.exec(path);
  if (!invalid) return undefined;
  const reason = REASONS[invalid[0]] ?? 'invalid character';
  return `Invalid path string "${path}" caused by ${reason} @${invalid.index}`;
}

/** Returns the parent path: `/a` for `/a/b`. For `/a`, returns the empty path, which denotes the root. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

export function nodeName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the map key for a path. The root `/` is stored under the empty string, as in `DataTree`. */
export function nodeKey(path: string): string {
  return path === '/' ? '' : path;
}

const SPECIAL = new Set(['/', '/zookeeper', '/zookeeper/quota', '/zookeeper/config']);

/** The system nodes, which cannot be deleted. */
export function isSpecialPath(path: string): boolean {
  return SPECIAL.has(path);
}

/** The first component of a path. Undefined for the root. */
export function topNamespace(path: string): string | undefined {
  const end = path.indexOf('/', 1);
  const name = end < 0 ? path.slice(1) : path.slice(1, end);
  return name === '' ? undefined : name;
}

/** Resolves paths as a process does whose root is a directory of this machine. */

import { type Dirent, lstatSync, readdirSync, readlinkSync, type Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { BadImage } from './bad-image.ts';

/** The limit of Linux. */
const MAX_LINKS = 40;

/**
 * Returns the absolute path inside `root` to which `path` leads, and which need not exist. No part of the result is a
 * symbolic link, so `join(root, result)` stays in the root. With `/var/run -> /run`, `/var/run/x` gives `/run/x`,
 * whereas the kernel would follow the link to the /run of this machine.
 * @throws BadImage
 */
export function resolveInRoot(root: string, path: string): string {
  const pending = path.split('/');
  let resolved = '/';
  let linkCount = 0;

  while (pending.length > 0) {
    const next = posix.join(resolved, pending.shift()!);
    if (!statusOf(join(root, next))?.isSymbolicLink()) {
      resolved = next;
      continue;
    }

    if (++linkCount > MAX_LINKS) throw new BadImage(`the links in \`${path}\` form a loop`);
    const target = readlinkSync(join(root, next));
    if (target.startsWith('/')) resolved = '/';
    pending.unshift(...target.split('/'));
  }
  return resolved;
}

/** Does not follow a link. Undefined also if the path leads through a file. */
export function statusOf(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

export function entriesOf(directory: string): Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

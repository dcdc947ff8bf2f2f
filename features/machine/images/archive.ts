/** Gives access to the files of a saved image, whether it is a directory or a tar file. */

import { createWriteStream, existsSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { BadImage, SizeBudget } from './bad-image.ts';
import { readTar } from './tar-file.ts';

/** Returns where a file of the archive is on this machine, if the archive has it. */
export type Archive = (name: string) => string | undefined;

/**
 * @param scratch an empty directory, which gets a copy of each file of a tar file. The copies are numbered, so that no
 *   name in the archive decides where anything is written.
 * @throws BadImage
 */
export async function openArchive(
  path: string,
  scratch: string,
  signal: AbortSignal | undefined,
): Promise<Archive> {
  if (statSync(path).isDirectory())
    return (name) => [join(path, normalized(name))].find((file) => existsSync(file));

  const copies = new Map<string, string>();
  const links = new Map<string, string>();
  const budget = new SizeBudget();
  await readTar(
    path,
    'it',
    signal,
    async ({ header: { name, type, size, linkname = '' }, body }) => {
      budget.spend(size);
      const entry = normalized(name);

      // `docker save` stores a repeated layer as a link.
      if (type === 'symlink') links.set(entry, normalized(posix.join(entry, '..', linkname)));
      if (type === 'link') links.set(entry, normalized(linkname));
      if (type !== 'file') return;

      const copy = join(scratch, String(copies.size));
      copies.set(entry, copy);
      await pipeline(body, createWriteStream(copy));
    },
  );

  return (name) => copies.get(links.get(normalized(name)) ?? normalized(name));
}

/** Returns a name without `./` and `/` around it. @throws BadImage if it leaves the root */
export function normalized(name: string): string {
  const path = posix.join('.', name);
  if (leavesRoot(path)) throw new BadImage(`the path \`${name}\` leaves its root`);
  return path.replace(/\/$/, '');
}

export function leavesRoot(relativePath: string): boolean {
  return posix.normalize(relativePath).split('/')[0] === '..';
}

/** Gives access to the files of a saved image, whether it is a directory or a tar file. */

import { createWriteStream, existsSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { BadImage, SizeBudget } from './bad-image.ts';
import { readTar } from './tar-file.ts';

/** The limit of Linux. */
const MAX_LINKS = 40;

/** A file of a tar file, or a link to another one. */
type Member = { readonly copy: string } | { readonly target: string };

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
    return (name) =>
      [join(path, normalized(name))].find((file) => existsSync(file) && statSync(file).isFile());

  // If a name is repeated, the last entry counts, as when the archive is extracted.
  const members = new Map<string, Member>();
  let copyCount = 0;
  const budget = new SizeBudget();
  await readTar(
    path,
    'it',
    signal,
    async ({ header: { name, type, size, linkname = '' }, body }) => {
      budget.spend(size);
      const entry = normalized(name);

      // `docker save` stores a repeated layer as a link.
      if (type === 'symlink')
        members.set(entry, { target: normalized(posix.join(entry, '..', linkname)) });
      if (type === 'link') {
        const target = normalized(linkname);
        members.set(entry, members.get(target) ?? { target });
      }
      if (type !== 'file') return;

      const copy = join(scratch, String(copyCount++));
      members.set(entry, { copy });
      await pipeline(body, createWriteStream(copy));
    },
  );

  return (name) => findCopy(members, normalized(name));
}

function findCopy(members: ReadonlyMap<string, Member>, name: string): string | undefined {
  let member = members.get(name);
  for (let links = 0; member && links <= MAX_LINKS; links++) {
    if ('copy' in member) return member.copy;
    member = members.get(member.target);
  }
  return undefined;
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

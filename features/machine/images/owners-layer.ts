/**
 * Gives an image's files their owners and modes, in a layer that lies on top of the image for one run.
 *
 * The cache itself keeps belonging to the user, who could otherwise not delete it. So the layer has copies of the files
 * that differ. Those are few in most images.
 */

import {
  chmodSync,
  constants,
  copyFileSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  readlinkSync,
  symlinkSync,
} from 'node:fs';
import { join, posix } from 'node:path';
import type { IsolatedNetwork } from '../namespaces/isolated-network.ts';
import type { Image } from './store.ts';

/** An owner for which the namespace has no id becomes root. @throws QuorateError real/no-isolation */
export async function createOwnersLayer(
  { root, attributes }: Image,
  layer: string,
  isolation: IsolatedNetwork,
): Promise<void> {
  const copied = new Set<string>();
  const copy = (path: string): void => {
    if (copied.has(path)) return;
    if (path !== '/') copy(posix.dirname(path));
    copyEntry(join(root, path), join(layer, path));
    copied.add(path);
  };
  for (const path of ['/', ...Object.keys(attributes)]) copy(path);

  const entries = Object.entries(attributes).map(([path, values]) => ({
    ...values,
    place: join(layer, path),
  }));
  const withoutLinks = entries.filter(({ place }) => !lstatSync(place).isSymbolicLink());
  const mapped = (id: number) => (id < isolation.idCount ? id : 0);
  const byOwner = Map.groupBy(entries, ({ uid, gid }) => `+${mapped(uid)}:+${mapped(gid)}`);
  // With five digits, `chmod` also clears the setgid bit of a directory.
  const byMode = Map.groupBy(withoutLinks, ({ mode }) => mode.toString(8).padStart(5, '0'));

  const runOn = (files: typeof entries, ...command: string[]) =>
    isolation.configure(['xargs', '-0', ...command], files.map(({ place }) => place).join('\0'));

  // A change of owner clears the setuid bit, so the modes come last.
  await Promise.all([...byOwner].map(([owner, files]) => runOn(files, 'chown', '-h', owner)));
  await Promise.all([...byMode].map(([mode, files]) => runOn(files, 'chmod', mode)));
}

function copyEntry(from: string, to: string): void {
  const status = lstatSync(from);
  if (status.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
  else if (status.isFile()) copyFileSync(from, to, constants.COPYFILE_FICLONE);
  else {
    mkdirSync(to);
    chmodSync(to, status.mode);
  }
  lutimesSync(to, status.atime, status.mtime);
}

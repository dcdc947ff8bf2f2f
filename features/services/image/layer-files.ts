/** Finds the data that a process from an image has written outside its volumes, where a power failure loses nothing. */

import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { WRITTEN_FILES } from '../keeper/containers.ts';
import type { Container } from '../keeper/protocol.ts';
import { statusOf } from './root-paths.ts';

/** Locks, pid files, and the caches of Python and the JVM. A service that loses them loses no data. */
const HARMLESS = /(\.(lock|lck|pid|pyc)|\/lock|\/hsperfdata_[^/]+\/\d+)$/i;

/** Returns paths inside the container. Sockets and pipes are left out. */
export function changedLayerFiles(container: Container, sinceEpochMs: number): string[] {
  const { layer, systemMounts, hostnameFile, mounts } = container;
  const written = join(layer, WRITTEN_FILES);
  const mountPoints = [hostnameFile, ...[...systemMounts, ...mounts].map(({ target }) => target)];

  // Unlike the time of modification, `ctime` also shows a rename.
  const isChanged = (path: string) => (statusOf(join(written, path))?.ctimeMs ?? 0) >= sinceEpochMs;

  return globSync('**', { cwd: written, dot: true, followSymbolicLinks: false })
    .map((path) => `/${path}`)
    .filter((path) => !HARMLESS.test(path) && !mountPoints.includes(path) && isChanged(path))
    .sort();
}

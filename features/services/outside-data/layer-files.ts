/**
 * Finds the data that processes from images have written outside their volumes, where a power failure loses nothing. It
 * looks at the moment of the failure, since a service may replay such a file when it restarts, and then remove it.
 */

import { join, posix } from 'node:path';
import { entriesOf, statusOf } from '../../machine/images/root-paths.ts';
import { WRITTEN_FILES } from '../../machine/keeper/containers.ts';
import type { Container } from '../../machine/keeper/protocol.ts';
import type { MemberLaunch } from '../members/started-commands.ts';

/** Locks, pid files, and the caches of Python and the JVM. A service that loses them loses no data. */
export function isHarmlessFile(path: string): boolean {
  return /(\.(lock|lck|pid|pyc)|\/lock|\/hsperfdata_[^/]+\/\d+)$/i.test(path);
}

export interface SparedFiles {
  readonly host: string;
  readonly program: string;
  /** Inside the container. */
  readonly paths: readonly string[];
}

/** A layer that several programs share counts for the first of them. @param launches those of one host */
export function findSparedFiles(
  launches: readonly MemberLaunch[],
  sinceEpochMs: number,
): SparedFiles[] {
  const containers = launches.flatMap(({ launch }) => launch.container ?? []);
  const mountPoints = containers.flatMap(({ hostnameFile, systemMounts, mounts }) => [
    hostnameFile,
    ...[...systemMounts, ...mounts].map(({ target }) => target),
  ]);

  return launches.flatMap(({ host, program, launch: { container } }) => {
    if (!container || container !== containers.find(({ layer }) => layer === container.layer))
      return [];

    const paths = changedFiles(container, sinceEpochMs).filter(
      (path) => !isHarmlessFile(path) && !mountPoints.includes(path),
    );
    return paths.length > 0 ? { host, program, paths } : [];
  });
}

/** Includes links, and the whiteouts of removed files. Unlike the time of modification, `ctime` also shows a rename. */
function changedFiles({ layer }: Container, sinceEpochMs: number): string[] {
  const written = join(layer, WRITTEN_FILES);
  const below = (directory: string): string[] =>
    entriesOf(join(written, directory)).flatMap((entry) => {
      const path = posix.join(directory, entry.name);
      if (entry.isDirectory()) return below(path);

      const isChanged = (statusOf(join(written, path))?.ctimeMs ?? 0) >= sinceEpochMs;
      return isChanged && !entry.isSocket() && !entry.isFIFO() ? path : [];
    });
  return below('/').sort();
}

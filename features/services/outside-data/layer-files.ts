/**
 * Finds the data that processes from images have written outside their own volumes, where a power failure loses nothing. It
 * looks at the moment of the failure, since a service may replay such a file when it restarts, and then remove it.
 */

import { join, posix } from 'node:path';
import { WRITTEN_FILES } from '../../machine/keeper/containers.ts';
import type { Container } from '../../machine/keeper/protocol.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import type { MemberLaunch } from '../members/started-commands.ts';

/** Other hosts may be writing to a shared volume meanwhile. */
const FIND_IF_PRESENT = '[ ! -e "$0" ] || find "$0" -ignore_readdir_race "$@"';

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
  isolation: IsolatedNetwork,
): SparedFiles[] {
  const containers = launches.flatMap(({ launch }) => launch.container ?? []);
  const mountPoints = containers.flatMap(({ systemFiles, systemMounts, mounts }) => [
    ...Object.keys(systemFiles),
    ...[...systemMounts, ...mounts].map(({ target }) => target),
  ]);

  return launches.flatMap(({ host, program, launch: { container } }) => {
    if (!container || container !== containers.find(({ layer }) => layer === container.layer))
      return [];

    const paths = changedFiles(container, sinceEpochMs, isolation).filter(
      (path) => !isHarmlessFile(path) && !mountPoints.includes(path),
    );
    return paths.length > 0 ? { host, program, paths } : [];
  });
}

/** Includes links, and the whiteouts of removed files. Unlike the time of modification, `ctime` also shows a rename. */
function changedFiles(
  { layer, mounts }: Container,
  sinceEpochMs: number,
  isolation: IsolatedNetwork,
): string[] {
  const shared = mounts.filter(({ isShared, isReadOnly }) => isShared && !isReadOnly);
  const tests = [
    ...['d', 's', 'p'].flatMap((type) => ['!', '-type', type]),
    '-newerct',
    `@${sinceEpochMs / 1_000}`,
  ];

  const paths = [{ source: join(layer, WRITTEN_FILES), target: '/' }, ...shared].flatMap(
    ({ source, target }) => {
      const found = isolation.outputOf([
        'sh',
        '-c',
        FIND_IF_PRESENT,
        source,
        ...tests,
        '-printf',
        '%P\\0',
      ]);
      return found
        .split('\0')
        .slice(0, -1)
        .map((path) => posix.join(target, path));
    },
  );
  return paths.sort();
}

/** Decides which of a container's mounted files its daemon reads. */

import { posix } from 'node:path';
import type { Mount } from '../reading.ts';
import type { ContainerSpec } from './container.ts';

/** Images whose start scripts do not copy files from other folders. */
const KNOWN_IMAGE = /^(docker\.io\/)?(library\/)?(apache\/|bde2020\/|zookeeper\b)/;

/**
 * Returns the mounted files that the daemon reads. A mount shadows earlier mounts at its target and files of parent
 * mounts. Among files with one name, prefers the container's configured folder, then a usual one such as `conf`.
 */
export function visibleFiles(
  mounts: readonly Mount[],
  { image, command, variables }: Pick<ContainerSpec, 'image' | 'command' | 'variables'>,
): Pick<ContainerSpec, 'mounted' | 'unread' | 'mounts'> {
  const byTarget = new Map(mounts.map(({ target, files = [] }) => [absolute(target), files]));
  const isHidden = (path: string, own: string) =>
    [...byTarget.keys()].some(
      (target) => target.length > own.length && `${path}/`.startsWith(`${target}/`),
    );

  const named = [
    ...[...variables].flatMap(([name, { value }]) => (/(CONF_|CFG)DIR$/.test(name) ? value : [])),
    ...(/--config[= ](\S+)/.exec(command.join(' '))?.slice(1) ?? []),
  ].map(absolute);
  const rank = (path: string) =>
    named.includes(posix.dirname(path)) ? 2 : Number(/\/(conf|etc)\w*\//.test(path));
  const files = [...byTarget]
    .flatMap(([target, own]) =>
      own.map(({ path, copy }) => ({ target, path: posix.join(target, path), copy })),
    )
    .filter(({ path, target }) => !isHidden(path, target))
    .sort((a, b) => rank(a.path) - rank(b.path));

  // The files are sorted by ascending rank, and the map keeps the last one of each name.
  const best = [...new Map(files.map((file) => [file.copy.name, file])).values()];
  // A file in an unusual directory (rank 0) still counts as read if the image or command may copy it into place.
  const mayCopy =
    !KNOWN_IMAGE.test(image) || /\.sh\b|\b(cp|ln|mv|cat|sed|envsubst)\b/.test(command.join(' '));
  const unread = best.filter(({ path }) => !mayCopy && rank(path) === 0);

  return {
    mounts: mounts.map((mount) => ({ ...mount, target: absolute(mount.target) })),
    mounted: best.filter((file) => !unread.includes(file)).map(({ copy }) => copy),
    unread: unread.map(({ path, copy }) => ({ path, name: copy.name })),
  };
}

function absolute(path: string): string {
  return posix.resolve('/', path);
}

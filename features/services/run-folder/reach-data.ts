/** Lets Quorate read the directories of members whose processes have ended. */

import { basename, join } from 'node:path';
import type { RunResources } from '../members/resources.ts';

/** What cannot be copied, such as a socket, is missing afterwards. */
const COPY_AS_OWN = 'cp -RT --sparse=always "$0" "$1"; chmod -R u+rX "$1"; true';

/** The files of a container's other users can be read only from inside the run's user namespace, so that makes a copy. */
export function reachData({ isolation, disks }: RunResources, directory: string): string {
  if (!isolation || isolation.idCount === 1)
    return disks?.mounts.seenFromOutside(directory) ?? directory;

  const copy = join(isolation.directory, `${basename(directory)}.kept`);
  isolation.outputOf([
    ...(disks ? [disks.mounts.mountNamespace] : []),
    'sh',
    '-c',
    COPY_AS_OWN,
    directory,
    copy,
  ]);
  return copy;
}

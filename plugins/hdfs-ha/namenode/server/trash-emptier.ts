/** The active NameNode makes checkpoints of every user's trash, and deletes the old ones. It does so as its own client. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { commonKeys, type DaemonLoop, ioException } from '../../../hadoop-common/api.ts';
import { DFSClient } from '../../client/dfs-client.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import type { FileSystem } from '../../commands/fs/file-system.ts';
import { TRASH_LOGGER, TrashCheckpoints } from '../../commands/fs/trash-checkpoints.ts';
import type { NameNodeCore } from './core.ts';

const MINUTE_MS = 60_000;
const HOMES = '/user';

/** Empties the trash until the loop stops. @throws JavaException for a negative interval */
export function startTrashEmptier(core: NameNodeCore, loop: DaemonLoop): void {
  const { log, node } = core;
  const keptMinutes = node.conf.read(commonKeys['fs.trash.interval']);
  if (keptMinutes === 0) return;
  if (keptMinutes < 0) {
    throw ioError(
      'Cannot start trash emptier with negative interval. Set fs.trash.interval to a positive value.',
    );
  }

  const wishedMinutes = node.conf.read(commonKeys['fs.trash.checkpoint.interval']);
  const periodMinutes = wishedMinutes > 0 ? Math.min(wishedMinutes, keptMinutes) : keptMinutes;
  if (periodMinutes !== wishedMinutes) {
    const text = `The configured checkpoint interval is ${Math.trunc(wishedMinutes)} minutes. Using an interval of ${keptMinutes} minutes that is used for deletion instead`;
    log.info(TRASH_LOGGER, text);
  }

  const text = `Namenode trash configuration: Deletion interval = ${keptMinutes} minutes, Emptier interval = ${Math.trunc(periodMinutes)} minutes.`;
  log.info(TRASH_LOGGER, text);
  void emptyEachPeriod(core, loop, Math.ceil(periodMinutes * MINUTE_MS), keptMinutes * MINUTE_MS);
}

async function emptyEachPeriod(
  core: NameNodeCore,
  loop: DaemonLoop,
  periodMs: number,
  keptMs: number,
): Promise<void> {
  const { sys, node, rpc } = core;
  let fs: FileSystem | undefined;
  while (loop.running) {
    // The rounds fall on multiples of the period by the wall clock, whenever the NameNode became active.
    await loop.sleep(periodMs - (sys.clock.wall() % periodMs));
    if (!loop.running) return;

    try {
      fs ??= new DistributedFileSystem(
        new DFSClient(sys, node.conf, `${node.rpc.host}:${node.rpc.port}`, rpc),
      );
      for (const root of await trashRoots(fs)) await empty(core, fs, root, keptMs);
    } catch (error) {
      core.log.warn('fs.FileSystem', 'Cannot get all trash roots', ioException(error));
    }
  }
}

async function trashRoots(fs: FileSystem): Promise<string[]> {
  if (!(await fs.status(HOMES))) return [];
  const roots: string[] = [];
  for (const { name } of await fs.list(HOMES)) {
    const root = `${HOMES}/${name}/.Trash`;
    if (await fs.status(root)) roots.push(root);
  }
  return roots;
}

async function empty(
  core: NameNodeCore,
  fs: FileSystem,
  root: string,
  keptMs: number,
): Promise<void> {
  const checkpoints = new TrashCheckpoints(core, fs, root);
  try {
    await checkpoints.deleteOlderThan(keptMs);
    await checkpoints.create();
  } catch (error) {
    core.log.warn(
      TRASH_LOGGER,
      `Trash caught: ${ioException(error).text}. Skipping ${fs.qualify(root)}.`,
    );
  }
}

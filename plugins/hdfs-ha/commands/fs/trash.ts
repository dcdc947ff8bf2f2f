/** With `fs.trash.interval`, `-rm` moves files to `.Trash/Current`, and `-expunge` empties it. */

import { illegalArgument, ioError } from '../../../../core/stdlib/java/index.ts';
import { ioException } from '../../../hadoop-common/api.ts';
import type { FsCommand, ShellContext } from './command.ts';
import type { FileSystem } from './file-system.ts';
import { childOf, parentOf } from './path.ts';
import { PathData } from './path-data.ts';
import { TRASH_LOGGER, TrashCheckpoints } from './trash-checkpoints.ts';

const ONLY_OWNER = 0o700;

/** Moves a path to the trash. Returns false if the trash is disabled, the path is inside it, or the rename fails. */
export async function moveToTrash(context: ShellContext, item: PathData): Promise<boolean> {
  const { fs, path } = item;
  if (!(await hasTrash(context, fs))) return false;

  const root = childOf(fs.workingDirectory, '.Trash');
  const current = childOf(root, 'Current');
  if (path.startsWith(root)) return false;
  if (childOf(root, '').startsWith(childOf(path, ''))) {
    throw illegalArgument(`Cannot move "${item.qualified}" to the trash, as it contains the trash`);
  }

  let target = `${current}${path}`;
  await fs.mkdirs(parentOf(target) as string, ONLY_OWNER);
  if (await fs.status(target)) target += String(context.sys.clock.wall());
  if (!(await fs.rename(path, target))) return false;

  item.reportDeletion(context.sys);
  context.log.info(TRASH_LOGGER, `Moved: '${item.qualified}' to trash at: ${fs.qualify(target)}`);
  return true;
}

/** `Trash.moveToAppropriateTrash`: the NameNode's interval wins unless it is 0. Nothing is deleted without its answer. */
async function hasTrash(context: ShellContext, fs: FileSystem): Promise<boolean> {
  try {
    return ((await fs.trashMinutes?.()) || context.trashIntervalMs) > 0;
  } catch (error) {
    const why = ioException(error);
    const failed = 'Failed to get server trash configuration';
    context.log.warn('fs.Trash', failed, why);
    throw ioError(`${failed}: ${why.message}. Consider using -skipTrash option`);
  }
}

/** Renames `Current` to a checkpoint with the time as its name, and deletes old checkpoints. */
export const expunge: FsCommand = {
  min: 0,
  max: 0,
  flags: ['immediate'],
  valued: ['fs'],
  async run(call) {
    const { systems, trashIntervalMs } = call.context;
    if (trashIntervalMs <= 0) return;

    const { fs } = await PathData.of(systems, call.line.values.get('fs') || '.');
    const root = childOf(fs.workingDirectory, '.Trash');
    if (!(await fs.status(root))) return;
    const checkpoints = new TrashCheckpoints(call.context, fs, root);

    const createCheckpoint = () => {
      checkpoints.announce('createCheckpoint');
      return checkpoints.create();
    };

    const deleteCheckpoints = () => {
      checkpoints.announce('deleteCheckpoint');
      return checkpoints.deleteOlderThan(call.has('immediate') ? 0 : trashIntervalMs);
    };

    const steps = [deleteCheckpoints, createCheckpoint];
    if (call.has('immediate')) steps.reverse();
    for (const step of steps) await step();
  },
};

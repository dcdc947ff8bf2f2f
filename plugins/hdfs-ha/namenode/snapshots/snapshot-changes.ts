/** Snapshot mutations, shared by the active NameNode and by edit replay on a standby. */

import { hadoopIllegalArgument } from '../../../../core/stdlib/java/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { INode } from '../blocks/block-info.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { removeBlock } from '../namesystem/file-changes.ts';
import { pathOf } from '../namesystem/inode.ts';
import type { Namesystem } from '../namesystem/namesystem.ts';
import { componentsOf, DOT_SNAPSHOT } from '../namesystem/path.ts';
import type { EditOpName, EditOpOf } from '../ops/edit-op.ts';

type Fields<N extends EditOpName> = Omit<EditOpOf<N>, 'op'>;

/** Returns the path of the snapshot. */
export function createSnapshot(ns: Namesystem, fields: Fields<'OP_CREATE_SNAPSHOT'>): string {
  const { path, name, mtime } = fields;
  ns.dir.snapshots.create(ns.dir.directory(path), name, mtime);
  return `${path === '/' ? '' : path}/${DOT_SNAPSHOT}/${name}`;
}

export function deleteSnapshot(ns: Namesystem, fields: Fields<'OP_DELETE_SNAPSHOT'>): void {
  const { path, name, mtime } = fields;
  const directory = ns.dir.directory(path);
  directory.mtime = mtime;
  ns.dir.forgetPaths();
  for (const block of ns.dir.snapshots.delete(directory, name)) removeBlock(ns, block);
}

export function renameSnapshot(ns: Namesystem, renamed: Fields<'OP_RENAME_SNAPSHOT'>): void {
  const directory = ns.dir.directory(renamed.path);
  directory.mtime = renamed.mtime;
  ns.dir.forgetPaths();
  ns.dir.snapshots.rename(directory, renamed.oldName, renamed.newName);
}

/** @throws SnapshotException if a deleted or renamed tree has snapshots */
export function checkHasNoSnapshots(ns: Namesystem, inode: INode): void {
  const directory = ns.dir.snapshots.within(inode);
  if (!directory) return;
  const why = `${pathOf(directory)} is snapshottable and already has snapshots`;
  throw new JavaException(
    HDFS_EXCEPTION.snapshot,
    `The directory ${pathOf(inode)} cannot be deleted since ${why}`,
  );
}

/** @throws SnapshotAccessControlException, or HadoopIllegalArgumentException for the reserved name */
export function checkNotSnapshot(ns: Namesystem, path: string): void {
  if (!path.includes(DOT_SNAPSHOT)) return;
  const names = componentsOf(path);
  const at = names.indexOf(DOT_SNAPSHOT);
  if (at < 0) return;
  if (ns.dir.lookup(`/${names.slice(0, at + 1).join('/')}`)) {
    const text = 'Modification on a read-only snapshot is disallowed';
    throw new JavaException(HDFS_EXCEPTION.snapshotAccess, text);
  }
  throw hadoopIllegalArgument(`"${DOT_SNAPSHOT}" is a reserved name.`);
}

/** `FSDirSnapshotOp`: the snapshot methods of `ClientProtocol`. */

import { formatTime } from '../../../../core/plugin/index.ts';
import { hadoopIllegalArgument } from '../../../../core/stdlib/java/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { INodeDirectory } from '../blocks/block-info.ts';
import { rpcIds } from '../namesystem/directory-operations.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { pathOf } from '../namesystem/inode.ts';
import type { ClientMethods, Namesystem } from '../namesystem/namesystem.ts';
import { DOT_SNAPSHOT, isValidName } from '../namesystem/path.ts';
import { checkOwner, checkSuperuser } from '../namesystem/permission-checker.ts';
import { createSnapshot, deleteSnapshot, renameSnapshot } from './snapshot-changes.ts';
import { snapshotDiff } from './snapshot-diff.ts';

/** `dfs.namenode.snapshot.max.limit` */
const QUOTA = 65_536;

export function serveSnapshots(ns: Namesystem) {
  const { snapshots } = ns.dir;
  return {
    async allowSnapshot({ src }, call) {
      checkSuperuser(ns, call);
      await ns.mutate('allowSnapshot', `Cannot allow snapshot for ${src}`, () => {
        const directory = ns.dir.directory(src);
        checkNested(ns, directory, src);
        snapshots.allow(directory);
        ns.logEdit({ op: 'OP_ALLOW_SNAPSHOT', path: src });
      });
      return null;
    },
    async disallowSnapshot({ src }, call) {
      checkSuperuser(ns, call);
      await ns.mutate('disallowSnapshot', `Cannot disallow snapshot for ${src}`, () => {
        const directory = ns.dir.directory(src);
        if (directory.snapshots && directory.snapshots.children.size > 0) {
          const advice = 'Please redo the operation after removing all the snapshots.';
          throw refused(`The directory ${src} has snapshot(s). ${advice}`);
        }
        snapshots.disallow(directory);
        ns.logEdit({ op: 'OP_DISALLOW_SNAPSHOT', path: src });
      });
      return null;
    },
    async createSnapshot({ src, name }, call) {
      return ns.mutateOnce(call, 'createSnapshot', `Cannot create snapshot for ${src}`, () => {
        checkOwner(ns, call, src);
        const chosen = name || formatTime(ns.wall, 's%Y%m%d-%H%M%S.%3N');
        if (!isValidName(chosen) || chosen.includes('/')) {
          const text = `Invalid path name Invalid snapshot name: ${chosen}`;
          throw new JavaException(HDFS_EXCEPTION.invalidPath, text);
        }

        checkName(chosen);
        const directory = snapshottable(ns, src);
        if (directory.snapshots!.children.has(chosen)) {
          const text = `there is already a snapshot with the same name "${chosen}".`;
          throw refused(`Failed to add snapshot: ${text}`);
        }

        const fields = { path: src, name: chosen, mtime: ns.wall, ...rpcIds(call) };
        const path = createSnapshot(ns, fields);
        ns.logEdit({ op: 'OP_CREATE_SNAPSHOT', ...fields });
        return path;
      });
    },
    async deleteSnapshot({ src, name }, call) {
      await ns.mutateOnce(call, 'deleteSnapshot', `Cannot delete snapshot for ${src}`, () => {
        checkOwner(ns, call, src);
        if (!snapshottable(ns, src).snapshots!.children.has(name)) {
          const text = `Cannot delete snapshot ${name} from path ${src}`;
          throw refused(`${text}: the snapshot does not exist.`);
        }

        const fields = { path: src, name, mtime: ns.wall, ...rpcIds(call) };
        deleteSnapshot(ns, fields);
        ns.logEdit({ op: 'OP_DELETE_SNAPSHOT', ...fields });
      });
      return null;
    },
    async renameSnapshot({ src, oldName, newName }, call) {
      await ns.mutateOnce(call, 'renameSnapshot', `Cannot rename snapshot for ${src}`, () => {
        checkOwner(ns, call, src);
        checkName(newName);

        const { children } = snapshottable(ns, src).snapshots!;
        if (!children.has(oldName)) {
          throw refused(`The snapshot ${oldName} does not exist for directory ${src}`);
        }
        if (oldName === newName) return;
        if (children.has(newName)) {
          throw refused(`The snapshot ${newName} already exists for directory ${src}`);
        }

        const fields = { path: src, oldName, newName, mtime: ns.wall, ...rpcIds(call) };
        renameSnapshot(ns, fields);
        ns.logEdit({ op: 'OP_RENAME_SNAPSHOT', ...fields });
      });
      return null;
    },

    async getSnapshottableDirListing(_, call) {
      return ns.read(call, 'getSnapshottableDirListing', () =>
        [...snapshots.directories]
          .filter(({ owner }) => owner === call.user || call.user === ns.superuser)
          .map((directory) => ({
            path: pathOf(directory),
            permission: directory.mode,
            owner: directory.owner,
            group: directory.group,
            modificationTime: directory.mtime,
            snapshots: directory.snapshots!.children.size,
            quota: QUOTA,
          }))
          .sort((a, b) => (a.path < b.path ? -1 : 1)),
      );
    },
    async getSnapshotDiffReport({ src, from, to }, call) {
      return ns.read(call, 'getSnapshotDiffReport', () => {
        const directory = ns.dir.directory(src);
        if (!directory.snapshots) {
          throw refused('Directory is neither snapshottable nor under a snap root!');
        }

        const names = [...directory.snapshots.children.keys()];
        const [first, second] = [from, to].map((name) => stateOf(directory, name));

        // `names` is in order of creation, and the current state is the newest.
        const age = (name: string) => (name === '' ? names.length : names.indexOf(name));
        if (age(from) > age(to)) return snapshotDiff(second!, first!, true);
        return snapshotDiff(first!, second!, false);
      });
    },
  } satisfies ClientMethods;
}

/** @param name empty for the current state */
function stateOf(directory: INodeDirectory, name: string): INodeDirectory {
  if (name === '') return directory;
  const snapshot = directory.snapshots!.children.get(name);
  if (snapshot?.kind === 'directory') return snapshot;
  throw refused(`Cannot find the snapshot of directory ${pathOf(directory)} with name ${name}`);
}

function snapshottable(ns: Namesystem, path: string): INodeDirectory {
  const directory = ns.dir.directory(path);
  if (directory.snapshots) return directory;
  throw refused(`Directory is not a snapshottable directory: ${path}`);
}

/** @throws HadoopIllegalArgumentException for an illegal snapshot name */
function checkName(name: string): void {
  const why = name.includes('/')
    ? 'Snapshot name cannot contain "/"'
    : name === DOT_SNAPSHOT && `"${DOT_SNAPSHOT}" is a reserved name.`;
  if (why) throw hadoopIllegalArgument(why);
}

function checkNested(ns: Namesystem, directory: INodeDirectory, path: string): void {
  for (const other of ns.dir.snapshots.directories) {
    const place = pathOf(other);
    if (other === directory) continue;
    const isAbove = path.startsWith(place === '/' ? place : `${place}/`);
    const isBelow = place.startsWith(path === '/' ? path : `${path}/`);
    if (!isAbove && !isBelow) continue;
    const relation = isAbove ? 'ancestor' : 'subdirectory';
    throw refused(
      `Nested snapshottable directories not allowed: path=${path}, the ${relation} ${place} is already a snapshottable directory.`,
    );
  }
}

function refused(message: string): JavaException {
  return new JavaException(HDFS_EXCEPTION.snapshot, message);
}

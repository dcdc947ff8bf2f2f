/** `FSDirSnapshotOp`: the snapshot methods of `ClientProtocol`. */

import { formatTime } from '../../../../core/plugin/index.ts';
import { hadoopIllegalArgument } from '../../../../core/stdlib/java/index.ts';
import type { RpcCall } from '../../../hadoop-common/api.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { SnapshotDiffEntry, SnapshottableDirectory } from '../../protocols/client-protocol.ts';
import type { INodeDirectory } from '../blocks/block-info.ts';
import { rpcIds } from '../namesystem/directory-operations.ts';
import { HDFS_EXCEPTION } from '../namesystem/exceptions.ts';
import { pathOf } from '../namesystem/inode.ts';
import type { ClientMethods, ClientParams, Namesystem } from '../namesystem/namesystem.ts';
import { DOT_SNAPSHOT, isValidName } from '../namesystem/path.ts';
import { checkOwner, checkSuperuser } from '../namesystem/permission-checker.ts';
import { createSnapshot, deleteSnapshot, renameSnapshot } from './snapshot-changes.ts';
import { snapshotDiff } from './snapshot-diff.ts';

/** `dfs.namenode.snapshot.max.limit` */
const QUOTA = 65_536;
/** In a request for a diff, this name stands for the directory as it is now. */
const CURRENT_STATE = '';

export function serveSnapshots(ns: Namesystem) {
  return {
    async allowSnapshot({ src }, call) {
      checkSuperuser(ns, call);
      await ns.mutate('allowSnapshot', `Cannot allow snapshot for ${src}`, () => allow(ns, src));
      return null;
    },
    async disallowSnapshot({ src }, call) {
      checkSuperuser(ns, call);
      const refusal = `Cannot disallow snapshot for ${src}`;
      await ns.mutate('disallowSnapshot', refusal, () => disallow(ns, src));
      return null;
    },

    async createSnapshot(params, call) {
      const refusal = `Cannot create snapshot for ${params.src}`;
      return ns.mutateOnce(call, 'createSnapshot', refusal, () => create(ns, call, params));
    },
    async deleteSnapshot(params, call) {
      const refusal = `Cannot delete snapshot for ${params.src}`;
      await ns.mutateOnce(call, 'deleteSnapshot', refusal, () => remove(ns, call, params));
      return null;
    },
    async renameSnapshot(params, call) {
      const refusal = `Cannot rename snapshot for ${params.src}`;
      await ns.mutateOnce(call, 'renameSnapshot', refusal, () => rename(ns, call, params));
      return null;
    },

    async getSnapshottableDirListing(_, call) {
      return ns.read(call, 'getSnapshottableDirListing', () => listSnapshottable(ns, call.user));
    },
    async getSnapshotDiffReport(params, call) {
      return ns.read(call, 'getSnapshotDiffReport', () => diffReport(ns, params));
    },
  } satisfies ClientMethods;
}

function allow(ns: Namesystem, src: string): void {
  const directory = ns.dir.directory(src);
  checkNested(ns, directory, src);

  ns.dir.snapshots.allow(directory);
  ns.logEdit({ op: 'OP_ALLOW_SNAPSHOT', path: src });
}

function disallow(ns: Namesystem, src: string): void {
  const directory = ns.dir.directory(src);
  if (directory.snapshots && directory.snapshots.children.size > 0) {
    const advice = 'Please redo the operation after removing all the snapshots.';
    throw refused(`The directory ${src} has snapshot(s). ${advice}`);
  }

  ns.dir.snapshots.disallow(directory);
  ns.logEdit({ op: 'OP_DISALLOW_SNAPSHOT', path: src });
}

/** @returns the path of the new snapshot */
function create(ns: Namesystem, call: RpcCall, params: ClientParams<'createSnapshot'>): string {
  const { src } = params;
  checkOwner(ns, call, src);

  const name = params.name || formatTime(ns.wall, 's%Y%m%d-%H%M%S.%3N');
  if (!isValidName(name) || name.includes('/')) {
    const text = `Invalid path name Invalid snapshot name: ${name}`;
    throw new JavaException(HDFS_EXCEPTION.invalidPath, text);
  }
  checkName(name);

  if (snapshottable(ns, src).snapshots!.children.has(name)) {
    const text = `there is already a snapshot with the same name "${name}".`;
    throw refused(`Failed to add snapshot: ${text}`);
  }

  const fields = { path: src, name, mtime: ns.wall, ...rpcIds(call) };
  const path = createSnapshot(ns, fields);
  ns.logEdit({ op: 'OP_CREATE_SNAPSHOT', ...fields });
  return path;
}

function remove(ns: Namesystem, call: RpcCall, params: ClientParams<'deleteSnapshot'>): void {
  const { src, name } = params;
  checkOwner(ns, call, src);
  if (!snapshottable(ns, src).snapshots!.children.has(name)) {
    throw refused(`Cannot delete snapshot ${name} from path ${src}: the snapshot does not exist.`);
  }

  const fields = { path: src, name, mtime: ns.wall, ...rpcIds(call) };
  deleteSnapshot(ns, fields);
  ns.logEdit({ op: 'OP_DELETE_SNAPSHOT', ...fields });
}

function rename(ns: Namesystem, call: RpcCall, params: ClientParams<'renameSnapshot'>): void {
  const { src, oldName, newName } = params;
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
}

function listSnapshottable(ns: Namesystem, user: string): SnapshottableDirectory[] {
  return [...ns.dir.snapshots.directories]
    .filter(({ owner }) => owner === user || user === ns.superuser)
    .map((directory) => ({
      path: pathOf(directory),
      permission: directory.mode,
      owner: directory.owner,
      group: directory.group,
      modificationTime: directory.mtime,
      snapshots: directory.snapshots!.children.size,
      quota: QUOTA,
    }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

function diffReport(
  ns: Namesystem,
  { src, from, to }: ClientParams<'getSnapshotDiffReport'>,
): SnapshotDiffEntry[] {
  const directory = ns.dir.directory(src);
  if (!directory.snapshots) {
    throw refused('Directory is neither snapshottable nor under a snap root!');
  }

  const fromState = stateOf(directory, from);
  const toState = stateOf(directory, to);
  const oldestFirst = [...directory.snapshots.children.keys(), CURRENT_STATE];
  const isReversed = oldestFirst.lastIndexOf(from) > oldestFirst.lastIndexOf(to);

  const [older, newer] = isReversed ? [toState, fromState] : [fromState, toState];
  return snapshotDiff(older, newer, isReversed);
}

function stateOf(directory: INodeDirectory, name: string): INodeDirectory {
  if (name === CURRENT_STATE) return directory;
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

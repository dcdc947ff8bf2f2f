/** `FSDirMkdirOp`, `FSDirDeleteOp`, `FSDirRenameOp`, `FSDirAttrOp`. Callers hold the lock. */

import { encodeUtf8 } from '../../../../core/plugin/internal.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import { defaultEntries } from '../../protocols/acl.ts';
import { type CreateModes, unmaskedMode } from '../../protocols/create-modes.ts';
import { inheritedAcl } from '../acls/inherited-acl.ts';
import type { INode, INodeDirectory } from '../blocks/block-info.ts';
import type { PermissionStatus, RpcIds } from '../ops/edit-op.ts';
import { checkHasNoSnapshots } from '../snapshots/snapshot-changes.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import { applyReplication, applyTimes, deleteAndCount } from './file-changes.ts';
import type { Namesystem } from './namesystem.ts';
import { componentsOf, nameOf, parentOf } from './path.ts';
import { checkAccess } from './permission-checker.ts';
import { ONE_INODE_USAGE, usageOf, verifyQuota } from './quotas.ts';

/** Call ids stored in edits, so that a retried call is recognized. */
export function rpcIds(call: RpcCall): RpcIds {
  return { rpcClientId: call.clientId, rpcCallId: call.callId };
}

/** The permissions of a new inode, which inherits its parent's group and default ACL. */
export function permissionsFor(
  { settings }: Namesystem,
  parent: INodeDirectory,
  owner: string,
  modes: CreateModes,
  kind: INode['kind'],
): PermissionStatus {
  const { group } = parent;
  const defaults = defaultEntries(parent.acl ?? []);
  if (defaults.length === 0) return { owner, group, mode: modes.permission };
  const mode = settings.inheritsAclsAsPosix ? unmaskedMode(modes, kind) : modes.permission;
  return { owner, group, ...inheritedAcl(defaults, mode, kind) };
}

export function mkdirs(
  ns: Namesystem,
  call: RpcCall,
  path: string,
  modes: CreateModes,
  createParent: boolean,
): boolean {
  checkAccess(ns, call, path);
  const inode = ns.dir.lookup(path);
  if (inode?.kind === 'file')
    throw new JavaException(HDFS_EXCEPTION.fileExists, `Path is not a directory: ${path}`);
  if (inode) return true;

  checkAccess(ns, call, path, { ancestor: 'WRITE' });
  if (!createParent) ns.dir.parent(path);
  createAncestors(ns, call.user, path, modes);
  mkdir(ns, call.user, path, modes);
  return true;
}

/** `createAncestorDirectories`: creates missing parents, with write and execute permission for the owner. */
export function createAncestors(
  ns: Namesystem,
  user: string,
  path: string,
  modes: CreateModes,
): void {
  const above = parentOf(path);
  if (above === path || ns.dir.lookup(above)) return;
  createAncestors(ns, user, above, modes);
  mkdir(ns, user, above, addModeBits(modes, 'directory', 0o300));
}

export function addModeBits(modes: CreateModes, kind: INode['kind'], bits: number): CreateModes {
  return { permission: modes.permission | bits, unmasked: unmaskedMode(modes, kind) | bits };
}

function mkdir(ns: Namesystem, user: string, path: string, modes: CreateModes): void {
  verifyLimits(ns, path);
  verifyQuota(ns.dir.parent(path), ONE_INODE_USAGE);
  const timestamp = ns.wall;
  const permissions = permissionsFor(ns, ns.dir.parent(path), user, modes, 'directory');
  const inodeId = ns.dir.nextInodeId();
  ns.dir.addDirectory(path, inodeId, { permissions, mtime: timestamp });
  ns.counts.created += 1;
  ns.logEdit({ op: 'OP_MKDIR', inodeId, path, timestamp, permissions });
}

/** @throws PathComponentTooLongException, MaxDirectoryItemsExceededException */
export function verifyLimits(ns: Namesystem, path: string): void {
  const parent = parentOf(path);
  const name = nameOf(path);
  const { maxComponentLength, maxDirectoryItems } = ns.settings;
  const { length } = encodeUtf8(name);
  if (maxComponentLength !== 0 && length > maxComponentLength) {
    throw new JavaException(
      HDFS_EXCEPTION.componentTooLong,
      `The maximum path component name limit of ${name} in directory ${parent} is exceeded: limit=${maxComponentLength} length=${length}`,
    );
  }

  const items = ns.dir.parent(path).children.size;
  if (items >= maxDirectoryItems) {
    throw new JavaException(
      HDFS_EXCEPTION.directoryFull,
      `The directory item limit of ${parent} is exceeded: limit=${maxDirectoryItems} items=${items}`,
    );
  }
}

export function remove(ns: Namesystem, call: RpcCall, path: string, recursive: boolean): boolean {
  checkAccess(ns, call, path, { parent: 'WRITE', below: 'ALL', exceptEmpty: true });
  const inode = ns.dir.lookup(path);
  if (inode?.kind === 'directory' && !recursive && inode.children.size > 0) {
    throw new JavaException(
      HDFS_EXCEPTION.notEmpty,
      `\`${path} is non empty': Directory is not empty`,
    );
  }
  if (!inode) return false;
  if (inode === ns.dir.root) {
    ns.log.warn(
      'hdfs.StateChange',
      `DIR* FSDirectory.unprotectedDelete: failed to remove ${path} because the root is not allowed to be deleted`,
    );
    return false;
  }

  checkHasNoSnapshots(ns, inode);
  const timestamp = ns.wall;
  deleteAndCount(ns, inode, timestamp);
  ns.logEdit({ op: 'OP_DELETE', path, timestamp, ...rpcIds(call) });
  return true;
}

/** Hadoop's legacy `rename`. Returns false on most errors instead of throwing. The target may be a directory. */
export function rename(ns: Namesystem, call: RpcCall, src: string, target: string): boolean {
  for (const path of [src, target]) componentsOf(path);
  const inode = ns.dir.lookup(src);
  if (!inode || inode === ns.dir.root) return false;

  const into = ns.dir.lookup(target);
  const dst =
    into?.kind === 'directory' ? `${target === '/' ? '' : target}/${nameOf(src)}` : target;
  checkAccess(ns, call, src, { parent: 'WRITE' });
  checkAccess(ns, call, dst, { ancestor: 'WRITE' });
  if (dst === src) return true;

  checkHasNoSnapshots(ns, inode);
  if (dst.startsWith(`${src}/`)) return false;

  const refuse = (why: string) => {
    ns.log.warn(
      'hdfs.StateChange',
      `DIR* FSDirectory.unprotectedRenameTo: failed to rename ${src} to ${dst} because ${why}`,
    );
    return false;
  };

  if (ns.dir.lookup(dst)) return refuse('destination exists');
  if (!ns.dir.lookup(parentOf(dst))) return refuse("destination's parent does not exist");

  verifyLimits(ns, dst);
  verifyQuota(ns.dir.parent(dst), usageOf(inode), inode);

  const timestamp = ns.wall;
  ns.dir.rename(inode, dst, timestamp);
  ns.logEdit({ op: 'OP_RENAME_OLD', src, dst, timestamp, ...rpcIds(call) });
  return true;
}

export function setTimes(ns: Namesystem, path: string, mtime: number, atime: number): void {
  applyTimes(ns.dir.existing(path, `File/Directory ${path} does not exist.`), { mtime, atime });
  ns.logEdit({ op: 'OP_TIMES', path, mtime, atime });
}

export function setReplication(ns: Namesystem, path: string, replication: number): boolean {
  verifyReplication(ns, path, replication);
  const inode = ns.dir.lookup(path);
  if (inode?.kind !== 'file') return false;

  const before = inode.replication;
  const change =
    before === replication
      ? `Replication remains unchanged at ${before} for ${path}`
      : `${before > replication ? 'Decreasing' : 'Increasing'} replication from ${before} to ${replication} for ${path}`;

  const space = (usageOf(inode).space / before) * (replication - before);
  verifyQuota(inode.parent!, { names: 0, space });
  applyReplication(ns, inode, replication);
  ns.log.info('namenode.FSDirectory', change);
  ns.logEdit({ op: 'OP_SET_REPLICATION', path, replication });
  return true;
}

/** @throws IOException for a replication outside the configured range */
export function verifyReplication(ns: Namesystem, path: string, replication: number): void {
  const { minReplication, maxReplication } = ns.settings;
  const text = `Requested replication factor of ${replication}`;
  if (replication > maxReplication) {
    throw ioError(`${text} exceeds maximum of ${maxReplication} for ${path}`);
  }
  if (replication < minReplication) {
    throw ioError(`${text} is less than the required minimum of ${minReplication} for ${path}`);
  }
}

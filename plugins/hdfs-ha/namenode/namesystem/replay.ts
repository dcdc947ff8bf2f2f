/** Applies an edit to the namespace, at startup and on a standby. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { JavaException } from '../../../hadoop-common/api.ts';
import type { ClientProtocol, FileStatus } from '../../protocols/client-protocol.ts';
import { setAcl } from '../acls/acl-protocol.ts';
import { isComplete } from '../blocks/block-info.ts';
import { startBlockRecovery } from '../blocks/block-recovery.ts';
import type { EditOp, EditOpOf } from '../ops/edit-op.ts';
import { createSnapshot, deleteSnapshot, renameSnapshot } from '../snapshots/snapshot-changes.ts';
import { setStoragePolicy } from '../storage-policies/storage-policy-protocol.ts';
import { withoutXAttr, withXAttrs } from '../xattrs/xattr-protocol.ts';
import { verifyLimits } from './directory-operations.ts';
import { ecPolicyByName } from './erasure-protocol.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import {
  addBlockTo,
  applyOwner,
  applyReplication,
  applyTimes,
  closeFile,
  deleteInode,
  onBlockReplayed,
  openFile,
  reopenBlock,
  reopenLastBlock,
  truncateFile,
  updateBlockStamp,
  updateBlocks,
} from './file-changes.ts';
import { appendedBlock, statusOf } from './file-status.ts';
import type { Namesystem } from './namesystem.ts';

/** @throws JavaException if the edit does not match the namespace */
export function replayOp(ns: Namesystem, op: EditOp): void {
  const result = apply(ns, op);
  if ('rpcCallId' in op) ns.retryCache.add(op.rpcClientId, op.rpcCallId, result ?? null);
}

/** Returns the result of the client's call, if it has one, for the retry cache. */
function apply(ns: Namesystem, op: EditOp): unknown {
  switch (op.op) {
    case 'OP_ADD':
      return add(ns, op);
    case 'OP_CLOSE':
      return close(ns, op);
    case 'OP_ADD_BLOCK':
      return addBlock(ns, op);
    case 'OP_UPDATE_BLOCKS':
      return updateBlocks(ns, ns.dir.file(op.path), op.blocks, false);
    case 'OP_APPEND':
      return append(ns, op);
    case 'OP_TRUNCATE':
      return truncate(ns, op);
    case 'OP_MKDIR':
      checkLimits(ns, op.path);
      ns.dir.addDirectory(op.path, op.inodeId, { ...op, mtime: op.timestamp });
      return;
    case 'OP_DELETE':
      deleteInode(ns, ns.dir.existing(op.path), op.timestamp);
      return true;
    case 'OP_RENAME_OLD':
      ns.dir.rename(ns.dir.existing(op.src), op.dst, op.timestamp);
      return true;
    case 'OP_SET_REPLICATION':
      return applyReplication(ns, ns.dir.file(op.path), op.replication);
    case 'OP_SET_PERMISSIONS':
      ns.dir.existing(op.path).mode = op.mode;
      return;
    case 'OP_SET_ACL':
      return setAcl(ns.dir.existing(op.path), op.entries);
    case 'OP_SET_XATTR': {
      const inode = ns.dir.existing(op.path);
      inode.xattrs = withXAttrs(inode, op.xattrs);
      return;
    }
    case 'OP_REMOVE_XATTR': {
      const inode = ns.dir.existing(op.path);
      for (const { name } of op.xattrs) inode.xattrs = withoutXAttr(inode, name);
      return;
    }
    case 'OP_SET_STORAGE_POLICY':
      return setStoragePolicy(ns.dir.existing(op.path), op.policy);
    case 'OP_ENABLE_ERASURE_CODING_POLICY':
      ns.ecPolicies.add(ecPolicyByName(op.policy).id);
      return;
    case 'OP_DISABLE_ERASURE_CODING_POLICY':
      ns.ecPolicies.delete(ecPolicyByName(op.policy).id);
      return;
    case 'OP_SET_OWNER':
      return applyOwner(ns.dir.existing(op.path), op);
    case 'OP_TIMES':
      return applyTimes(ns.dir.existing(op.path), op);
    case 'OP_SET_QUOTA':
      ns.dir.directory(op.path).quota = { names: op.names, space: op.space };
      return;
    case 'OP_GET_DELEGATION_TOKEN':
    case 'OP_RENEW_DELEGATION_TOKEN':
      return ns.tokens.add(op);
    case 'OP_CANCEL_DELEGATION_TOKEN':
      return ns.tokens.remove(op);
    case 'OP_REASSIGN_LEASE': {
      const file = ns.dir.file(op.path);
      ns.leases.reassign(file.id, op.newHolder);
      if (file.writer) file.writer.clientName = op.newHolder;
      return;
    }
    case 'OP_CREATE_SNAPSHOT':
      return createSnapshot(ns, op);
    case 'OP_DELETE_SNAPSHOT':
      return deleteSnapshot(ns, op);
    case 'OP_RENAME_SNAPSHOT':
      return renameSnapshot(ns, op);
    case 'OP_ALLOW_SNAPSHOT':
      return ns.dir.snapshots.allow(ns.dir.directory(op.path));
    case 'OP_DISALLOW_SNAPSHOT':
      return ns.dir.snapshots.disallow(ns.dir.directory(op.path));
    case 'OP_SET_GENSTAMP_V2':
      ns.generationStamp = op.stamp;
      return;
    case 'OP_ALLOCATE_BLOCK_ID':
      if (op.blockId < 0) ns.lastGroupId = op.blockId;
      else ns.lastBlockId = op.blockId;
      return;
    case 'OP_ROLLING_UPGRADE_START':
      return ns.upgrade.follow(op.timeMs);
    case 'OP_ROLLING_UPGRADE_FINALIZE':
      return ns.upgrade.finalize();
    case 'OP_START_LOG_SEGMENT':
    case 'OP_END_LOG_SEGMENT':
      return;
  }
}

/** Checks an edit against this NameNode's limits. A violation makes a standby exit, but is only logged at startup. */
function checkLimits(ns: Namesystem, path: string): void {
  try {
    verifyLimits(ns, path);
  } catch (error) {
    if (!(error instanceof JavaException) || ns.context.state() !== 'initializing') throw error;
    const check =
      error.javaClass === HDFS_EXCEPTION.directoryFull ? 'MaxDirItems' : 'MaxComponentLength';
    ns.log.error('namenode.NameNode', `FSDirectory.verify${check}: ${error.message}`);
  }
}

function add(ns: Namesystem, op: EditOpOf<'OP_ADD'>): FileStatus {
  const old = ns.dir.lookup(op.path);
  if (old && op.overwrite) deleteInode(ns, old, op.mtime);
  checkLimits(ns, op.path);
  const file = ns.dir.addFile(op.path, op.inodeId, op);
  openFile(ns, file, op);
  updateBlocks(ns, file, op.blocks, false);
  return statusOf(file, '');
}

function close(ns: Namesystem, op: EditOpOf<'OP_CLOSE'>): void {
  const file = ns.dir.file(op.path);
  file.mtime = op.mtime;
  file.atime = op.atime;
  updateBlocks(ns, file, op.blocks, true);
  if (!file.writer) throw ioError(`File is not under construction: ${op.path}`);
  closeFile(ns, file);
}

function addBlock(ns: Namesystem, op: EditOpOf<'OP_ADD_BLOCK'>): void {
  const file = ns.dir.file(op.path);
  const last = file.blocks.at(-1);

  if (op.penultimateBlock) {
    if (last?.id !== op.penultimateBlock.id || last.stamp !== op.penultimateBlock.stamp) {
      throw ioError(
        `Mismatched block IDs or generation stamps for the old last block of file ${op.path}`,
      );
    }
    updateBlockStamp(ns, last, op.penultimateBlock);
    if (!isComplete(last)) {
      ns.blocks.complete(last);
      onBlockReplayed(ns, last);
    }
  }
  onBlockReplayed(ns, addBlockTo(ns, file, op.lastBlock));
}

function append(ns: Namesystem, op: EditOpOf<'OP_APPEND'>): ReturnType<ClientProtocol['append']> {
  const file = ns.dir.file(op.path);
  openFile(ns, file, op);
  const last = op.newBlock ? null : reopenLastBlock(ns, file);
  return { lastBlock: last && appendedBlock(ns, file, last), status: statusOf(file, '') };
}

function truncate(ns: Namesystem, op: EditOpOf<'OP_TRUNCATE'>): boolean {
  const file = ns.dir.file(op.path);
  const { last, onBoundary, lastLength } = truncateFile(ns, file, op.newLength, op.timestamp);
  if (last && op.truncateBlock) {
    openFile(ns, file, op);
    reopenBlock(ns, last);
    last.truncateTo = lastLength;
    startBlockRecovery(ns.blocks, last, op.truncateBlock.stamp);
  }
  return onBoundary;
}

/** Opens files for writing: `FSDirWriteFileOp.startFile`, `FSDirAppendOp`, `FSDirTruncateOp`. */

import { recordRefusal } from '../../../../core/plugin/internal.ts';
import { hadoopIllegalArgument, ioError } from '../../../../core/stdlib/java/index.ts';
import { JAVA, JavaException, type RpcCall } from '../../../hadoop-common/api.ts';
import { blockName } from '../../protocols/block-names.ts';
import type { ClientProtocol, FileStatus } from '../../protocols/client-protocol.ts';
import { isComplete, plainBlock } from '../blocks/block-info.ts';
import { startBlockRecovery } from '../blocks/block-recovery.ts';
import type { EditOpOf } from '../ops/edit-op.ts';
import {
  addModeBits,
  createAncestors,
  permissionsFor,
  rpcIds,
  verifyLimits,
  verifyReplication,
} from './directory-operations.ts';
import { HDFS_EXCEPTION } from './exceptions.ts';
import {
  deleteAndCount,
  openFile,
  reopenBlock,
  reopenLastBlock,
  truncateFile,
} from './file-changes.ts';
import { appendedBlock, statusOf } from './file-status.ts';
import { ecPolicyId, lengthOf } from './inode.ts';
import { noteRefusedJobHistory } from './job-history-note.ts';
import { leaseRefusal, recoverLease } from './lease-recovery.ts';
import type { Namesystem } from './namesystem.ts';
import { checkAccess } from './permission-checker.ts';
import { ONE_INODE_USAGE, verifyQuota } from './quotas.ts';

type Params<M extends keyof ClientProtocol> = Parameters<ClientProtocol[M]>[0];

export function create(ns: Namesystem, call: RpcCall, params: Params<'create'>): FileStatus {
  const { src, clientName, overwrite, replication, blockSize } = params;
  const minimum = ns.settings.minBlockSize;
  if (blockSize < minimum) {
    throw ioError(
      `Specified block size is less than configured minimum value (dfs.namenode.fs-limits.min-block-size): ${blockSize} < ${minimum}`,
    );
  }

  verifyReplication(ns, src, replication);
  checkAccess(ns, call, src, { ancestor: 'WRITE' });
  noteRefusedJobHistory(ns, call, src);

  const old = ns.dir.lookup(src);
  if (old?.kind === 'directory') {
    throw new JavaException(HDFS_EXCEPTION.fileExists, `${src} already exists as a directory`);
  }

  if (overwrite) checkAccess(ns, call, src, { self: 'WRITE' });
  if (!old && !params.createParent) ns.dir.parent(src);

  if (old && !overwrite) {
    recoverLease(ns, 'CREATE_FILE', old, { src, holder: clientName, machine: call.address });
    throw new JavaException(
      HDFS_EXCEPTION.fileExists,
      `${src} for client ${call.address} already exists`,
    );
  }

  const mtime = ns.wall;
  if (old) deleteAndCount(ns, old, mtime);
  createAncestors(ns, call.user, src, addModeBits(params, 'file', 0o111));
  verifyLimits(ns, src);
  // Overwriting an existing file uses no additional name quota.
  if (!old) verifyQuota(ns.dir.parent(src), ONE_INODE_USAGE);

  const parent = ns.dir.parent(src);
  const op: EditOpOf<'OP_ADD'> = {
    op: 'OP_ADD',
    permissions: permissionsFor(ns, parent, call.user, params, 'file'),
    inodeId: ns.dir.nextInodeId(),
    path: src,
    replication: -ecPolicyId(parent) || replication,
    mtime,
    atime: mtime,
    blockSize,
    blocks: [],
    clientName,
    clientMachine: call.address,
    overwrite,
    ...rpcIds(call),
  };
  const file = ns.dir.addFile(src, op.inodeId, op);
  openFile(ns, file, op);
  ns.counts.created += 1;
  ns.logEdit(op);
  return statusOf(file, '');
}

type Appended = ReturnType<ClientProtocol['append']>;

export function append(ns: Namesystem, call: RpcCall, params: Params<'append'>): Appended {
  const { src, clientName, newBlock = false } = params;
  checkAccess(ns, call, src, { self: 'WRITE' });

  const file = ns.dir.existing(
    src,
    `Failed to append to non-existent file ${src} for client ${call.address}`,
  );
  if (file.kind === 'directory') {
    throw new JavaException(
      HDFS_EXCEPTION.fileExists,
      `Cannot append to directory ${src}; already exists as a directory.`,
    );
  }

  if (file.ecPolicy && !newBlock) {
    const hint = 'Use NEW_BLOCK create flag while appending file.';
    const text = `Append on EC file without new block is not supported. ${hint}`;
    throw new JavaException(JAVA.unsupported, text);
  }

  recoverLease(ns, 'APPEND_FILE', file, { src, holder: clientName, machine: call.address });
  const last = file.blocks.at(-1);
  if (last?.state === 'COMMITTED') {
    throw new JavaException(
      JAVA.retriable,
      `${HDFS_EXCEPTION.notReplicatedYet}: append: lastBlock=${blockName(last)} of src=${src} is COMMITTED but not yet COMPLETE.`,
    );
  }

  const enough = Math.min(ns.settings.minReplication, ns.blocks.datanodes.live.length);
  if (last && isComplete(last) && ns.blocks.count(last).live < enough) {
    throw ioError(
      `append: lastBlock=${blockName(last)} of src=${src} is not sufficiently replicated yet.`,
    );
  }

  if (last && !newBlock) {
    const space = (file.blockSize - last.bytes) * file.replication;
    verifyQuota(file.parent!, { names: 0, space });
  }

  const writer = { clientName, clientMachine: call.address };
  openFile(ns, file, writer);
  const reopened = newBlock ? last : reopenLastBlock(ns, file);
  ns.logEdit({ op: 'OP_APPEND', path: src, ...writer, newBlock, ...rpcIds(call) });

  return {
    lastBlock: reopened ? appendedBlock(ns, file, reopened) : null,
    status: statusOf(file, ''),
  };
}

/** Truncates a file. Returns true if that is done, or false if a block recovery must still cut the last block. */
export function truncate(ns: Namesystem, call: RpcCall, params: Params<'truncate'>): boolean {
  const { src, clientName, newLength } = params;
  if (newLength < 0) {
    throw hadoopIllegalArgument(`Cannot truncate to a negative file size: ${newLength}.`);
  }

  checkAccess(ns, call, src, { self: 'WRITE' });
  const file = ns.dir.file(src);
  if (file.ecPolicy) {
    const text = `Cannot truncate file with striped block ${src}`;
    throw new JavaException(JAVA.unsupported, text);
  }

  const claim = { src, holder: clientName, machine: call.address };
  const last = file.blocks.at(-1);
  if (last?.truncateTo != null && last.state === 'UNDER_RECOVERY') {
    if (lengthOf(file) - last.bytes + last.truncateTo === newLength) return false;
    const why = `${src} is being truncated.`;
    throw new JavaException(
      HDFS_EXCEPTION.alreadyBeingCreated,
      leaseRefusal('TRUNCATE_FILE', claim, why),
    );
  }

  recoverLease(ns, 'TRUNCATE_FILE', file, claim);
  const length = lengthOf(file);
  if (length === newLength) return true;
  if (length < newLength) {
    const text = `Cannot truncate to a larger file size. Current size: ${length}, truncate size: ${newLength}.`;
    throw hadoopIllegalArgument(text);
  }
  if (file.blocks.some((block) => ns.dir.snapshots.has(block))) {
    const text = recordRefusal(ns.sys, 'NameNode', 'truncating a file that is in a snapshot');
    throw new JavaException(JAVA.unsupported, text);
  }

  const timestamp = ns.wall;
  const cut = truncateFile(ns, file, newLength, timestamp);
  const writer = { clientName, clientMachine: call.address };

  let truncateBlock = null;
  if (cut.last && !cut.onBoundary) {
    openFile(ns, file, writer);
    reopenBlock(ns, cut.last);
    cut.last.truncateTo = cut.lastLength;
    const stamp = ns.nextStamp();
    truncateBlock = { ...plainBlock(cut.last), stamp };
    startBlockRecovery(ns.blocks, cut.last, stamp);
  }

  const fields = { path: src, ...writer, newLength, timestamp, truncateBlock };
  ns.logEdit({ op: 'OP_TRUNCATE', ...fields, ...rpcIds(call) });
  return cut.onBoundary;
}

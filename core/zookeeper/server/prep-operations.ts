/**
 * Validates single write operations. The order of the checks decides which error a client gets. Each operation
 * edits the draft and returns a transaction.
 */

import { Code } from '../protocol/codes.ts';
import { decodeUtf8, JuteError, JuteReader } from '../protocol/jute.ts';
import { type MultiOperation, readOperation as readMultiOperation } from '../protocol/multi.ts';
import { Op, Perm } from '../protocol/opcodes.ts';
import {
  type PathVersionRequest,
  SetAclRequest,
  type SetDataRequest,
} from '../protocol/requests.ts';
import type { SingleTxn } from '../protocol/txn.ts';
import { ownerKind } from '../tree/ephemeral-owner.ts';
import { isSpecialPath, parentOf } from '../tree/path.ts';
import type { PendingNode } from './pending-tree.ts';
import { nextVersion, type PrepContext } from './prep-context.ts';
import { prepareCreate } from './prep-create.ts';
import { KeeperError } from './request.ts';

export type WriteOperation =
  | MultiOperation
  | { readonly type: typeof Op.setACL; readonly request: SetAclRequest }
  | { readonly type: typeof Op.deleteContainer; readonly path: string };

/** Decodes the body of a write, except multi. @throws JuteError */
export function readOperation(type: number, body: Uint8Array): WriteOperation {
  if (type === Op.deleteContainer) return { type, path: decodeUtf8(body) };
  const input = new JuteReader(body);
  if (type === Op.setACL) return { type, request: SetAclRequest.read(input) };
  return readMultiOperation(input, type);
}

/** @throws KeeperError with the error for the client */
export function prepareOperation(context: PrepContext, operation: WriteOperation): SingleTxn {
  switch (operation.type) {
    case Op.create:
    case Op.create2:
    case Op.createContainer:
    case Op.createTTL:
      return prepareCreate(context, operation);
    case Op.delete:
      return prepareDelete(context, operation.request);
    case Op.setData:
      return prepareSetData(context, operation.request);
    case Op.setACL:
      return prepareSetAcl(context, operation.request);
    case Op.check:
      return prepareCheck(context, operation.request);
    case Op.deleteContainer:
      return prepareDeleteContainer(context, operation.path);
    default:
      throw new JuteError(`a read cannot be prepared: ${operation.type}`);
  }
}

function prepareDelete(context: PrepContext, { path, version }: PathVersionRequest): SingleTxn {
  context.checkSession();
  const parent = parentForDelete(context, path);
  context.requirePermission(parent.acl, Perm.delete, path);
  const node = context.requireNode(path);
  nextVersion(node.stat.version, version, path);
  if (node.childCount > 0) throw new KeeperError(Code.notEmpty, path);
  context.draft.delete(path);
  return { type: Op.delete, path };
}

/** Deletes an expired container or TTL node if it is still childless. Only the server (session 0) may request this. */
function prepareDeleteContainer(context: PrepContext, path: string): SingleTxn {
  if (context.header.clientId !== 0n) throw new KeeperError(Code.badArguments, path);
  parentForDelete(context, path);
  const node = context.requireNode(path);
  if (node.childCount > 0) throw new KeeperError(Code.notEmpty, path);
  if (ownerKind(node.stat.ephemeralOwner) === 'session') {
    throw new KeeperError(Code.badVersion, path);
  }
  context.draft.delete(path);
  return { type: Op.deleteContainer, path };
}

function parentForDelete(context: PrepContext, path: string): PendingNode {
  if (!path.includes('/') || path.includes('\0') || isSpecialPath(path)) {
    throw new KeeperError(Code.badArguments, path);
  }
  return context.requireNode(parentOf(path));
}

function prepareSetData(context: PrepContext, request: SetDataRequest): SingleTxn {
  const { path, data } = request;
  context.checkSession();
  context.checkPath(path);
  const node = context.requireNode(path);
  context.requirePermission(node.acl, Perm.write, path);
  context.checkQuotaNode(path, data);
  context.checkQuota(path, (data?.length ?? 0) - (node.data?.length ?? 0), 0);
  const version = nextVersion(node.stat.version, request.version, path);
  const { zxid, time } = context.header;
  context.draft.change(path, { data, stat: { version, mzxid: zxid, mtime: time } });
  return { type: Op.setData, path, data, version };
}

function prepareSetAcl(context: PrepContext, request: SetAclRequest): SingleTxn {
  const { path } = request;
  context.checkSession();
  context.checkPath(path);
  const acl = context.resolveAcl(request.acl, path);
  const node = context.requireNode(path);
  context.requirePermission(node.acl, Perm.admin, path);
  const version = nextVersion(node.stat.aversion, request.version, path);
  context.draft.change(path, { acl, stat: { aversion: version } });
  return { type: Op.setACL, path, acl, version };
}

function prepareCheck(context: PrepContext, { path, version }: PathVersionRequest): SingleTxn {
  context.checkSession();
  context.checkPath(path);
  const node = context.requireNode(path);
  context.requirePermission(node.acl, Perm.read, path);
  return { type: Op.check, path, version: nextVersion(node.stat.version, version, path) };
}

/** `FSEditLogOp`: a table of all operations with their codes from `FSEditLogOpCodes` and fields. */

import { hash } from 'node:crypto';
import { allocateBytes } from '../../../../core/plugin/internal.ts';
import type { EditRecord } from '../../../journalnode/api.ts';
import { ACL_TYPES, type AclEntry, type ModeAndAcl } from '../../protocols/acl.ts';
import { DataInput, DataOutput } from './data-stream.ts';
import {
  type Field,
  flag,
  int,
  list,
  long,
  nullable,
  type StructOf,
  short,
  struct,
  text,
} from './field.ts';

/** `FsPermission.ACL_BIT`: set in an encoded mode if ACL entries follow it. */
const ACL_BIT = 1 << 12;

const aclType: Field<AclEntry['type']> = {
  write: (out, type) => out.byte(ACL_TYPES.indexOf(type)),
  read: (input) => ACL_TYPES[input.byte()]!,
};
const aclField: Field<readonly AclEntry[]> = list(
  struct({ isDefault: flag, type: aclType, name: text, permission: short }),
);

export interface PermissionStatus extends ModeAndAcl {
  readonly owner: string;
  readonly group: string;
}

export const permissionStatus: Field<PermissionStatus> = {
  write(out, { owner, group, mode, acl }) {
    out.text(owner);
    out.text(group);
    out.short(acl ? mode | ACL_BIT : mode);
    if (acl) aclField.write(out, acl);
  },
  read(input) {
    const names = { owner: input.text(), group: input.text() };
    const mode = input.short();
    if ((mode & ACL_BIT) === 0) return { ...names, mode };
    return { ...names, mode: mode & ~ACL_BIT, acl: aclField.read(input) };
  },
};

/** `Block` in edits and images. */
export const blockField = struct({ id: long, bytes: long, stamp: long });

/** `XAttr` in edits and images. */
export const xattrList = list(struct({ name: text, value: text }));

/** `RpcConstants.DUMMY_CLIENT_ID` and `INVALID_CALL_ID`, for operations without retries. */
export const NO_RPC = { rpcClientId: '', rpcCallId: -2 } as const;

const rpc = { rpcClientId: text, rpcCallId: int };
export type RpcIds = StructOf<typeof rpc>;

const file = {
  inodeId: long,
  path: text,
  replication: short,
  mtime: long,
  atime: long,
  blockSize: long,
  blocks: list(blockField),
  permissions: permissionStatus,
};

/** `DelegationTokenIdentifier` */
export const tokenFields = {
  kind: text,
  owner: text,
  renewer: text,
  issuedMs: long,
  maxMs: long,
  sequence: int,
};

const OPERATIONS = {
  OP_ADD: {
    code: 0,
    fields: { ...file, clientName: text, clientMachine: text, overwrite: flag, ...rpc },
  },
  OP_RENAME_OLD: { code: 1, fields: { src: text, dst: text, timestamp: long, ...rpc } },
  OP_DELETE: { code: 2, fields: { path: text, timestamp: long, ...rpc } },
  OP_MKDIR: {
    code: 3,
    fields: { inodeId: long, path: text, timestamp: long, permissions: permissionStatus },
  },
  OP_SET_REPLICATION: { code: 4, fields: { path: text, replication: short } },
  OP_SET_PERMISSIONS: { code: 7, fields: { path: text, mode: short } },
  OP_SET_OWNER: {
    code: 8,
    fields: { path: text, owner: nullable(text), group: nullable(text) },
  },
  OP_CLOSE: { code: 9, fields: file },
  /** -1 keeps a time unchanged. */
  OP_TIMES: { code: 13, fields: { path: text, mtime: long, atime: long } },
  /** The new limits; -1 means no limit. */
  OP_SET_QUOTA: { code: 14, fields: { path: text, names: long, space: long } },
  OP_GET_DELEGATION_TOKEN: { code: 18, fields: { ...tokenFields, expiryMs: long } },
  OP_RENEW_DELEGATION_TOKEN: { code: 19, fields: { ...tokenFields, expiryMs: long } },
  OP_CANCEL_DELEGATION_TOKEN: { code: 20, fields: tokenFields },
  OP_REASSIGN_LEASE: { code: 22, fields: { leaseHolder: text, path: text, newHolder: text } },
  OP_END_LOG_SEGMENT: { code: 23, fields: {} },
  OP_START_LOG_SEGMENT: { code: 24, fields: {} },
  OP_UPDATE_BLOCKS: { code: 25, fields: { path: text, blocks: list(blockField), ...rpc } },
  OP_CREATE_SNAPSHOT: { code: 26, fields: { path: text, name: text, mtime: long, ...rpc } },
  OP_DELETE_SNAPSHOT: { code: 27, fields: { path: text, name: text, mtime: long, ...rpc } },
  OP_RENAME_SNAPSHOT: {
    code: 28,
    fields: { path: text, oldName: text, newName: text, mtime: long, ...rpc },
  },
  OP_ALLOW_SNAPSHOT: { code: 29, fields: { path: text } },
  OP_DISALLOW_SNAPSHOT: { code: 30, fields: { path: text } },
  OP_SET_GENSTAMP_V2: { code: 31, fields: { stamp: long } },
  OP_ALLOCATE_BLOCK_ID: { code: 32, fields: { blockId: long } },
  OP_ADD_BLOCK: {
    code: 33,
    fields: { path: text, penultimateBlock: nullable(blockField), lastBlock: blockField },
  },
  /** The complete new ACL; empty if the ACL was removed. */
  OP_SET_ACL: { code: 40, fields: { path: text, entries: aclField } },
  OP_ROLLING_UPGRADE_START: { code: 41, fields: { timeMs: long } },
  OP_ROLLING_UPGRADE_FINALIZE: { code: 42, fields: { timeMs: long } },
  OP_SET_XATTR: { code: 43, fields: { path: text, xattrs: xattrList, ...rpc } },
  OP_REMOVE_XATTR: { code: 44, fields: { path: text, xattrs: xattrList, ...rpc } },
  /** The id of the policy; 0 for none. */
  OP_SET_STORAGE_POLICY: { code: 45, fields: { path: text, policy: short } },
  OP_TRUNCATE: {
    code: 46,
    fields: {
      path: text,
      clientName: text,
      clientMachine: text,
      newLength: long,
      timestamp: long,
      /** The last block with its new generation stamp; null if the file is truncated at a block boundary. */
      truncateBlock: nullable(blockField),
      ...rpc,
    },
  },
  OP_APPEND: {
    code: 47,
    fields: { path: text, clientName: text, clientMachine: text, newBlock: flag, ...rpc },
  },
  OP_ENABLE_ERASURE_CODING_POLICY: { code: 50, fields: { policy: text, ...rpc } },
  OP_DISABLE_ERASURE_CODING_POLICY: { code: 51, fields: { policy: text, ...rpc } },
} as const;

export type EditOpName = keyof typeof OPERATIONS;

export type EditOpOf<N extends EditOpName> = { readonly op: N } & StructOf<
  (typeof OPERATIONS)[N]['fields']
>;

export type EditOp = { [N in EditOpName]: EditOpOf<N> }[EditOpName];

interface Codec {
  readonly op: EditOpName;
  readonly code: number;
  readonly body: Field<Readonly<Record<string, unknown>>>;
}

const CODECS: readonly Codec[] = Object.entries(OPERATIONS).map(([op, { code, fields }]) => ({
  op: op as EditOpName,
  code,
  body: struct(fields),
}));
const BY_NAME = new Map(CODECS.map((codec) => [codec.op, codec]));
const BY_CODE = new Map(CODECS.map((codec) => [codec.code, codec]));

/** @param out a buffer that the caller can reuse across operations */
export function encodeOp(op: EditOp, txid: number, out = new DataOutput()): EditRecord {
  const codec = BY_NAME.get(op.op)!;
  codec.body.write(out, op);
  return { opcode: codec.code, txid, body: out.take() };
}

export function decodeOp(record: EditRecord): EditOp | undefined {
  const codec = BY_CODE.get(record.opcode);
  if (!codec) return undefined;
  return { op: codec.op, ...codec.body.read(new DataInput(record.body)) } as EditOp;
}

/** A short digest that identifies an operation in the trace. */
export function recordDigest({ opcode, txid, body }: EditRecord): string {
  const head = `${opcode} ${txid} `;
  const bytes = allocateBytes(head.length + body.length);
  for (let at = 0; at < head.length; at++) bytes[at] = head.charCodeAt(at);
  bytes.set(body, head.length);
  return hash('sha1', bytes).slice(0, 8);
}

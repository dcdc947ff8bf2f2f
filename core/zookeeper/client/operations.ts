/** Converts arguments to protocol records and validates them like the Java client. */

import { Code } from '../protocol/codes.ts';
import { decodeUtf8, encodeUtf8, JuteError, type JuteWriter } from '../protocol/jute.ts';
import type { MultiOperation, MultiResult } from '../protocol/multi.ts';
import { CreateMode, Op } from '../protocol/opcodes.ts';
import { type Acl, OPEN_ACL, type Stat } from '../protocol/records.ts';
import { CreateRequest, CreateTtlRequest } from '../protocol/requests.ts';
import { MAX_TTL_MS } from '../tree/ephemeral-owner.ts';
import { KeeperException } from './keeper-exception.ts';
import { PathError, validatePath, withChroot, withoutChroot } from './paths.ts';

/** The kind of a new znode. */
export type Mode = keyof typeof CreateMode;
/** The data of a znode: bytes, text (as UTF-8) or none. */
export type Data = Uint8Array | string | null;

export interface CreateOptions {
  /** Default: `persistent`. */
  readonly mode?: Mode;
  /** Default: `OPEN_ACL`. */
  readonly acl?: readonly Acl[];
  /** The znode's time to live. Required for the two TTL modes. */
  readonly ttlMs?: number;
}

/**
 * An operation of a {@link ZooKeeper.multi}. Its first key determines the operation type. An ephemeral znode is
 * `{ create: path, options: { mode: 'ephemeral' } }`.
 */
export type MultiOp =
  | { readonly create: string; readonly data?: Data; readonly options?: CreateOptions }
  | { readonly delete: string; readonly version?: number }
  | { readonly set: string; readonly data: Data; readonly version?: number }
  | { readonly check: string; readonly version: number };

/** `path` for a create, `stat` for a set. */
export type MultiOpResult = { readonly path?: string; readonly stat?: Stat };

/** An operation of `multiRead`. */
export type ReadOp = { readonly get: string } | { readonly children: string };

/** The result of a `get`, of `children`, or of a read that failed. */
export type ReadOpResult =
  NodeData | { readonly children: readonly string[] } | { readonly error: KeeperException };

export interface ServerChange {
  /** One line for each new or changed server: `server.4=m4:2888:3888;2181`. */
  readonly joining?: readonly string[];
  /** The IDs of the servers to remove. */
  readonly leaving?: readonly (string | number)[];
  /** The complete new list of servers, instead of `joining` and `leaving`. */
  readonly members?: readonly string[];
  /** The expected version of the current configuration. Default: any. */
  readonly fromVersion?: bigint;
}

export interface NodeData {
  /** Null if the znode has no data. */
  readonly data: Uint8Array | null;
  /** The data as UTF-8, empty if there is none. */
  readonly text: string;
  /** Its versions, times and owner. */
  readonly stat: Stat;
}

/** Writes the body of a create request. @throws PathError, KeeperException InvalidACL */
export function writeCreate(
  chroot: string,
  path: string,
  data: Data,
  options: CreateOptions,
): (output: JuteWriter) => void {
  const record = createRecord(chroot, path, data, options);
  const ttlMs = ttlOf(options);
  if (ttlMs === undefined) return (output) => CreateRequest.write(output, record);
  return (output) => CreateTtlRequest.write(output, { ...record, ttlMs });
}

/** Validates the TTL for the mode. @throws PathError with Java's message */
function ttlOf({ mode = 'persistent', ttlMs }: CreateOptions): bigint | undefined {
  if (!mode.endsWith('WithTtl')) {
    if (ttlMs === undefined) return undefined;
    const name = mode.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();
    throw new PathError(`ttl not valid for mode: ${name}`);
  }
  if (ttlMs !== undefined && ttlMs > 0 && ttlMs <= MAX_TTL_MS) return BigInt(ttlMs);
  throw new PathError(`ttl must be positive and cannot be larger than: ${MAX_TTL_MS}`);
}

function createRecord(
  chroot: string,
  path: string,
  data: Data,
  options: CreateOptions,
): CreateRequest {
  const mode = options.mode ?? 'persistent';
  validatePath(path, mode.toLowerCase().includes('sequential'));
  validateAcl(options.acl);

  return {
    path: withChroot(chroot, path),
    data: dataToBytes(data),
    acl: options.acl ?? OPEN_ACL,
    flags: CreateMode[mode],
  };
}

/** @throws PathError, KeeperException InvalidACL */
export function multiOperation(chroot: string, op: MultiOp): MultiOperation {
  if ('create' in op) {
    const request = createRecord(chroot, op.create, op.data ?? null, op.options ?? {});
    const ttlMs = ttlOf(op.options ?? {});
    if (ttlMs !== undefined) return { type: Op.createTTL, request: { ...request, ttlMs } };
    return { type: op.options?.mode === 'container' ? Op.createContainer : Op.create, request };
  }

  const path = operationPath(op);
  validatePath(path);
  const [serverPath, version] = [withChroot(chroot, path), op.version ?? -1];

  if ('set' in op) {
    return { type: Op.setData, request: { path: serverPath, data: dataToBytes(op.data), version } };
  }
  return { type: 'delete' in op ? Op.delete : Op.check, request: { path: serverPath, version } };
}

/** @throws KeeperException of the first failed operation, with all results */
export function multiResults(
  chroot: string,
  operations: readonly MultiOp[],
  results: readonly MultiResult[],
): readonly MultiOpResult[] {
  checkResultCount(operations, results);
  for (const [i, result] of results.entries()) {
    if (result.type !== Op.error || result.code === Code.ok) continue;
    const operation = operations[i];
    throw new KeeperException(result.code, operation && operationPath(operation), results);
  }

  return results.map((result) => ({
    ...('path' in result && { path: withoutChroot(chroot, result.path) }),
    ...('stat' in result && { stat: result.stat }),
  }));
}

/** @throws PathError */
export function readOperation(chroot: string, op: ReadOp): MultiOperation {
  const path = 'get' in op ? op.get : op.children;
  validatePath(path);
  const request = { path: withChroot(chroot, path), watch: false };
  return { type: 'get' in op ? Op.getData : Op.getChildren, request };
}

export function readResults(
  operations: readonly ReadOp[],
  results: readonly MultiResult[],
): readonly ReadOpResult[] {
  checkResultCount(operations, results);
  return results.map((result, i) => readResult(operations[i] as ReadOp, result));
}

/** @throws JuteError */
function checkResultCount(operations: readonly unknown[], results: readonly unknown[]): void {
  if (operations.length === results.length) return;
  throw new JuteError(`${results.length} results of ${operations.length} operations`);
}

function readResult(op: ReadOp, result: MultiResult): ReadOpResult {
  if ('children' in result) return { children: result.children };
  if ('data' in result) return withText(result);
  const code = 'code' in result ? result.code : Code.marshallingError;
  return { error: new KeeperException(code, 'get' in op ? op.get : op.children) };
}

/** Returns the node's data and Stat, plus the data decoded as UTF-8. */
export function withText({ data, stat }: Omit<NodeData, 'text'>): NodeData {
  return { data, stat, text: data ? decodeUtf8(data) : '' };
}

/** Rejects an empty ACL before sending, as the Java client does. */
export function validateAcl(acl: readonly Acl[] | undefined): void {
  if (acl?.length === 0) throw new KeeperException(Code.invalidAcl);
}

/** The opcode of a create in this mode. */
export function createOp(mode: Mode = 'persistent') {
  if (mode === 'container') return Op.createContainer;
  return mode.endsWith('WithTtl') ? Op.createTTL : Op.create2;
}

export function dataToBytes(data: Data): Uint8Array | null {
  return typeof data === 'string' ? encodeUtf8(data) : data;
}

export function operationPath(op: MultiOp): string {
  if ('create' in op) return op.create;
  if ('delete' in op) return op.delete;
  return 'set' in op ? op.set : op.check;
}

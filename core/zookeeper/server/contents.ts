/**
 * Traces the changes that each transaction makes, with checksums instead of data, if the `contents` hook is
 * enabled. Invariants replay these changes on a model tree and check every reply against that tree.
 */

import type { System } from '../../simulator/host/system.ts';
import { decodeUtf8 } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import { type Acl, OPEN_ACL } from '../protocol/records.ts';
import type { CreateTxn, Txn } from '../protocol/txn.ts';
import { traceOf } from '../trace.ts';
import { crc32 } from '../tree/checksum.ts';
import type { Request } from './request.ts';

export const CONTENTS_HOOK = 'contents';

/** One change made by a transaction, as recorded in a trace event. */
export type Change =
  | {
      readonly create: string;
      readonly data: string | null;
      readonly length: number;
      /** The quota limits, if the znode is a `zookeeper_limits` node. */
      readonly limits?: string;
      readonly mode: 'persistent' | 'ephemeral' | 'container' | 'ttl';
      readonly ttlMs?: number;
      /** Entries such as `31:digest:user:…`; absent if everyone has all permissions. */
      readonly acl?: readonly string[];
    }
  | { readonly delete: string }
  | {
      readonly set: string;
      readonly data: string | null;
      readonly length: number;
      readonly limits?: string;
      readonly version: number;
    }
  | { readonly setAcl: string; readonly acl?: readonly string[]; readonly version: number }
  | { readonly check: string }
  | { readonly openSession: number }
  | { readonly closeSession: readonly string[] }
  /** Error code and index of the failed operation (0 unless it is a multi). */
  | { readonly refused: number; readonly at: number };

/** Returns the checksum that trace events carry in place of a znode's data, or null if there is no data. */
export function dataDigest(data: Uint8Array | null): string | null {
  return data === null ? null : crc32(data).toString(16);
}

/** Returns the `acl` field for a trace event, or no field if the ACL is open to everyone. */
export function aclTexts(acl: readonly Acl[] | null): { readonly acl?: readonly string[] } {
  const texts = (acl ?? []).map(({ perms, scheme, id }) => `${perms}:${scheme}:${id}`);
  return texts.join() === OPEN_TEXT ? {} : { acl: texts };
}

const OPEN_TEXT = OPEN_ACL.map(({ perms, scheme, id }) => `${perms}:${scheme}:${id}`).join();

/** Returns the `limits` field for a trace event, or no field unless the znode holds quota limits. */
export function limitsText(path: string, data: Uint8Array | null): { readonly limits?: string } {
  if (!path.startsWith('/zookeeper/quota/') || !path.endsWith('/zookeeper_limits')) return {};
  return { limits: decodeUtf8(data ?? new Uint8Array(0)) };
}

/** @param enforcesQuota whether the server rejects writes that exceed a hard limit */
export function traceContents(sys: System, { header, txn }: Request, enforcesQuota: boolean): void {
  if (header === undefined || txn === undefined || !sys.hook(CONTENTS_HOOK)) return;
  const { zxid, clientId, cxid, time } = header;
  const changes = JSON.stringify(changesOf(txn));
  const quotas = enforcesQuota ? 1 : 0;
  traceOf(sys).observe('zookeeper/contents', {
    zxid,
    session: clientId,
    cxid,
    time,
    quotas,
    changes,
  });
}

function changesOf(txn: Txn): Change[] {
  switch (txn.type) {
    case Op.multi: {
      const at = txn.txns.findIndex(({ type }) => type === Op.error);
      const refusal = txn.txns[at];
      if (refusal?.type === Op.error) return [{ refused: refusal.err, at }];
      return txn.txns.flatMap(changesOf);
    }
    case Op.create:
    case Op.create2:
      return [created(txn, txn.ephemeral ? 'ephemeral' : 'persistent')];
    case Op.createContainer:
      return [created(txn, 'container')];
    case Op.createTTL:
      return [created(txn, 'ttl', Number(txn.ttlMs))];
    case Op.delete:
    case Op.deleteContainer:
      return [{ delete: txn.path }];
    case Op.setData:
    case Op.reconfig: {
      const { path, data, version } = txn;
      return [{ set: path, ...written(path, data), version }];
    }
    case Op.setACL:
      return [{ setAcl: txn.path, ...aclTexts(txn.acl), version: txn.version }];
    case Op.check:
      return [{ check: txn.path }];
    case Op.createSession:
      return [{ openSession: txn.timeoutMs }];
    case Op.closeSession:
      return [{ closeSession: txn.paths }];
    case Op.error:
      return [{ refused: txn.err, at: 0 }];
  }
}

function created(
  { path, data, acl }: Pick<CreateTxn, 'path' | 'data' | 'acl'>,
  mode: 'persistent' | 'ephemeral' | 'container' | 'ttl',
  ttlMs?: number,
): Change {
  const life = { mode, ...(ttlMs !== undefined && { ttlMs }) };
  return { create: path, ...written(path, data), ...life, ...aclTexts(acl) };
}

function written(path: string, data: Uint8Array | null) {
  return { data: dataDigest(data), length: data?.length ?? 0, ...limitsText(path, data) };
}

/** Throttle quotas, stored as rows of `hbase:quota`, which masters write and RegionServers read. */

import { type Bytes, bytesOfText, textOfBytes } from './bytes.ts';
import type { Result } from './cells.ts';
import type { TableName } from './regions.ts';

export const QUOTA_TABLE = 'hbase:quota';
/** The family of the quota column `q:s`. A user's per-table or per-namespace quota appends that name to `s`. */
export const QUOTA_FAMILY = 'q';

/** Type -> the error message for clients, in the order in which the shell lists them. */
export const THROTTLE_TYPES = {
  REQUEST_NUMBER: 'number of requests exceeded',
  REQUEST_SIZE: 'request size limit exceeded',
  WRITE_NUMBER: 'number of write requests exceeded',
  WRITE_SIZE: 'write size limit exceeded',
  READ_NUMBER: 'number of read requests exceeded',
  READ_SIZE: 'read size limit exceeded',
} as const;
export type ThrottleType = keyof typeof THROTTLE_TYPES;

export const UNIT_MS = { sec: 1_000, min: 60_000, hour: 3_600_000, day: 86_400_000 } as const;
export type QuotaUnit = keyof typeof UNIT_MS;

export interface Throttle {
  readonly type: ThrottleType;
  readonly limit: number;
  readonly unit: QuotaUnit;
  readonly scope: 'MACHINE' | 'CLUSTER';
}

/** Whom a quota applies to. Exactly one field is set, or `user` together with `table` or `namespace`. */
export interface QuotaOwner {
  readonly user?: string;
  readonly table?: TableName;
  readonly namespace?: string;
  /** Set to `all` for a quota on RegionServers, which cannot be given for a single server. */
  readonly regionServer?: string;
}

/** The row and qualifier of an owner's quotas in `hbase:quota`. */
export function quotaCell({ user, table, namespace, regionServer }: QuotaOwner): {
  readonly row: Bytes;
  readonly qualifier: Bytes;
} {
  if (user !== undefined) {
    const part = table ?? (namespace === undefined ? undefined : `${namespace}:`);
    return { row: bytesOfText(`u.${user}`), qualifier: bytesOfText(part ? `s.${part}` : 's') };
  }
  const name = table ? `t.${table}` : namespace ? `n.${namespace}` : `r.${regionServer}`;
  return { row: bytesOfText(name), qualifier: 's' };
}

export interface StoredQuota {
  readonly owner: QuotaOwner;
  readonly throttles: readonly Throttle[];
}

/** Encodes the value of a quota cell as JSON. Real HBase uses protocol buffers. */
export function throttlesContent(throttles: readonly Throttle[]): Bytes {
  return bytesOfText(JSON.stringify(throttles));
}

export function readQuotas({ row, cells }: Result): readonly StoredQuota[] {
  const name = textOfBytes(row);
  const [kind, rest] = [name.slice(0, 1), name.slice(2)];
  return cells.map(({ qualifier, value }) => {
    const throttles = JSON.parse(textOfBytes(value)) as readonly Throttle[];
    const part = textOfBytes(qualifier).slice(2);
    if (kind === 't') return { owner: { table: rest }, throttles };
    if (kind === 'n') return { owner: { namespace: rest }, throttles };
    if (kind === 'r') return { owner: { regionServer: rest }, throttles };
    if (part === '') return { owner: { user: rest }, throttles };
    const owner = part.endsWith(':') ? { namespace: part.slice(0, -1) } : { table: part };
    return { owner: { user: rest, ...owner }, throttles };
  });
}

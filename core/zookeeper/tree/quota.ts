/**
 * Quotas: for each limited subtree, `/zookeeper/quota` has one node with its limits and one with its
 * usage. Every server updates the usage locally, without transactions.
 */

import { decodeUtf8, encodeUtf8 } from '../protocol/jute.ts';
import type { ZNode } from './node.ts';

export const QUOTA_ROOT = '/zookeeper/quota';
export const QUOTA_LIMITS = 'zookeeper_limits';
const STATS = 'zookeeper_stats';

export function limitsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${QUOTA_LIMITS}`;
}

export function statsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${STATS}`;
}

/** Parses the path of a limits or stats node into its kind and its subtree. Undefined for any other path. */
export function parseQuotaPath(path: string): { kind: 'limits' | 'stats'; of: string } | undefined {
  if (!path.startsWith(`${QUOTA_ROOT}/`)) return undefined;
  const cut = path.lastIndexOf('/');
  const name = path.slice(cut + 1);
  if (name !== QUOTA_LIMITS && name !== STATS) return undefined;
  return {
    kind: name === QUOTA_LIMITS ? 'limits' : 'stats',
    of: path.slice(QUOTA_ROOT.length, cut),
  };
}

/** True for quota stats nodes, whose data changes without a change to their Stat. */
export function isQuotaStatsPath(path: string): boolean {
  return path.endsWith(STATS);
}

/** The usage or the limits of a subtree. A limit of -1 means unlimited. */
export interface QuotaNumbers {
  readonly count: number;
  readonly bytes: number;
  readonly countHardLimit: number;
  readonly byteHardLimit: number;
}

/** Parses `count=1,bytes=2=;byteHardLimit=3`. Undefined where Java would throw. */
export function parseQuota(data: Uint8Array | null): QuotaNumbers | undefined {
  if (data === null) return undefined;

  const values = new Map<string, number>();
  const text = decodeUtf8(data);
  const pairs = text.split(/[,;]+/);
  while (pairs.at(-1) === '') pairs.pop();

  for (const pair of pairs) {
    const [key = '', value] = pair.split('=');
    if (value === undefined || !/^([+-]?\d+)?$/.test(value)) return undefined;
    values.set(key, value === '' ? -1 : Number(value));
  }

  const read = (key: string) => values.get(key) ?? -1;
  return {
    count: read('count'),
    bytes: read('bytes'),
    countHardLimit: read('countHardLimit'),
    byteHardLimit: read('byteHardLimit'),
  };
}

/** Whether a server that checks the data of quota nodes takes it. Unlike the parser, it needs a name and a value in each pair. */
export function isValidQuota(data: Uint8Array | null): boolean {
  if (data === null || parseQuota(data) === undefined) return false;
  return !decodeUtf8(data)
    .split(/[,;]/)
    .some((pair) => /^=|^[^=]*=+$/.test(pair));
}

/** Formats the data of a stats node. */
function encodeCounts(count: number, bytes: number): Uint8Array {
  return encodeUtf8(`count=${count},bytes=${bytes}`);
}

export class Quotas {
  /** The roots of the subtrees with limits. */
  private readonly limited = new Set<string>();

  constructor(private readonly nodes: ReadonlyMap<string, ZNode>) {}

  /** Recounts all subtrees with limits, after a snapshot was loaded. */
  setUp(): void {
    for (const path of this.nodes.keys()) {
      const quota = parseQuotaPath(path);
      if (quota?.kind !== 'limits') continue;
      this.limit(quota.of);
      this.recount(quota.of);
    }
  }

  /** Returns the root of the innermost subtree that has a quota and contains `path`. */
  above(path: string): string | undefined {
    if (this.limited.size === 0) return undefined;
    for (let at = path; at !== ''; at = at.slice(0, at.lastIndexOf('/'))) {
      if (this.limited.has(at)) return at;
    }
    return undefined;
  }

  /** The limits of a subtree. Undefined if they cannot be parsed. */
  limitsOf(path: string): QuotaNumbers | 'missing' | undefined {
    const node = this.nodes.get(limitsPath(path));
    return node === undefined ? 'missing' : parseQuota(node.data);
  }

  /** The usage of a subtree, read from its stats node. Undefined if that cannot be parsed. */
  countsOf(path: string): QuotaNumbers | 'missing' | undefined {
    const node = this.nodes.get(statsPath(path));
    return node === undefined ? 'missing' : parseQuota(node.data);
  }

  created(path: string, node: ZNode): void {
    const quota = parseQuotaPath(path);
    if (quota?.kind === 'limits') this.limit(quota.of);
    else if (quota?.kind === 'stats') this.recount(quota.of);
    this.count(path, sizeOf(node.data), 1);
  }

  changed(path: string, before: Uint8Array | null, node: ZNode): void {
    this.count(path, sizeOf(node.data) - sizeOf(before), 0);
  }

  deleted(path: string, node: ZNode): void {
    const quota = parseQuotaPath(path);
    if (quota?.kind === 'limits') this.limited.delete(normalised(quota.of));
    this.count(path, -sizeOf(node.data), -1);
  }

  /** Registers a subtree as having a quota. Ignores a quota on the root, which crashes ZooKeeper. */
  private limit(path: string): void {
    const normal = normalised(path);
    if (normal !== '') this.limited.add(normal);
  }

  /** Counts the nodes and bytes of a subtree, including its root. */
  private recount(path: string): void {
    const stats = this.nodes.get(statsPath(path));
    if (stats === undefined) return;

    let count = 0;
    let bytes = 0;
    const add = (at: string) => {
      const node = this.nodes.get(at);
      if (node === undefined) return;
      count++;
      bytes += sizeOf(node.data);
      for (const name of node.children()) add(`${at}/${name}`);
    };

    add(path);
    stats.data = encodeCounts(count, bytes);
  }

  /** Adds to the usage of the enclosing quota, unless its stats node cannot be parsed. */
  private count(path: string, bytes: number, count: number): void {
    const quota = this.above(path);
    const stats = quota === undefined ? undefined : this.nodes.get(statsPath(quota));
    const before = stats === undefined ? undefined : parseQuota(stats.data);
    if (stats === undefined || before === undefined) return;
    stats.data = encodeCounts(before.count + count, before.bytes + bytes);
  }
}

/** Removes empty and blank components, which the real server ignores in quota paths. */
function normalised(path: string): string {
  const parts = path.split('/').filter((part) => part.trim() !== '');
  return parts.map((part) => `/${part}`).join('');
}

function sizeOf(data: Uint8Array | null): number {
  return data?.length ?? 0;
}

/**
 * Counts the hits and misses that the real server's response cache would have. Replies are not
 * actually cached, because encoding them costs no virtual time.
 */

import type { CounterMetric } from '../metrics/summary.ts';
import type { Stat } from '../protocol/records.ts';
import { isQuotaStatsPath } from '../tree/quota.ts';

/** `zookeeper.maxResponseCacheSize`, `maxGetChildrenResponseCacheSize`: number of entries. */
const MAX_ENTRIES = 400;

export class ResponseCache {
  private readonly known = new Map<string, Stat>();

  constructor(
    private readonly hits: CounterMetric,
    private readonly misses: CounterMetric,
  ) {}

  answered(path: string, stat: Stat): void {
    if (isQuotaStatsPath(path)) return;
    const before = this.known.get(path);
    if (before !== undefined && isSame(before, stat)) return this.hits.add();
    this.misses.add();
    this.known.delete(path);
    this.known.set(path, stat);
    if (this.known.size < MAX_ENTRIES) return;
    for (const oldest of this.known.keys()) return void this.known.delete(oldest);
  }
}

/** Compares the Stat fields that reveal any change to a node. */
function isSame(a: Stat, b: Stat): boolean {
  return (
    a.czxid === b.czxid && a.mzxid === b.mzxid && a.pzxid === b.pzxid && a.aversion === b.aversion
  );
}

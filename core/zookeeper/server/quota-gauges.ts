/** The quota gauges of `mntr` (`QuotaMetricsUtils`), by the first component of the path. */

import { concurrentMapOrder } from '../../stdlib/java/index.ts';
import type { MetricLine } from '../metrics/summary.ts';
import type { DataTree } from '../tree/data-tree.ts';
import { topNamespace } from '../tree/path.ts';
import { parseQuota, parseQuotaPath, QUOTA_ROOT, type QuotaNumbers } from '../tree/quota.ts';

interface Gauge {
  readonly name: string;
  readonly kind: 'limits' | 'stats';
  readonly of: (numbers: QuotaNumbers) => number;
}

/** The quota gauges, in the order in which ZooKeeper prints them. */
const GAUGES: readonly Gauge[] = [
  { name: 'quota_bytes_limit', kind: 'limits', of: (q) => limit(q.byteHardLimit, q.bytes) },
  { name: 'quota_count_usage', kind: 'stats', of: (q) => q.count },
  { name: 'quota_count_limit', kind: 'limits', of: (q) => limit(q.countHardLimit, q.count) },
  { name: 'quota_bytes_usage', kind: 'stats', of: (q) => q.bytes },
];

function limit(hard: number, soft: number): number {
  return hard > -1 ? hard : soft;
}

/** The values of each gauge, by namespace. */
export function* quotaSums(tree: DataTree): Generator<readonly [name: string, MetricLine[]]> {
  for (const { name, kind, of } of GAUGES) {
    const sums = new Map<string, number>();
    for (const { namespace, numbers } of quotasIn(tree, QUOTA_ROOT, kind)) {
      sums.set(namespace, (sums.get(namespace) ?? 0) + of(numbers));
    }
    const order = concurrentMapOrder([...sums.keys()]);
    yield [
      `${name}_per_namespace`,
      order.map((namespace) => [namespace, sums.get(namespace) ?? 0]),
    ];
  }
}

/** Yields the parsed `limits` or `stats` nodes below `path`, skipping unparsable ones. */
function* quotasIn(
  tree: DataTree,
  path: string,
  kind: 'limits' | 'stats',
): Generator<{ namespace: string; numbers: QuotaNumbers }> {
  const node = tree.get(path);
  if (node === undefined) return;
  for (const name of node.children()) yield* quotasIn(tree, `${path}/${name}`, kind);
  const quota = node.childCount > 0 ? undefined : parseQuotaPath(path);
  if (quota?.kind !== kind) return;
  const namespace = topNamespace(quota.of);
  const numbers = parseQuota(node.data);
  if (namespace !== undefined && numbers !== undefined) yield { namespace, numbers };
}

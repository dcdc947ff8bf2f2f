/** What an isolated network means for the rest of a cluster file. */

import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode } from '../../plugin/values/source.ts';
import { plainContext } from '../../plugin/values/type.ts';
import { NETWORK_OPTIONS } from './sections.ts';
import { entryOf } from './shape.ts';

const SIMULATED_LINK_OPTIONS = ['latency', 'site-latency', 'site-pairs', 'jitter', 'bandwidth'];

/**
 * Reads `network.isolated` early for a real program, since programs are parsed before `network`. An invalid value counts
 * as true here, and is reported later.
 */
export function mayBeIsolated(cluster: MapNode): boolean {
  const entry = networkEntries(cluster).find(({ key }) => key === 'isolated');
  const silent = plainContext({ problem: () => {} });
  return entry === undefined || NETWORK_OPTIONS.isolated.read(entry.value, silent) !== false;
}

export function rejectSimulatedLinkOptions(cluster: MapNode, reporter: ProblemSink): void {
  for (const { key, keyAt } of networkEntries(cluster)) {
    if (SIMULATED_LINK_OPTIONS.includes(key))
      report(reporter, 'cluster/simulated-link-option', { key }, keyAt);
  }
}

function networkEntries(cluster: MapNode): readonly MapEntry[] {
  const network = entryOf(cluster, 'network')?.value;
  return network?.kind === 'map' ? network.entries : [];
}

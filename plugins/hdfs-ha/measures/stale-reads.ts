/** `hdfs-ha.stale-reads`: reads answered by a NameNode that was not active, or had already been deposed. */

import type { Period, TraceEvent } from '../../../core/plugin/index.ts';
import { Namespaces } from '../invariants/namespaces.ts';
import { defineMeasure } from '../trace.ts';

interface Actives {
  newest: number;
  readonly epochs: Map<string, number>;
}

interface StaleReads {
  readonly namespaces: Namespaces<Actives>;
  readonly reads: TraceEvent[];
}

export const staleReads = defineMeasure<StaleReads>({
  about: 'reads served by a NameNode that was not active',
  unit: 'count',
  isHarm: true,
  start: () => ({
    namespaces: new Namespaces(() => ({ newest: 0, epochs: new Map() })),
    reads: [],
  }),
  on: {
    'storage-ids': ({ namespaces }, event) => namespaces.recordNameNode(event),
    'became-active': ({ namespaces }, event) => {
      const actives = namespaces.ofNameNode(event);
      if (!actives) return;
      const { epoch } = event.data;
      actives.epochs.set(event.host, epoch);
      actives.newest = Math.max(actives.newest, epoch);
    },
    'read-served'({ namespaces, reads }, event) {
      // Its clients accept that it lags behind the changes of others. `reads-own-writes` checks the rest.
      if (event.data.aligned) return;
      const actives = namespaces.ofNameNode(event);
      const isReplaced = actives && (actives.epochs.get(event.host) ?? 0) < actives.newest;
      if (event.data.state !== 'active' || isReplaced) reads.push(event);
    },
  },
  value: ({ reads }, periods) => within(reads, periods).length,
  evidence: ({ reads }, periods) => within(reads, periods).slice(0, 1),
});

function within(reads: readonly TraceEvent[], periods: readonly Period[]): TraceEvent[] {
  return reads.filter(({ time }) => periods.some(({ from, to }) => from <= time && time < to));
}

/** `yarn-ha.until-nodes-are-back`: how long after a failover the last node has registered again. */

import type { Period } from '../../../core/plugin/index.ts';
import { defineMeasure } from '../trace.ts';

interface Nodes {
  /** When the current ResourceManager became active, in microseconds. */
  since: number;
  readonly all: Set<string>;
  readonly missing: Set<string>;
  readonly waits: Period[];
}

export const untilNodesAreBack = defineMeasure<Nodes>({
  about: 'the longest time until all nodes have registered with a new active ResourceManager',
  unit: 'duration',
  start: () => ({ since: 0, all: new Set(), missing: new Set(), waits: [] }),
  on: {
    'role/state'(nodes, { host, time, data }) {
      if (data.role === 'ResourceManager' && data.state === 'active') {
        nodes.since = time;
        // Marks every node as missing, because a node that has not noticed the failover still reports being registered.
        for (const node of nodes.all) nodes.missing.add(node);
      }
      if (data.role !== 'NodeManager') return;
      if (data.state === 'stopping') return forget(nodes, host);
      nodes.all.add(host);
      if (data.state !== 'registered') nodes.missing.add(host);
      else if (nodes.missing.delete(host)) nodes.waits.push({ from: nodes.since, to: time });
    },
    'process/exited'(nodes, { host, data }) {
      if (data.program === 'NodeManager') forget(nodes, host);
    },
  },
  value({ waits, missing, since }, periods, now) {
    const longestOf = (spans: readonly Period[]) =>
      Math.max(
        0,
        ...periods.flatMap((period) =>
          spans
            .filter(({ to }) => to >= period.from && to <= period.to)
            .map(({ from, to }) => to - Math.max(from, period.from)),
        ),
      );
    const ended = longestOf(waits);
    const open = missing.size > 0 ? longestOf([{ from: since, to: now }]) : 0;
    return open > ended ? { atLeast: open } : ended;
  },
});

function forget(nodes: Nodes, host: string): void {
  nodes.all.delete(host);
  nodes.missing.delete(host);
}

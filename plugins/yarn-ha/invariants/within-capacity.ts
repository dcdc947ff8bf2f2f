/** The containers of a node fit into its memory, also after a failover. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from '../trace.ts';

/** Node -> container -> its memory. */
type Nodes = Map<unknown, Map<unknown, number>>;

export const withinCapacity = defineInvariant({
  summary: "a node's containers never need more memory than the node has",
  start: (): Nodes => new Map(),
  on: {
    // Resets on failover: earlier allocations may never have started, and nodes report running containers again.
    activated: (nodes) => nodes.clear(),
    'container-recovered': add,
    'container-allocated'(nodes, event, fail) {
      const { node, capacity } = event.data;
      const used = [...add(nodes, event).values()].reduce((sum, amount) => sum + amount, 0);
      if (used > Number(capacity))
        fail(msg`[mb-containers-mb] ${node} has ${capacity} MB, and containers for ${used} MB`);
    },
    'container-completed'(nodes, { data }) {
      for (const own of nodes.values()) own.delete(data.container);
    },
  },
});

function add(
  nodes: Nodes,
  { data: { container, node, memory } }: EventOf<'container-allocated' | 'container-recovered'>,
) {
  const own = nodes.get(node) ?? new Map<unknown, number>();
  nodes.set(node, own.set(container, Number(memory)));
  return own;
}

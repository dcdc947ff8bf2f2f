/** A read-only view for probes: the DataNodes that `dfsadmin -report` lists. */

import { immutable, memoize } from '../../../../core/plugin/internal.ts';
import { DatanodeTable } from '../blocks/datanode-table.ts';
import type { Namesystem } from './namesystem.ts';

const ADMIN_STATES = {
  Normal: 'in-service',
  'Decommission in progress': 'decommissioning',
  Decommissioned: 'decommissioned',
  'Entering maintenance': 'entering-maintenance',
  'In maintenance': 'in-maintenance',
} as const;

type NodeView = {
  readonly hostName: string;
  readonly address: string;
  /** All values of the check `datanode` that are true of it. */
  readonly states: readonly string[];
};

export type DataNodesView = { readonly serving: boolean; readonly nodes: readonly NodeView[] };

/** For each node that is leaving: how many of its blocks had too few replicas elsewhere at the last check. */
export type BlockersView = readonly { readonly address: string; readonly blocks: number }[];

export function exposeDataNodes(ns: Namesystem, isServing: () => boolean): void {
  const notServing = immutable({ serving: false, nodes: [] });
  const viewOf = memoize((nodes: readonly NodeView[]) => immutable({ serving: true, nodes }));

  let table: DatanodeTable<NodeView> | undefined;
  ns.sys.expose('datanodes', (): DataNodesView => {
    if (!isServing()) return notServing;
    table ??= createTable(ns);
    return viewOf(table.rows);
  });

  ns.sys.expose('blockers', (): BlockersView => {
    if (!isServing()) return [];
    return [...ns.blocks.admin.allBlockers].map(([{ registration }, { length }]) => ({
      address: registration.address,
      blocks: length,
    }));
  });
}

function createTable({ blocks: { datanodes }, sys }: Namesystem): DatanodeTable<NodeView> {
  return new DatanodeTable<NodeView>(datanodes, {
    nodes: () => datanodes.report('ALL'),
    nowMs: () => sys.clock.monotonic(),
    rowOf(node, before) {
      const { hostName, address } = node.registration;
      const living = datanodes.stale(node) ? ['live', 'stale'] : ['live'];
      const liveness = datanodes.isDead(node) ? ['dead'] : living;
      const states = [...liveness, ADMIN_STATES[node.adminState]];
      // The last state is of another kind than the others, so a list of another length differs too.
      const isSame = before?.states.every((state, at) => state === states[at]);
      return before && isSame ? before : { hostName, address, states };
    },
  });
}

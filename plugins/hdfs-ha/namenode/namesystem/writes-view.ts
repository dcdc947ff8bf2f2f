/** A read-only view for `cluster: serving`: what a new file and its first block would meet. */

import { immutable, memoize } from '../../../../core/plugin/internal.ts';
import { DatanodeTable } from '../blocks/datanode-table.ts';
import { WantedStorages } from '../blocks/wanted-storages.ts';
import type { Namesystem } from './namesystem.ts';

type Target = { readonly address: string; readonly port: number };

export type WritesView = {
  readonly isInSafeMode: boolean;
  readonly minReplication: number;
  /** The DataNodes that may be chosen for a block. */
  readonly targets: readonly Target[];
};

export function exposeWrites(ns: Namesystem): void {
  const targetsOf = memoize((rows: readonly (Target | null)[]) =>
    rows.filter((row) => row !== null),
  );
  let table: DatanodeTable<Target | null> | undefined;
  let view: WritesView | undefined;
  ns.sys.expose('writes', (): WritesView => {
    table ??= createTable(ns);
    const [isInSafeMode, targets] = [ns.safeMode.on, targetsOf(table.rows)];
    if (view?.isInSafeMode !== isInSafeMode || view.targets !== targets)
      view = immutable({ isInSafeMode, minReplication: ns.settings.minReplication, targets });
    return view;
  });
}

function createTable({ blocks: { datanodes }, settings, sys }: Namesystem) {
  const wanted = new WantedStorages(['DISK'], settings.blockSize);
  return new DatanodeTable<Target | null>(datanodes, {
    nodes: () => datanodes.all,
    nowMs: () => sys.clock.monotonic(),
    rowOf(node, before) {
      if (!node.alive || !node.inService || !wanted.has(node)) return null;
      return before ?? { address: node.registration.address, port: node.registration.xferPort };
    },
  });
}

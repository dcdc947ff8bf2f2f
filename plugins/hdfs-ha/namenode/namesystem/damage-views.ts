/** Read-only views for `cluster: redundant`, which asks for them only after a command has damaged some files. */

import { type BlockInfo, expectedStorages, isComplete } from '../blocks/block-info.ts';
import type { NNStorage } from '../storage/nn-storage.ts';
import { pathOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

/** The argument of the view `counted-replicas` is a list of these, as JSON. */
export type BlockQuery = { readonly store: string; readonly id: number };

export type CountedReplicas = BlockQuery & {
  readonly path: string;
  readonly wanted: number;
  /** The addresses of the DataNodes whose replicas count as live. */
  readonly holders: readonly string[];
};

export function exposeDamageViews(ns: Namesystem, storage: NNStorage): void {
  ns.sys.expose('checkpoint', () => storage.mostRecentCheckpoint.txid);
  ns.sys.expose('counted-replicas', (argument): CountedReplicas[] =>
    (JSON.parse(argument) as BlockQuery[]).flatMap((query) => {
      const block = query.store === ns.poolId ? ns.blocks.get(query.id) : undefined;
      const file = (block?.group ?? block)?.file;
      if (!block || !file) return [];
      return {
        ...query,
        path: pathOf(file),
        wanted: file.replication,
        holders: liveHolders(ns, block),
      };
    }),
  );
}

function liveHolders({ blocks }: Namesystem, block: BlockInfo): string[] {
  const storages = isComplete(block.group ?? block) ? [...block.storages] : expectedStorages(block);
  return storages
    .map(({ node }) => node)
    .filter(
      (node) =>
        node.inService &&
        !blocks.corrupt.has(block, node) &&
        !blocks.redundancy.excess.has(block, node),
    )
    .map(({ registration }) => registration.address);
}

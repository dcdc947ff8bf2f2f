/** Read-only views for `cluster: redundant`, which asks for them only if a command may have damaged some files. */

import { JavaException } from '../../../hadoop-common/api.ts';
import { type BlockInfo, expectedStorages, type INode, isComplete } from '../blocks/block-info.ts';
import type { NNStorage } from '../storage/nn-storage.ts';
import { lengthOf, pathOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';
import { find } from './path-view.ts';
import { checkAccess } from './permission-checker.ts';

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
  ns.sys.expose('file-lengths', (argument) => {
    const { roots, user } = JSON.parse(argument) as { roots: string[]; user?: string };
    const files = roots.flatMap((root) => filesBelow(find(ns.dir, root), root));
    // A file that the user may not read, or move, has the length -1.
    return Object.fromEntries(
      files.map(([path, bytes]) => [path, user && !mayUse(ns, user, path) ? -1 : bytes]),
    );
  });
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

function filesBelow(
  inode: INode | null | undefined,
  path: string,
): [path: string, bytes: number][] {
  if (!inode) return [];
  if (inode.kind === 'file') return [[path, lengthOf(inode)]];
  return [...inode.children].flatMap(([name, child]) => filesBelow(child, `${path}/${name}`));
}

function mayUse(ns: Namesystem, user: string, path: string): boolean {
  try {
    checkAccess(ns, { user }, path, { self: 'READ', parent: 'WRITE' });
    return true;
  } catch (error) {
    if (error instanceof JavaException) return false;
    throw error;
  }
}

/** A read-only view for `cluster: redundant`: what a NameNode knows about its blocks and JournalNodes. */

import { immutable, memoize } from '../../../../core/plugin/internal.ts';
import type { BlockInfo, DatanodeDescriptor } from '../blocks/block-info.ts';
import type { BlockManager } from '../blocks/block-manager.ts';
import { DatanodeTable } from '../blocks/datanode-table.ts';
import { dataNodeCount, lacksSpare, openBlockLacksSpare } from '../blocks/spare-replicas.ts';
import type { FSEditLog } from '../edit-log/fs-edit-log.ts';
import { pathOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

export type RedundancyView = {
  readonly isInSafeMode: boolean;
  /** The addresses of the live DataNodes that have reported all their storages since they registered. */
  readonly reported: readonly string[];
  /** Only an active NameNode tracks this. */
  readonly lacksReplicas: boolean;
  /** The JournalNodes with an overdue call, as `address:port`. A real NameNode does not tell. */
  readonly laggingJournals?: readonly string[];
  /** The address of a DataNode that is out of service, and without which a DataNode or a replica has no spare. */
  readonly neededNode?: string;
  /** The path of an open file whose last block has no spare replica. */
  readonly exposedFile?: string;
  /** The paths of the files that have data and a replication factor of 1, sorted. Only an active NameNode tells. */
  readonly singleCopies?: readonly string[];
  /** Set by a standby that cannot read the shared edits. A real NameNode does not tell. */
  readonly readsNoEdits?: true;
  /** The URI with which a real NameNode runs. A simulated one publishes its JournalNodes. */
  readonly sharedEdits?: string;
};

export function exposeRedundancy(
  ns: Namesystem,
  editLog: FSEditLog,
  readsEdits: () => boolean,
): void {
  const reported = listNodes(ns, (node) =>
    node.alive && node.hasReported ? node.registration.address : null,
  );
  const outOfService = listNodes(ns, (node) => (node.inService ? null : node.uuid));
  const currentSingleCopies = listSingleCopies(ns);
  ns.sys.expose('redundancy', (): RedundancyView => {
    const { blocks, safeMode } = ns;
    const { populating } = blocks.redundancy;
    const neededNode = populating && findNeededNode(ns, outOfService());
    const exposedFile = populating && findExposedFile(ns);
    const singleCopies = populating ? currentSingleCopies() : [];

    return {
      isInSafeMode: safeMode.on,
      reported: reported(),
      lacksReplicas: lacksReplicas(blocks),
      laggingJournals: (editLog.quorum?.links ?? []).filter((link) => link.isLagging).map(String),
      ...(neededNode && { neededNode }),
      ...(exposedFile && { exposedFile }),
      ...(singleCopies.length > 0 && { singleCopies }),
      ...(!readsEdits() && { readsNoEdits: true }),
    };
  });
}

/** Returns a function that lists what `rowOf` says about the DataNodes, without visiting all of them each time. */
function listNodes(ns: Namesystem, rowOf: (node: DatanodeDescriptor) => string | null) {
  const withoutNulls = memoize((rows: readonly (string | null)[]) =>
    immutable(rows.filter((row) => row !== null)),
  );
  let table: DatanodeTable<string | null> | undefined;
  return (): readonly string[] => {
    table ??= new DatanodeTable(ns.blocks.datanodes, {
      nodes: () => ns.blocks.datanodes.all,
      nowMs: () => ns.sys.clock.monotonic(),
      rowOf,
    });
    return withoutNulls(table.rows);
  };
}

/** Returns a function that lists them, and visits the blocks again only after an edit. */
function listSingleCopies(ns: Namesystem): () => readonly string[] {
  let listed: { txId: number; paths: readonly string[] } | undefined;
  return () => {
    if (listed?.txId === ns.lastAppliedTxId) return listed.paths;

    const paths = new Set<string>();
    // An erasure-coded file has a replication factor of 1 too, but its blocks have a group.
    for (const { file, group } of ns.blocks.all)
      if (file?.replication === 1 && !group) paths.add(pathOf(file));
    listed = { txId: ns.lastAppliedTxId, paths: immutable([...paths].toSorted()) };
    return listed.paths;
  };
}

function findNeededNode({ blocks, settings }: Namesystem, uuids: readonly string[]) {
  if (uuids.length === 0) return undefined;
  const nodes = uuids.flatMap((uuid) => blocks.datanodes.get(uuid) ?? []);
  const inService = dataNodeCount(blocks) - nodes.length;
  const needed =
    inService < Math.min(2, settings.replication)
      ? nodes[0]
      : nodes.find(({ heldBlocks }) => heldBlocks.some((block) => lacksSpare(blocks, block)));
  return needed?.registration.address;
}

function findExposedFile({ blocks, dir, leases }: Namesystem): string | undefined {
  for (const id of leases.openFiles) {
    const file = dir.inode(id);
    const last = file?.kind === 'file' ? file.blocks.at(-1) : undefined;
    if (file && last && openBlockLacksSpare(blocks, last)) return pathOf(file);
  }
  return undefined;
}

/** A block that is on every DataNode can get no more replicas, whatever its replication factor is. */
function lacksReplicas(blocks: BlockManager): boolean {
  const { needed, pending } = blocks.redundancy;
  const canImprove = (block: BlockInfo) => {
    const inService = blocks.datanodes.live.filter((node) => node.inService);
    return blocks.count(block).live < Math.max(1, inService.length);
  };
  return pending.isCopying || needed.some(canImprove);
}

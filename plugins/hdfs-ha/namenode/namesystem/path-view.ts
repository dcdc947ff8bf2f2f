/** A read-only view of the namespace for probes: a file or directory by its path. */

import type { TraceValue } from '../../../../core/plugin/index.ts';
import { permissionText } from '../../commands/fs/format.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import { type BlockInfo, expectedStorages, isComplete } from '../blocks/block-info.ts';
import { storedBlocksOf } from '../blocks/striped-blocks.ts';
import type { FSDirectory } from './fs-directory.ts';
import { childNames, lengthOf } from './inode.ts';
import type { Namesystem } from './namesystem.ts';

/** Where the NameNode believes a replica to be. In a block group, `id` is that of an internal block. */
export type LocationView = {
  readonly id: number;
  readonly uuid: string;
  readonly address: string;
  readonly port: number;
  /** False if it is an excess replica, or its DataNode is not in service. Clients still read it. */
  readonly isLive: boolean;
};

export type BlockView = {
  readonly id: number;
  readonly stamp: number;
  readonly bytes: number;
  readonly isComplete: boolean;
  readonly locations: readonly LocationView[];
};

export type LayoutView = {
  readonly poolId: string;
  /** The id of the erasure coding policy; 0 for replication. */
  readonly ecPolicy: number;
  /** The length of a file in a snapshot, whose last block may have grown since. */
  readonly frozenLength: number | null;
  readonly blocks: readonly BlockView[];
};

export function exposePaths(ns: Namesystem, isServing: () => boolean): void {
  const startedMs = ns.sys.clock.wall();
  ns.sys.expose('path', (path) => pathView(ns.dir, path, isServing()));
  ns.sys.expose('path-with-layout', (path) => {
    const view = pathView(ns.dir, path, isServing());
    view.layout = isServing() ? layoutView(ns, path) : null;
    if (view.layout && mayLackReports(ns, path, startedMs)) view.reporters = reportersOf(ns);
    return view;
  });
}

/** After a restart, the NameNode learns the replicas of older files only from block reports. */
function mayLackReports(ns: Namesystem, path: string, startedMs: number): boolean {
  const file = find(ns.dir, path);
  if (file?.kind !== 'file' || file.mtime >= startedMs) return false;
  return file.blocks.some(({ storages }) => [...storages].length < file.replication);
}

/** The addresses of the DataNodes that have sent a block report. */
function reportersOf({ blocks }: Namesystem): string[] {
  return blocks.datanodes.all
    .filter(({ storages }) => [...storages.values()].some(({ reports }) => reports > 0))
    .map(({ registration }) => registration.address);
}

function layoutView(ns: Namesystem, path: string): LayoutView | null {
  const file = find(ns.dir, path);
  if (file?.kind !== 'file') return null;

  const { ecPolicy = 0, frozenLength = null } = file;
  const blocks = file.blocks.map((block) => ({
    id: block.id,
    stamp: block.stamp,
    bytes: block.bytes,
    isComplete: isComplete(block),
    locations: storedBlocksOf(block).flatMap((stored) =>
      locationsOf(ns, stored, isComplete(block)),
    ),
  }));
  return { poolId: ns.poolId, ecPolicy, frozenLength, blocks };
}

function locationsOf(
  { blocks }: Namesystem,
  block: BlockInfo,
  isReported: boolean,
): LocationView[] {
  const storages = isReported ? [...block.storages] : expectedStorages(block);
  return storages
    .filter(({ node }) => !blocks.corrupt.has(block, node) && !(isReported && node.isAway))
    .map(({ node }) => ({
      id: block.id,
      uuid: node.uuid,
      address: node.registration.address,
      port: node.registration.xferPort,
      isLive: node.alive && node.inService && !blocks.redundancy.excess.has(block, node),
    }));
}

/** Describes a path. In the list of children, directory names end with `/`. */
function pathView(dir: FSDirectory, path: string, serving: boolean): Record<string, TraceValue> {
  const inode = find(dir, path);
  if (!inode) return { path, serving, exists: false };

  const { owner, group, mode } = inode;
  const permission = permissionText(mode);
  // It is read after every heartbeat, and assigning fields is much faster than spreading them.
  const view: Record<string, TraceValue> = {
    path,
    serving,
    exists: true,
    owner,
    group,
    permission,
  };

  if (inode.kind === 'directory') {
    view.children = childNames(inode).map((name) =>
      inode.children.get(name)!.kind === 'directory' ? `${name}/` : name,
    );
    return view;
  }

  view.length = lengthOf(inode);
  view.replication = inode.replication;
  view.blocks = inode.blocks.map(({ id }) => `blk_${blockIdText(id)}`).join(', ');
  if (inode.writer) view['being written'] = 'yes';
  return view;
}

export function find(dir: FSDirectory, path: string) {
  try {
    return dir.lookup(path);
  } catch {
    return null;
  }
}

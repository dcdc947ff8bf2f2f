/** How `fsck` describes the replicas of a block, and a block by its id (`-blockId`). */

import { DEFAULT_RACK } from '../../../hadoop-common/api.ts';
import {
  blockIdText,
  datanodeName,
  extendedName,
  parseBlockId,
  xferAddress,
} from '../../protocols/block-names.ts';
import type { DatanodeInfo, LocatedBlock } from '../../protocols/blocks.ts';
import type { BlockInfo, DatanodeDescriptor, StorageInfo } from '../blocks/block-info.ts';
import type { BlockManager } from '../blocks/block-manager.ts';
import { storedBlocksOf } from '../blocks/striped-blocks.ts';
import { pathOf } from '../namesystem/inode.ts';

/** The query of the request: `locations`, `racks`, … */
export type FsckOptions = Pick<URLSearchParams, 'has'>;

const LOCATION_OPTIONS = ['locations', 'racks', 'replicadetails', 'upgradedomains'];

/** Formats the line that `fsck -blocks` prints for a block. */
export function blockLine(
  blocks: BlockManager,
  options: FsckOptions,
  located: LocatedBlock,
  at: number,
  isUnfinished: boolean,
): string {
  const { block } = located;
  const count = replicaCount(blocks, located, isUnfinished);
  const places = replicaLocations(blocks, options, located, isUnfinished);

  const where = places.length > 0 ? `  [${places.join(', ')}]` : '';
  return `${at}. ${extendedName(block)} len=${block.bytes} ${count}${where}\n`;
}

function replicaCount(
  blocks: BlockManager,
  { block, locations }: LocatedBlock,
  isUnfinished: boolean,
): string {
  if (locations.length + countAway(blocks, block.id) === 0) return 'MISSING!';
  if (isUnfinished) return `Expected_repl=${locations.length}`;

  // Clients also get the locations of replicas that are not live, such as those on decommissioned nodes.
  const stored = blocks.ofFile(block.id);
  return `Live_repl=${stored ? blocks.count(stored).live : 0}`;
}

function replicaLocations(
  blocks: BlockManager,
  options: FsckOptions,
  { block, locations, striped }: LocatedBlock,
  isUnfinished: boolean,
): string[] {
  if (!LOCATION_OPTIONS.some((option) => options.has(option))) return [];
  if (isUnfinished) return locations.map((node) => nameFor(options, node));
  if (options.has('replicadetails')) return replicaDetails(blocks, block.id, options);

  return locations.map((node, index) => {
    const unit = striped?.units[index];
    const prefix = unit === undefined ? '' : internal(block.id + unit);
    return prefix + nameFor(options, node);
  });
}

/** The good replicas of a block that clients are not told of, because their DataNodes are in maintenance. */
export function countAway(blocks: BlockManager, id: number): number {
  const whole = blocks.ofFile(id);
  const away = (whole ? storedBlocksOf(whole) : []).flatMap((block) =>
    [...block.storages].filter(({ node }) => node.isAway && !blocks.corrupt.has(block, node)),
  );
  return away.length;
}

function nameFor(options: FsckOptions, node: DatanodeInfo): string {
  const name = options.has('racks')
    ? `${node.rack ?? DEFAULT_RACK}/${xferAddress(node)}`
    : datanodeName(node);
  return options.has('upgradedomains') ? `${name}(ud=${node.upgradeDomain ?? 'undefined'})` : name;
}

function internal(id: number): string {
  return `blk_${blockIdText(id)}:`;
}

/** `-replicaDetails`: lists all replicas with their states, including replicas that are not live. */
function replicaDetails(blocks: BlockManager, id: number, options: FsckOptions): string[] {
  const whole = blocks.ofFile(id);
  if (!whole) return [];
  return storedBlocksOf(whole).flatMap((block) =>
    [...block.storages].map((storage) => {
      const { node } = storage;
      const name = options.has('racks') ? node.path : datanodeName(node.info(storage));
      const unit = whole.units ? internal(block.id) : '';
      return `${unit}${name}(${adminState(node, options) ?? stateOf(blocks, block, storage)})`;
    }),
  );
}

function stateOf(blocks: BlockManager, block: BlockInfo, { node, contentsStale }: StorageInfo) {
  if (blocks.corrupt.has(block, node)) return 'CORRUPT';
  if (blocks.redundancy.excess.has(block, node)) return 'EXCESS';
  if (blocks.datanodes.stale(node)) return 'STALE_NODE';
  return contentsStale ? 'STALE_BLOCK_CONTENT' : 'LIVE';
}

/** The state of a DataNode that is out of service. Maintenance is shown only with `-maintenance`. */
function adminState(node: DatanodeDescriptor, options: FsckOptions): string | undefined {
  if (node.isMaintained)
    return options.has('maintenance') ? node.adminState.toUpperCase() : undefined;
  if (node.inService) return undefined;
  return node.adminState === 'Decommissioned' ? 'DECOMMISSIONED' : 'DECOMMISSIONING';
}

/** The output of `-blockId`. @param name `blk_1073741825` */
export function describeBlock(blocks: BlockManager, name: string, options: FsckOptions): string {
  const block = blocks.get(parseBlockId(/^blk_(-?\d+)/.exec(name)?.[1] ?? ''));
  if (!block?.file) return `Block ${name} does not exist\n`;

  const { live, excess, stale, corrupt, maintenance } = blocks.count(block);
  const away = countAway(blocks, block.id);
  const nodes = [...block.storages].map(({ node }) => node);
  const leaving = nodes.map((node) => adminState(node, options));
  const lines = [
    `Block Id: ${name}`,
    `Block belongs to: ${pathOf(block.file)}`,
    `No. of Expected Replica: ${block.file.replication}`,
    `No. of live Replica: ${live}`,
    `No. of excess Replica: ${excess}`,
    `No. of stale Replica: ${stale}`,
    `No. of decommissioned Replica: ${leaving.filter((state) => state === 'DECOMMISSIONED').length}`,
    `No. of decommissioning Replica: ${leaving.filter((state) => state === 'DECOMMISSIONING').length}`,
    ...(options.has('maintenance')
      ? [
          `No. of entering maintenance Replica: ${maintenance - away}`,
          `No. of in maintenance Replica: ${away}`,
        ]
      : []),
    `No. of corrupted Replica: ${corrupt}`,
    ...nodes.map((node) => {
      const where = `Block replica on datanode/rack: ${node.registration.hostName}${node.rack}`;
      if (blocks.corrupt.has(block, node)) {
        return `${where} is CORRUPT\t ReasonCode: CORRUPTION_REPORTED`;
      }
      return `${where} is ${adminState(node, options) ?? 'HEALTHY'}`;
    }),
  ];
  return `${lines.join('\n')}\n`;
}

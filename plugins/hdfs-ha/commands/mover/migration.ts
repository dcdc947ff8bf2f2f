/** One round of `hdfs mover`: finds replicas on the wrong storage type, and moves one replica per block. */

import type { Random } from '../../../../core/plugin/index.ts';
import { DEFAULT_RACK, isJava, JAVA } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { xferAddress } from '../../protocols/block-names.ts';
import type { LocatedBlock } from '../../protocols/blocks.ts';
import type { FileStatus, LocatedBlocks } from '../../protocols/client-protocol.ts';
import {
  difference,
  HOT,
  policyById,
  STORAGE_TYPES,
  type StorageType,
  storageTypesFor,
} from '../../protocols/storage-policy.ts';
import { MoveExecutor } from '../balancer/move-executor.ts';
import type { NameNodeConnector } from '../balancer/name-node-connector.ts';
import { groupKey, StorageGroup } from '../balancer/storage-group.ts';
import { filesBelow } from './files-below.ts';

export class Migration {
  /** Whether another round is needed. */
  hasRemaining = false;
  private readonly groups = new Map<string, StorageGroup>();
  private readonly executor: MoveExecutor;

  constructor(private readonly connector: NameNodeConnector) {
    const threads = connector.client.conf.read(hdfsKeys['dfs.mover.moverThreads']);
    this.executor = new MoveExecutor(connector, threads, () => false);
  }

  get moves(): MoveExecutor['moves'] {
    return this.executor.moves;
  }

  /** One round over all files below the paths. @throws JavaException */
  async run(paths: readonly string[]): Promise<void> {
    const { namenode, log } = this.connector.client;
    const reports = await namenode.getDatanodeStorageReport({ type: 'LIVE' });
    for (const { datanode, storages } of reports) {
      const path = `${datanode.rack ?? DEFAULT_RACK}/${xferAddress(datanode)}`;
      log.info('net.NetworkTopology', `Adding a new node: ${path}`);
      for (const type of STORAGE_TYPES) {
        const own = storages.filter((storage) => (storage.type ?? 'DISK') === type);
        if (own.length === 0) continue;
        const room = Math.max(...own.map(({ remaining }) => remaining));
        const group = new StorageGroup(datanode, room, type);
        this.groups.set(groupKey(datanode.uuid, type), group);
      }
    }

    for await (const { path, status } of filesBelow(this.connector.fs, paths)) {
      await this.checkFile(path, status);
    }

    await this.executor.finish();
    if (this.moves.failed > 0) this.hasRemaining = true;
  }

  private async checkFile(path: string, status: FileStatus): Promise<void> {
    const policy = policyById(status.storagePolicy ?? HOT.id) ?? HOT;
    const located = await this.locate(path);
    const blocks = located?.blocks.filter(({ striped }) => !striped) ?? [];
    for (const block of located?.lastBlockComplete === false ? blocks.slice(0, -1) : blocks) {
      const types = block.locations.map(({ storageType = 'DISK' }) => storageType);
      const expected = storageTypesFor(policy, status.replication);
      const wrong = difference(types, expected);
      const wanted = difference(expected, types);
      if (wrong.length === 0 || wanted.length === 0) continue;
      const isScheduled = this.schedule(block, wrong, wanted);
      if (!isScheduled || (wrong.length > 1 && wanted.length > 1)) this.hasRemaining = true;
    }
  }

  /** Null for a file that was deleted after the listing, or that superusers may not read. */
  private async locate(src: string): Promise<LocatedBlocks | null> {
    try {
      return await this.connector.client.locateBlocks(src);
    } catch (error) {
      if (isJava(error, JAVA.fileNotFound) || isJava(error, JAVA.accessControl)) return null;
      throw error;
    }
  }

  /** Starts one move for the block. Prefers a target on the same DataNode, then a target in the same rack. */
  private schedule(
    { block, locations }: LocatedBlock,
    wrong: readonly StorageType[],
    wanted: readonly StorageType[],
  ): boolean {
    const holders = locations.flatMap(
      ({ uuid, storageType }) => this.groups.get(groupKey(uuid, storageType)) ?? [],
    );
    const random = this.connector.client.sys.random('Mover');

    for (const source of random.shuffle(holders).filter(({ type }) => wrong.includes(type))) {
      const [target] = random
        .shuffle([...this.groups.values()])
        .filter((group) => wanted.includes(group.type) && group.availableBytes >= block.bytes)
        .filter(
          (group) => !hasOtherReplica(group, source, holders) && !this.executor.isDelayed(group),
        )
        .sort((a, b) => distance(source, a) - distance(source, b));
      if (!target) continue;

      target.scheduledBytes += block.bytes;
      const proxy = chooseProxy(source, target, holders, random);
      this.executor.execute({ block, source, target, proxy });
      return true;
    }

    return false;
  }
}

function isSameNode(a: StorageGroup, b: StorageGroup): boolean {
  return a.datanode.uuid === b.datanode.uuid;
}

/** Whether the target's DataNode has a replica besides the one that moves. */
function hasOtherReplica(
  target: StorageGroup,
  source: StorageGroup,
  holders: readonly StorageGroup[],
): boolean {
  return !isSameNode(target, source) && holders.some((holder) => isSameNode(holder, target));
}

function distance(a: StorageGroup, b: StorageGroup): number {
  if (isSameNode(a, b)) return 0;
  return a.rack === b.rack ? 1 : 2;
}

/** The replica that the target copies: if possible, one on its own node or in its own rack. */
function chooseProxy(
  source: StorageGroup,
  target: StorageGroup,
  holders: readonly StorageGroup[],
  random: Random,
): StorageGroup {
  if (isSameNode(source, target)) return source;

  const inTargetRack = holders.filter(({ rack }) => rack === target.rack);
  return inTargetRack.length > 0 ? random.pick(inTargetRack) : source;
}

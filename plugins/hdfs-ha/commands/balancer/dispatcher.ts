/**
 * Carries out the plan of one balancer iteration by moving blocks.
 *
 * For each source, the NameNode lists candidate blocks, up to twice the bytes to be moved off that source.
 * A block moves at most once, only to a target without a replica, and never so that it spans fewer racks.
 * A source stops when it has no movable block left, or when no block could move for too long.
 */

import { JavaException, resultOrException } from '../../../hadoop-common/api.ts';
import type { DFSClient } from '../../client/dfs-client.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { byteDesc, DISPATCHER_LOG } from './format.ts';
import { MoveExecutor } from './move-executor.ts';
import type { NameNodeConnector } from './name-node-connector.ts';
import type { MovePlan } from './plan.ts';
import { groupKey, type MovableBlock, type StorageGroup } from './storage-group.ts';

const CHOICE_PAUSE_MS = 100;
const IDLE_WAIT_MS = 1_000;

export class Dispatcher {
  private readonly client: DFSClient;
  private readonly beganMs: number;
  private readonly executor: MoveExecutor;
  private readonly blocks = new Map<number, MovableBlock>();
  private readonly moved = new Set<MovableBlock>();

  constructor(
    private readonly connector: NameNodeConnector,
    private readonly plan: MovePlan,
  ) {
    this.client = connector.client;
    this.beganMs = this.client.sys.clock.monotonic();
    const threads = this.client.conf.read(hdfsKeys['dfs.balancer.moverThreads']);
    this.executor = new MoveExecutor(connector, threads, () => this.isOver);
  }

  /** Runs the moves of one iteration. @returns the bytes that have moved */
  async run(): Promise<number> {
    const { connector, plan } = this;
    const { bytesMoved, blocksMoved } = connector;
    this.info(`Balancer concurrent dispatcher threads = ${plan.sources.size}`);
    this.executor.divideThreads(plan.targets.size);
    await Promise.all([...plan.sources].map((source) => this.dispatchFrom(source)));
    await this.executor.finish();
    const bytes = connector.bytesMoved - bytesMoved;
    const blocks = connector.blocksMoved - blocksMoved;
    this.info(`Total bytes (blocks) moved in this iteration ${byteDesc(bytes)} (${blocks})`);
    return bytes;
  }

  private async dispatchFrom(source: StorageGroup): Promise<void> {
    const { sys, conf } = this.client;
    const { clock } = sys;
    const offer = new Set<MovableBlock>();
    const isWanted = () => source.scheduledBytes > 0 && !this.isOver;

    let movedMs = clock.monotonic();
    const startWhatFits = () => {
      while (isWanted() && this.startOne(source, offer)) movedMs = clock.monotonic();
      for (const block of this.moved) offer.delete(block);
    };

    for (let unlisted = 2 * source.scheduledBytes; unlisted > 0 && isWanted(); startWhatFits()) {
      const bytes = await this.list(source, unlisted, offer);
      if (bytes === 0) return;
      unlisted -= bytes;
    }

    // Keeps retrying the remaining blocks, whose DataNodes are backed off after an error.
    for (; offer.size > 0 && isWanted(); startWhatFits()) {
      const idleMs = Math.trunc(clock.monotonic() - movedMs);
      if (idleMs > conf.read(hdfsKeys['dfs.balancer.max-no-move-interval'])) {
        this.info(`Failed to find a pending move for ${idleMs} ms.  Skipping ${source}`);
        offer.clear();
      }
      await this.executor.idle.wait(IDLE_WAIT_MS);
      await sys.sleep(CHOICE_PAUSE_MS);
    }
    if (!this.isOver) return;

    const seconds = Math.trunc(this.maxMs / 1_000);
    this.info(
      `The maximum iteration time (${seconds} seconds) has been reached. Stopping ${source}`,
    );
  }

  /** Adds movable blocks of `source` to `offer`. Returns the listed bytes, or 0 after an error. */
  private async list(
    source: StorageGroup,
    maxBytes: number,
    offer: Set<MovableBlock>,
  ): Promise<number> {
    const { conf, log } = this.client;
    const size = Math.min(conf.read(hdfsKeys['dfs.balancer.getBlocks.size']), maxBytes);
    const minBlockSize = conf.read(hdfsKeys['dfs.balancer.getBlocks.min-block-size']);
    const listed = await resultOrException(() =>
      this.connector.namenode.getBlocks({ datanode: source.datanode, size, minBlockSize }),
    );
    if (listed instanceof JavaException) {
      log.warn(DISPATCHER_LOG, 'Exception while getting reportedBlock list', listed);
      return 0;
    }

    for (const { block, datanodes, types } of listed) {
      const known = this.blocks.get(block.id) ?? { block, locations: [] };
      known.locations = datanodes.flatMap(
        (uuid, at) => this.plan.groups.get(groupKey(uuid, types?.[at])) ?? [],
      );
      this.blocks.set(block.id, known);
      if (source.tasks.some(({ target }) => this.canMove(known, source, target))) offer.add(known);
    }

    return listed.reduce((sum, { block }) => sum + block.bytes, 0);
  }

  /** Starts moving one of the offered blocks. Returns false if no block can be moved now. */
  private startOne(source: StorageGroup, offer: ReadonlySet<MovableBlock>): boolean {
    const fits = (target: StorageGroup) => (block: MovableBlock) =>
      !this.executor.isDelayed(target) &&
      this.canMove(block, source, target) &&
      this.proxyFor(block, target);

    const task = source.tasks.find(({ target }) => [...offer].some(fits(target)));
    if (!task) return false;

    const { target } = task;
    const chosen = [...offer].find(fits(target))!;
    this.moved.add(chosen);
    source.scheduledBytes -= chosen.block.bytes;
    task.bytes -= chosen.block.bytes;
    if (task.bytes <= 0) source.tasks.splice(source.tasks.indexOf(task), 1);

    const proxy = this.proxyFor(chosen, target)!;
    this.executor.execute({ block: chosen.block, source, target, proxy });
    return true;
  }

  /** Whether the target lacks the block, and the move leaves it in as many racks as before. */
  private canMove(block: MovableBlock, source: StorageGroup, target: StorageGroup): boolean {
    const { locations } = block;
    const isThere = locations.some(({ datanode }) => datanode.uuid === target.datanode.uuid);
    if (this.moved.has(block) || isThere || !locations.includes(source)) return false;
    const isShared = ({ rack }: StorageGroup) =>
      [...locations, target].filter((group) => group.rack === rack).length > 1;
    return isShared(source) || !isShared(target);
  }

  /** Chooses the DataNode to copy the block from, preferring the rack of the target. */
  private proxyFor(block: MovableBlock, target: StorageGroup): StorageGroup | undefined {
    const ready = block.locations.filter((group) => !this.executor.isDelayed(group));
    return ready.find(({ rack }) => rack === target.rack) ?? ready[0];
  }

  private get maxMs(): number {
    return this.client.conf.read(hdfsKeys['dfs.balancer.max-iteration-time']);
  }

  /** Whether the iteration has used up its time. */
  private get isOver(): boolean {
    const elapsedMs = this.client.sys.clock.monotonic() - this.beganMs;
    return this.maxMs >= 0 && elapsedMs > this.maxMs;
  }

  private info(text: string): void {
    this.client.log.info(DISPATCHER_LOG, text);
  }
}

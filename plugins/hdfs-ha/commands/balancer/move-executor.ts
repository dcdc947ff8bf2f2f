/** `Dispatcher.executePendingMove`: moves blocks, several at the same time to each target. */

import { JavaException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { Monitor } from '../../transfer/monitor.ts';
import { type BlockMove, moveBlock, moveText } from './block-move.ts';
import { DISPATCHER_LOG } from './format.ts';
import type { NameNodeConnector } from './name-node-connector.ts';
import type { StorageGroup } from './storage-group.ts';

/** How long a DataNode gets no moves after a failed one. */
const DELAY_AFTER_ERROR_MS = 10_000;
const IDLE_WAIT_MS = 1_000;

/** The thread pool for the moves to one target. */
interface Executor {
  readonly threads: number;
  running: number;
  readonly queue: BlockMove[];
}

export class MoveExecutor {
  /** Notified after each move. */
  readonly idle: Monitor;
  readonly moves = { succeeded: 0, failed: 0 };
  private readonly executors = new Map<StorageGroup, Executor>();
  private threadsPerTarget = 1;

  constructor(
    private readonly connector: NameNodeConnector,
    /** `dfs.balancer.moverThreads` or `dfs.mover.moverThreads` */
    private freeThreads: number,
    private readonly isOver: () => boolean,
  ) {
    this.idle = new Monitor(connector.client.sys);
  }

  /** Divides the mover threads among the targets. Without this call, each target gets one thread. */
  divideThreads(targets: number): void {
    const { name } = hdfsKeys['dfs.balancer.moverThreads'];
    const { conf, log } = this.connector.client;
    const most = conf.read(hdfsKeys['dfs.datanode.balance.max.concurrent.moves']);
    const share = Math.trunc(this.freeThreads / targets);
    if (share === 0) {
      const why = `is too small for moving blocks to ${targets} targets. Balancing may be slower.`;
      return log.warn(DISPATCHER_LOG, `${name}=${this.freeThreads} ${why}`);
    }
    if (share > most) this.say('Limiting threads per target to the specified max.');
    this.threadsPerTarget = Math.min(share, most);
    this.say(`Allocating ${this.threadsPerTarget} threads per target.`);
  }

  execute(move: BlockMove): void {
    let executor = this.executors.get(move.target);
    if (!executor) {
      const threads = Math.min(this.threadsPerTarget, this.freeThreads);
      if (threads === 0) {
        const text = `No mover threads available: skip moving ${moveText(move)}`;
        return this.connector.client.log.warn(DISPATCHER_LOG, text);
      }
      this.freeThreads -= threads;
      executor = { threads, running: 0, queue: [] };
      this.executors.set(move.target, executor);
    }

    executor.queue.push(move);
    if (executor.running < executor.threads) void this.work(executor);
  }

  /** Waits for all moves. */
  async finish(): Promise<void> {
    while ([...this.executors.values()].some(({ running }) => running > 0)) {
      await this.connector.client.sys.sleep(IDLE_WAIT_MS);
    }
  }

  isDelayed({ delayedUntilMs }: StorageGroup): boolean {
    return this.connector.client.sys.clock.monotonic() < delayedUntilMs;
  }

  private async work(executor: Executor): Promise<void> {
    executor.running += 1;
    for (let move = executor.queue.shift(); move; move = executor.queue.shift()) {
      await this.dispatch(move);
      this.idle.notifyAll();
    }
    executor.running -= 1;
  }

  private async dispatch(move: BlockMove): Promise<void> {
    const { connector, moves } = this;
    const { log, sys } = connector.client;
    const text = moveText(move);
    try {
      await moveBlock(connector, move, this.isOver);
      connector.bytesMoved += move.block.bytes;
      connector.blocksMoved += 1;
      moves.succeeded += 1;
      this.say(`Successfully moved ${text}`);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      moves.failed += 1;
      log.warn(DISPATCHER_LOG, `Failed to move ${text}`, error);
      for (const group of [move.proxy, move.target]) {
        group.delayedUntilMs = sys.clock.monotonic() + DELAY_AFTER_ERROR_MS;
        this.say(`DDatanode:${group.name} activateDelay ${DELAY_AFTER_ERROR_MS / 1_000}.0 seconds`);
      }
    }
  }

  private say(text: string): void {
    this.connector.client.log.info(DISPATCHER_LOG, text);
  }
}

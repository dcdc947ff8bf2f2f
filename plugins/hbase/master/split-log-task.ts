/**
 * One task in `/hbase/splitWAL`, as the master follows it:
 *
 * - It is offered again if its worker resigns or dies, and a limited number of times if its worker is silent.
 * - It fails if its worker reports an error. The crash procedure then creates a new task.
 * - If somebody deletes the znode of an owned task, the task counts as done when it would be offered again.
 */

import { exceptionOf } from '../../hadoop-common/api.ts';
import { fileName } from '../fs/layout.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { ignoreFailure } from '../server/remote-error.ts';
import { encodeSplitTask, readSplitTask } from '../zookeeper/znode-contents.ts';
import { RESCAN } from '../zookeeper/znode-paths.ts';
import type { ServerManager } from './server-manager.ts';
import { archiveMarkedWal } from './wal-archive.ts';

export const COORDINATION_LOG = 'coordination.SplitLogManagerCoordination';

/** Undefined while the task goes on. */
type Outcome = 'done' | 'failed' | undefined;

interface Heartbeat {
  readonly worker: ServerName;
  readonly version: number;
  readonly seenMs: number;
}

export class SplitLogTask {
  /** Whether the task succeeded. Settles when its znode is deleted. */
  readonly result: Promise<boolean>;
  /** Makes the task read its znode again. */
  wake = (): void => {};
  private heartbeat: Heartbeat | undefined;
  private lostWorkers = 0;
  private hasLoggedLimit = false;

  /** @param isOrphan whether only an earlier master has offered the task */
  constructor(
    private readonly server: HBaseServer,
    private readonly servers: ServerManager,
    private readonly node: string,
    private isOrphan: boolean,
  ) {
    this.result = this.run();
  }

  get isOwned(): boolean {
    return this.heartbeat !== undefined;
  }

  private async run(): Promise<boolean> {
    const { sys, log, zk } = this.server;
    let outcome: Outcome;
    while (!outcome) {
      const woken = sys.promise<void>((resolve) => {
        this.wake = resolve;
      });
      outcome = await this.look().catch(ignoreFailure);
      if (!outcome) await woken;
    }

    if (outcome === 'done') log.info(COORDINATION_LOG, `Done splitting ${this.node}`);
    else log.warn(COORDINATION_LOG, `Error splitting ${this.node}`);
    await zk.delete(this.node).catch(ignoreFailure);
    return outcome === 'done';
  }

  private async look(): Promise<Outcome> {
    const { zk, log } = this.server;
    const found = await zk.readVersioned(this.node, true);
    if (!found) return this.hasLostWorker() ? this.endWithoutZnode() : undefined;

    const task = readSplitTask(found.content);
    if (task?.state === 'OWNED') this.heard(task.server, found.version);
    else if (task?.state === 'UNASSIGNED') await this.offerIfOrphan(found.version);
    else if (task) {
      log.info(COORDINATION_LOG, `Task ${this.node} entered state=${task.state} ${task.server}`);
      if (task.state === 'DONE') return this.archive();
      if (task.state === 'ERR') return 'failed';
      await this.offer(found.version);
    }

    if (this.hasLostWorker() && (await this.offer(found.version))) this.lostWorkers += 1;
    return undefined;
  }

  private heard(worker: ServerName, version: number): void {
    const { log, sys } = this.server;
    if (version === this.heartbeat?.version) return;
    if (!this.isOwned) log.info(COORDINATION_LOG, `Task ${this.node} acquired by ${worker}`);
    this.heartbeat = { worker, version, seenMs: sys.clock.monotonic() };
  }

  /** Whether the worker is dead, or silent while the task may still be taken from it. */
  private hasLostWorker(): boolean {
    const { server, heartbeat } = this;
    if (!heartbeat) return false;
    if (!this.servers.isOnline(heartbeat.worker)) return true;
    const silentMs = server.sys.clock.monotonic() - heartbeat.seenMs;
    if (silentMs < server.read('hbase.splitlog.manager.timeout')) return false;
    const limit = server.read('hbase.splitlog.max.resubmit');
    if (this.lostWorkers < limit) return true;
    const text = `Skipping resubmissions of task ${this.node} because threshold ${limit} reached`;
    if (!this.hasLoggedLimit) server.log.info(COORDINATION_LOG, text);
    this.hasLoggedLimit = true;
    return false;
  }

  /** The earlier master may have died before it woke the workers. */
  private async offerIfOrphan(version: number): Promise<void> {
    if (!this.isOrphan) return;
    this.server.log.info(COORDINATION_LOG, `Resubmitting unassigned orphan task ${this.node}`);
    await this.offer(version);
  }

  /** @returns false if a worker has written to the znode meanwhile */
  private async offer(version: number): Promise<boolean> {
    const { zk, log, serverName } = this.server;
    log.info(COORDINATION_LOG, `Resubmitting task ${this.node}`);
    const content = encodeSplitTask({ state: 'UNASSIGNED', server: serverName });
    if ((await zk.setIfVersion(this.node, content, version)) === undefined) return false;
    this.heartbeat = undefined;
    this.isOrphan = false;
    await wakeWorkers(this.server);
    return true;
  }

  private endWithoutZnode(): Outcome {
    const text = `Failed to resubmit because znode doesn't exist ${this.node} task done (or forced done by removing the znode)`;
    this.server.log.warn(COORDINATION_LOG, text);
    return 'done';
  }

  private async archive(): Promise<Outcome> {
    const { fs, log } = this.server;
    const wal = decodeURIComponent(fileName(this.node));
    const error = await exceptionOf(() => archiveMarkedWal(this.server, `${fs.root}/${wal}`));
    if (error) log.warn(COORDINATION_LOG, `Could not finish splitting of log file ${wal}`, error);
    return error ? 'failed' : 'done';
  }
}

/** Workers watch only the list of tasks, so a short-lived znode makes them read all tasks again. */
export async function wakeWorkers({ zk, serverName }: HBaseServer): Promise<void> {
  const data = zk.dataOf(encodeSplitTask({ state: 'DONE', server: serverName }));
  const prefix = `${zk.paths.splitWal}/${RESCAN}`;
  const mode = 'ephemeralSequential';
  await zk.delete(await zk.retrying('create', (client) => client.create(prefix, data, { mode })));
}

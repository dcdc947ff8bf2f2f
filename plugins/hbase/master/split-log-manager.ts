/**
 * `SplitLogManager`: with `hbase.split.wal.zk.coordinated`, the master writes one split task per WAL to
 * `/hbase/splitWAL`, and waits until RegionServers have completed the tasks.
 */

import { urlEncoded } from '../fs/layout.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { ignoreFailure } from '../server/remote-error.ts';
import type { ZKListener } from '../zookeeper/zk-watcher.ts';
import { encodeSplitTask } from '../zookeeper/znode-contents.ts';
import { RESCAN } from '../zookeeper/znode-paths.ts';
import type { ServerManager } from './server-manager.ts';
import { COORDINATION_LOG, SplitLogTask, wakeWorkers } from './split-log-task.ts';

export class SplitLogManager implements ZKListener {
  readonly name = 'SplitLogManager';
  /** The unfinished tasks, by the paths of their znodes. */
  private readonly tasks = new Map<string, SplitLogTask>();
  private lastCreatedMs = Infinity;

  constructor(
    private readonly server: HBaseServer,
    private readonly servers: ServerManager,
  ) {}

  /** Takes over the tasks of earlier masters. The live servers must be known, or their tasks are taken from them. */
  async start(): Promise<void> {
    const { server } = this;
    const { zk, log } = server;
    zk.register(this);

    const names = await zk.children(zk.paths.splitWal, false);
    const orphans = names.filter((name) => !name.startsWith(RESCAN));
    for (const name of orphans) {
      log.info(COORDINATION_LOG, `Found orphan task ${name}`);
      void this.follow(`${zk.paths.splitWal}/${name}`, true);
    }

    const rescans = names.length - orphans.length;
    log.info(COORDINATION_LOG, `Found ${orphans.length} orphan tasks and ${rescans} rescan nodes`);
    const periodMs = server.read('hbase.splitlog.manager.timeoutmonitor.period');
    void server.every(periodMs, () => this.checkTimeouts());
  }

  /** @returns how many of the WALs could not be split */
  async split(paths: readonly string[]): Promise<number> {
    this.lastCreatedMs = this.server.sys.clock.monotonic();
    const results = await Promise.all(paths.map((path) => this.splitOne(path)));
    return results.filter((isDone) => !isDone).length;
  }

  nodeDataChanged = (node: string): void => this.tasks.get(node)?.wake();

  /** The task's znode is named after the WAL's URL-encoded path below `hbase.rootdir`. */
  private async splitOne(path: string): Promise<boolean> {
    const { zk, fs, serverName } = this.server;
    const node = `${zk.paths.splitWal}/${urlEncoded(path.slice(fs.root.length + 1))}`;
    if (!this.tasks.has(node))
      await zk.createPlain(node, encodeSplitTask({ state: 'UNASSIGNED', server: serverName }));
    return this.follow(node, false);
  }

  private follow(node: string, isOrphan: boolean): Promise<boolean> {
    const known = this.tasks.get(node);
    if (known) return known.result;
    const task = new SplitLogTask(this.server, this.servers, node, isOrphan);
    this.tasks.set(node, task);
    return task.result.finally(() => this.tasks.delete(node));
  }

  /** Has each task check its worker, and reminds the workers if none has taken a task for long. */
  private async checkTimeouts(): Promise<void> {
    const { server } = this;
    const tasks = [...this.tasks.values()];
    for (const task of tasks) task.wake();
    if (tasks.length === 0 || tasks.some((task) => task.isOwned)) return;
    const waitedMs = server.sys.clock.monotonic() - this.lastCreatedMs;
    if (waitedMs > server.read('hbase.splitlog.manager.unassigned.timeout'))
      await wakeWorkers(server).catch(ignoreFailure);
  }
}

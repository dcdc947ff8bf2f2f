/**
 * `SplitLogManager`: with `hbase.split.wal.zk.coordinated`, the master writes one split task per WAL to
 * `/hbase/splitWAL`, and waits until a RegionServer has completed the task.
 */

import { fileName, urlEncoded } from '../fs/layout.ts';
import { hasHBaseBug } from '../history/bugs.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { ZKListener } from '../zookeeper/zk-watcher.ts';
import { encodeSplitTask, readSplitTask } from '../zookeeper/znode-contents.ts';
import type { ServerManager } from './server-manager.ts';

interface Task {
  readonly done: () => void;
  changedMs: number;
}

export class SplitLogManager implements ZKListener {
  readonly name = 'SplitLogManager';
  private readonly tasks = new Map<string, Task>();

  constructor(
    private readonly server: HBaseServer,
    private readonly servers: ServerManager,
  ) {}

  start(): void {
    this.server.zk.register(this);
  }

  async split(paths: readonly string[]): Promise<void> {
    await Promise.all(paths.map((path) => this.splitOne(path)));
  }

  nodeDataChanged = (path: string): Promise<void> => this.look(path);
  nodeDeleted = (path: string): Promise<void> => this.look(path);

  /** Has one WAL split. The task's znode is named after the WAL's URL-encoded path below `hbase.rootdir`. */
  private async splitOne(path: string): Promise<void> {
    const { zk, fs, sys } = this.server;
    const node = `${zk.paths.splitWal}/${urlEncoded(path.slice(fs.root.length + 1))}`;
    const done = sys.promise<void>((resolve) => {
      this.tasks.set(node, { done: resolve, changedMs: sys.clock.monotonic() });
    });
    await zk.createPlain(node, this.unassigned());
    await this.look(node);
    let isOver = false;
    void done.then(() => {
      isOver = true;
    });
    while (!isOver) {
      await sys.sleep(1_000, done);
      if (!isOver) await this.checkWorker(node);
    }
    await archiveWal(this.server, path);
  }

  private async look(node: string): Promise<void> {
    const task = this.tasks.get(node);
    if (!task) return;
    task.changedMs = this.server.sys.clock.monotonic();
    const content = await this.server.zk.read(node, true);
    const state = content === undefined ? 'DONE' : readSplitTask(content).state;
    if (state === 'ERR' || state === 'RESIGNED') return this.resubmit(node);
    if (state !== 'DONE') return;
    this.tasks.delete(node);
    await this.server.zk.delete(node);
    task.done();
  }

  /** Resubmits the task if its worker is dead or silent. */
  private async checkWorker(node: string): Promise<void> {
    const { zk, sys } = this.server;
    const content = await zk.read(node);
    if (content === undefined) return;
    const { state, server } = readSplitTask(content);
    const quietMs = sys.clock.monotonic() - (this.tasks.get(node)?.changedMs ?? 0);
    const isSilent = quietMs > this.server.read('hbase.splitlog.manager.timeout');
    if (state === 'OWNED' && (isSilent || !this.servers.isOnline(server)))
      await this.resubmit(node);
  }

  /** Marks a task as unassigned again, and wakes all workers by creating a short-lived RESCAN znode. */
  private async resubmit(node: string): Promise<void> {
    const { zk, sys } = this.server;
    await zk.set(node, this.unassigned());
    const task = this.tasks.get(node);
    if (task) task.changedMs = sys.clock.monotonic();
    const state = encodeSplitTask({ state: 'DONE', server: this.server.serverName });
    const rescan = await zk.zk.create(`${zk.paths.splitWal}/RESCAN`, zk.dataOf(state), {
      mode: 'ephemeralSequential',
    });
    await zk.delete(rescan);
  }

  private unassigned(): string {
    return encodeSplitTask({ state: 'UNASSIGNED', server: this.server.serverName });
  }
}

/** Moves a WAL that has been split to `oldWALs`. */
export async function archiveWal({ fs, log, sys }: HBaseServer, path: string): Promise<void> {
  if (hasHBaseBug(sys, 'HBASE-24632')) {
    await fs.delete(path);
    return;
  }
  await fs.move(path, `${fs.layout.oldWals}/${fileName(path)}`);
  log.info('wal.WALSplitUtil', `Moved ${fs.qualify(path)} to ${fs.qualify(fs.layout.oldWals)}`);
}

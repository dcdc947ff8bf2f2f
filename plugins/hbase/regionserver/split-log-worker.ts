/**
 * `SplitLogWorker`: with `hbase.split.wal.zk.coordinated`, RegionServers claim WAL-splitting tasks from
 * `/hbase/splitWAL`. The version of the znode decides who owns a task.
 */

import { is } from '../../../core/plugin/zookeeper.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { znodeContent } from '../protocols/messages.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { ZKListener } from '../zookeeper/zk-watcher.ts';
import { encodeSplitTask, readSplitTask, type TaskState } from '../zookeeper/znode-contents.ts';
import type { WalSplitter } from './wal-splitter.ts';

export class SplitLogWorker implements ZKListener {
  readonly name = 'SplitLogWorker';
  private running = 0;

  constructor(
    private readonly server: HBaseServer,
    private readonly splitter: WalSplitter,
  ) {}

  async start(): Promise<void> {
    this.server.zk.register(this);
    await this.look();
  }

  nodeChildrenChanged = async (path: string): Promise<void> => {
    if (path === this.server.zk.paths.splitWal) await this.look();
  };

  private async look(): Promise<void> {
    const { zk, sys } = this.server;
    const names = await zk.children(zk.paths.splitWal);
    const tasks = names.filter((name) => !name.startsWith('RESCAN'));
    for (const name of sys.random('SplitLogWorker').shuffle(tasks)) {
      if (this.running >= this.server.read('hbase.regionserver.wal.max.splitters')) return;
      await this.take(name);
    }
  }

  private async take(name: string): Promise<void> {
    const { zk } = this.server;
    const path = `${zk.paths.splitWal}/${name}`;
    try {
      const { data, stat } = await zk.zk.getData(path);
      if (readSplitTask(znodeContent(data ?? new Uint8Array(0))).state !== 'UNASSIGNED') return;
      const owned = await this.write(path, 'OWNED', stat.version);
      void this.work(path, decodeURIComponent(name), owned);
    } catch (error) {
      // These errors mean that another worker claimed the task first.
      if (!is(error, 'badVersion') && !is(error, 'noNode')) throw error;
    }
  }

  private async work(path: string, name: string, version: number): Promise<void> {
    const { fs } = this.server;
    this.running += 1;
    // This write is a heartbeat, without which the master would resubmit the task.
    const claimed = await this.write(path, 'OWNED', version);
    let state: TaskState = 'DONE';
    try {
      await this.splitter.split({ path: `${fs.root}/${name}`, flushed: {} });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      state = 'ERR';
    }
    this.running -= 1;
    await this.write(path, state, claimed);
    await this.look();
  }

  private async write(path: string, state: TaskState, version: number): Promise<number> {
    const { zk, serverName } = this.server;
    const data = zk.dataOf(encodeSplitTask({ state, server: serverName }));
    return (await zk.zk.setData(path, data, version)).version;
  }
}

/**
 * `SplitLogWorker`: with `hbase.split.wal.zk.coordinated`, RegionServers claim WAL-splitting tasks from
 * `/hbase/splitWAL`. The version of the znode decides who owns a task.
 */

import { JavaException } from '../../hadoop-common/api.ts';
import { fileName, isMetaWal } from '../fs/layout.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { ignoreFailure, ignoreJava } from '../server/remote-error.ts';
import type { ZKListener } from '../zookeeper/zk-watcher.ts';
import { encodeSplitTask, readSplitTask, type TaskState } from '../zookeeper/znode-contents.ts';
import { RESCAN } from '../zookeeper/znode-paths.ts';
import type { WalSplitter } from './wal-splitter.ts';

const LOG = 'coordination.ZkSplitLogWorkerCoordination';
/** After a claim, a worker leaves the next tasks to others for between one and two times this long. */
const CLAIM_PAUSE_MS = 500;
/** The pause after a search that found no task. */
const IDLE_PAUSE_MS = 1_000;

interface Claim {
  readonly node: string;
  version: number;
  reportedMs: number;
}

export class SplitLogWorker implements ZKListener {
  readonly name = 'SplitLogWorker';
  private readonly running = new Set<Promise<unknown>>();
  private wake = (): void => {};

  constructor(
    private readonly server: HBaseServer,
    private readonly splitter: WalSplitter,
  ) {}

  /** Searches for tasks whenever their list has changed, until the server stops. */
  async run(): Promise<void> {
    const { zk, sys } = this.server;
    zk.register(this);
    while (!this.server.isStopping) {
      const changed = sys.promise<void>((resolve) => {
        this.wake = resolve;
      });
      const claims = await this.search().catch(ignoreFailure);
      if (!claims) await sys.sleep(IDLE_PAUSE_MS);
      // A search that failed has left no watch.
      if (claims !== undefined) await changed;
    }
  }

  nodeChildrenChanged = (path: string): void => {
    if (path === this.server.zk.paths.splitWal) this.wake();
  };

  /** Tries each task once, those of `hbase:meta` first. @returns how many it has claimed */
  private async search(): Promise<number> {
    const { zk, sys } = this.server;
    const { splitWal } = zk.paths;
    const random = sys.random('SplitLogWorker');
    const { children } = await zk.retrying('getChildren', (client) =>
      client.getChildren(splitWal, true),
    );
    const names = random.shuffle(children.filter((name) => !name.startsWith(RESCAN)));
    const limit = this.server.read('hbase.regionserver.wal.max.splitters');

    let claims = 0;
    for (const name of names.toSorted((a, b) => Number(isMetaWal(b)) - Number(isMetaWal(a)))) {
      if (this.running.size >= limit) await Promise.race(this.running);
      const claim = await this.claim(`${splitWal}/${name}`);
      if (!claim) continue;
      claims += 1;
      const work: Promise<unknown> = this.work(claim).then(() => this.running.delete(work));
      this.running.add(work);
      await sys.sleep(random.int(CLAIM_PAUSE_MS, 2 * CLAIM_PAUSE_MS));
    }

    return claims;
  }

  private async claim(node: string): Promise<Claim | undefined> {
    const { zk, log, serverName } = this.server;
    const found = this.server.isStopping ? undefined : await zk.readVersioned(node);
    if (!found || readSplitTask(found.content)?.state !== 'UNASSIGNED') return undefined;
    const claim = { node, version: found.version, reportedMs: -Infinity };
    if (!(await this.write(claim, 'OWNED'))) return undefined;
    log.info(LOG, `worker ${serverName} acquired task ${node}`);
    return claim;
  }

  private async work(claim: Claim): Promise<void> {
    const { fs, log } = this.server;
    const wal = decodeURIComponent(fileName(claim.node));
    const path = `${fs.root}/${wal}`;
    const result = await this.splitter.split({ path, flushed: {} }, () => this.heartbeat(claim));
    if (result instanceof JavaException)
      return this.end(claim, this.server.isStopping ? 'RESIGNED' : 'ERR');
    if (result === 'cancelled')
      return log.warn('handler.WALSplitterHandler', `task execution preempted ${wal}`);
    if (result === 'corrupt') await fs.write(fs.layout.corruptMark(path), '').catch(ignoreJava);
    await this.end(claim, 'DONE');
  }

  /** Tells the master of progress, if that is due. @returns false if the task was taken from this worker */
  private async heartbeat(claim: Claim): Promise<boolean> {
    const { server } = this;
    const periodMs =
      server.read('hbase.splitlog.report.period') ??
      server.read('hbase.splitlog.manager.timeout') / 3;
    const nowMs = server.sys.clock.monotonic();
    if (nowMs - claim.reportedMs <= periodMs) return true;
    claim.reportedMs = nowMs;
    const isOwner = await this.write(claim, 'OWNED');
    if (!isOwner) server.log.warn(LOG, `Failed to heartbeat the task${claim.node}`);
    return isOwner;
  }

  private async end(claim: Claim, state: TaskState): Promise<void> {
    const { log, serverName } = this.server;
    const task = `${state} ${serverName}`;
    if (await this.write(claim, state))
      log.info(LOG, `successfully transitioned task ${claim.node} to final state ${task}`);
    else log.warn(LOG, `failed to end task, ${claim.node} ${task}`);
  }

  /** @returns false if somebody else has changed the task, or if ZooKeeper cannot be reached */
  private async write(claim: Claim, state: TaskState): Promise<boolean> {
    const { zk, serverName } = this.server;
    const content = encodeSplitTask({ state, server: serverName });
    const version = await zk.setIfVersion(claim.node, content, claim.version).catch(ignoreFailure);
    claim.version = version ?? claim.version;
    return version !== undefined;
  }
}

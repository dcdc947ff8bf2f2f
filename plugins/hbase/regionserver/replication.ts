/** `ReplicationSourceManager`: a source for each peer, and one for each queue of a dead server. */

import type { Lock } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { CAVEATS } from '../caveats.ts';
import type { ReplicationLoad } from '../protocols/cluster-status.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { ReplicationPeer } from '../protocols/replication.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { peerIdOf, type Queue, ReplicationNodes } from '../zookeeper/replication-nodes.ts';
import { ReplicationSource } from './replication-source.ts';
import { readWal, type WalEntry } from './store-file.ts';

const CORRUPT_LOG = {
  notModelled: msg`[corrupt-log-replication] the replication of a corrupt log`,
  what: msg`[replication-goes-on] the queue continues with the next log. A real one can get stuck on the corrupt log`,
};

const QUEUE_WITHOUT_PEER = {
  notModelled: msg`[queue-without-peer] the recovery of a queue whose peer is deleted`,
  what: msg`[queue-stays] the queue stays, and the recovery of its server ends. A real master retries forever`,
};

export class Replication {
  /** This cluster's id, which marks the edits that are sent. */
  ownId = '';
  private peers: readonly ReplicationPeer[] = [];
  private readonly sources = new Map<string, ReplicationSource>();
  /** The dead servers for whose queues the pause has begun. */
  private readonly announcedClaims = new Set<ServerName>();
  /** Whether the current WAL has an edit of a replicated family. */
  private hasEditsInLog = (): boolean => false;
  private readonly nodes: ReplicationNodes;
  /** Keeps a change of a peer from overtaking the first reading of all. */
  private readonly lock: Lock;

  constructor(private readonly server: HBaseServer) {
    this.nodes = new ReplicationNodes(server.zk);
    this.lock = server.sys.lock('replication peers');
  }

  /** Reads the peers. Nobody watches them: the master reports each change. @throws ReplicationException */
  start(): Promise<void> {
    return this.changePeers(() => this.nodes.peers());
  }

  refreshPeer(id: string, isRemoved: boolean): Promise<void> {
    return this.changePeers(async () => {
      const others = this.peers.filter((peer) => peer.id !== id);
      return isRemoved ? others : [...others, await this.nodes.peer(id)];
    });
  }

  private async changePeers(read: () => Promise<readonly ReplicationPeer[]>): Promise<void> {
    await this.lock.acquire();
    try {
      await this.setPeers(await read());
    } finally {
      this.lock.release();
    }
  }

  private async setPeers(peers: readonly ReplicationPeer[]): Promise<void> {
    this.peers = peers;
    for (const [id, source] of this.sources) {
      const peer = this.peerOf(id);
      if (peer) source.update(peer);
      else {
        this.sources.delete(id);
        await source.end();
      }
    }
    for (const peer of peers) {
      if (this.sources.has(peer.id)) continue;
      if (this.hasEditsInLog()) this.server.sys.caveat(CAVEATS.earlierEdits);
      void this.addSource(peer.id, peer).run(false);
    }
  }

  /** The load of each replication source; undefined if there are no sources. */
  loads(): readonly ReplicationLoad[] | undefined {
    return this.sources.size === 0 ? undefined : [...this.sources.values()].map(({ load }) => load);
  }

  private addSource(id: string, peer: ReplicationPeer): ReplicationSource {
    const source = new ReplicationSource(this.server, id, peer, this.ownId);
    this.sources.set(id, source);
    return source;
  }

  /**
   * Passes an edit to the replication sources once it is in the WAL. If the WAL rolled during the write, the
   * edit may be in the new file.
   */
  async written(stored: Promise<string>, entry: WalEntry, log: () => string): Promise<string> {
    const sources = this.peers.flatMap(({ id }) => this.sources.get(id) ?? []);
    const first = log();
    this.hasEditsInLog = () => log() === first;
    const [path] = await Promise.all([stored, ...sources.map((source) => source.register(first))]);
    await Promise.all(sources.map((source) => source.register(log())));
    for (const source of sources) source.add(first, entry);
    return path;
  }

  /**
   * `ClaimReplicationQueuesProcedure`. It begins with a pause, which lets the dead server's last shipments arrive. The
   * real server pauses outside any call, so the RPC timeout must not apply here either.
   * @returns how long the master must wait before it calls again, or 0 once the queues are claimed
   */
  async claim(dead: ServerName): Promise<{ readonly waitMs: number }> {
    if (this.announcedClaims.has(dead)) {
      await this.claimQueues(dead);
      return { waitMs: 0 };
    }

    this.announcedClaims.add(dead);
    const pauseMs = Math.max(1, this.server.read('replication.sleep.before.failover'));
    return { waitMs: this.server.sys.random('replication').int(pauseMs, 2 * pauseMs) };
  }

  private async claimQueues(dead: ServerName): Promise<void> {
    const { zk, sys } = this.server;
    let isAllClaimed = true;
    for (const queue of await this.nodes.queuesOf(dead)) {
      const peer = this.peerOf(queue.id);
      if (peer) await this.claimQueue(queue, peer);
      else isAllClaimed = false;
    }
    if (isAllClaimed) await zk.delete(`${zk.paths.queues}/${dead}`);
    else sys.caveat(QUEUE_WITHOUT_PEER);
  }

  private async claimQueue(queue: Queue, peer: ReplicationPeer): Promise<void> {
    const { zk, fs, log, sys } = this.server;
    const newId = `${queue.id}-${queue.server}`;
    const source = this.addSource(newId, peer);
    for (const name of await this.nodes.logsOf(queue)) {
      const position = Number(await zk.read(`${queue.path}/${name}`));
      const path = `${fs.layout.oldWals}/${name}`;
      if (await fs.exists(path)) {
        await source.register(name, position);
        const { entries: all, damage } = await readWal(fs, path);
        if (damage) sys.caveat(CORRUPT_LOG);
        const entries = all.filter(({ scopes }) => scopes);
        for (const entry of entries.slice(position)) source.add(name, entry);
      }
      await zk.delete(`${queue.path}/${name}`);
    }
    await zk.delete(queue.path);

    const text = `Claimed queue ${queue.id} of ${queue.server}`;
    log.info('regionserver.ReplicationSourceManager', text);
    void source.run(true).then(() => this.sources.delete(newId));
  }

  private peerOf(queueId: string): ReplicationPeer | undefined {
    return this.peers.find(({ id }) => id === peerIdOf(queueId));
  }
}

/** `ReplicationPeerManager`: reads the peers from ZooKeeper once, and writes each change there. The RegionServers ship the edits. */

import { msg } from '../../../core/plugin/internal.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { ServerName } from '../protocols/regions.ts';
import { clusterAddress, type ReplicationPeer } from '../protocols/replication.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { peerIdOf, type Queue, ReplicationNodes } from '../zookeeper/replication-nodes.ts';
import type { ServerManager } from './server-manager.ts';

/** How soon the master notices that a server has died during its pause before a claim, or that one has come back. */
const HEIR_POLL_MS = 1_000;

const PEER_WITHOUT_ZNODE = {
  notModelled: msg`[peer-without-znode] the change of a peer whose znode is deleted`,
  what: msg`[peer-change-fails] the command fails at once. A real master retries forever`,
};

export class ReplicationPeers {
  private peers = new Map<string, ReplicationPeer>();
  private readonly nodes: ReplicationNodes;

  constructor(
    private readonly server: HBaseServer,
    private readonly servers: ServerManager,
  ) {
    this.nodes = new ReplicationNodes(server.zk);
  }

  /** @throws ReplicationException */
  async load(): Promise<void> {
    this.peers = new Map((await this.nodes.peers()).map((peer) => [peer.id, peer]));
  }

  all(): readonly ReplicationPeer[] {
    return [...this.peers.values()];
  }

  /** @throws ReplicationPeerNotFoundException */
  find(id: string): ReplicationPeer {
    const found = this.peers.get(id);
    if (found) return found;
    throw hbaseException('peerNotFound', id);
  }

  async add(peer: ReplicationPeer): Promise<void> {
    const refuse = (text: string) => hbaseException('doNotRetry', text);
    // Reject dashes, because replication queue names use a dash as the separator after the peer id.
    if (peer.id.includes('-')) throw refuse(`Found invalid peer name: ${peer.id}`);
    if (this.peers.has(peer.id)) throw refuse(`Replication peer ${peer.id} already exists`);

    const address = clusterAddress(peer.clusterKey);
    if (!address) throw refuse(`Invalid cluster key: ${peer.clusterKey}`);

    const sorted = (hosts: string): string => hosts.split(',').sort().join(',');
    const { conf, zk } = this.server;
    const own = sorted(conf.get('hbase.zookeeper.quorum') ?? 'localhost');
    if (address.znodeParent === zk.paths.base && sorted(address.quorum) === own) {
      const why = 'should not replicate to itself for HBaseInterClusterReplicationEndpoint';
      throw refuse(`Invalid cluster key: ${peer.clusterKey}, ${why}`);
    }

    const [left] = await this.queuesFor(peer.id);
    if (left) {
      const queue = `replicator: ${left.server}, queueId: ${left.id}`;
      throw refuse(`undeleted queue for peerId: ${peer.id}, ${queue}`);
    }

    await this.nodes.addPeer(peer);
    this.peers.set(peer.id, peer);
    await this.notify(peer.id, false);
  }

  async update(id: string, change: Partial<ReplicationPeer>): Promise<void> {
    const peer = { ...this.find(id), ...change, id };
    if (change.bandwidth)
      this.server.sys.caveat({
        notModelled: 'set_peer_bandwidth',
        what: msg`[edits-sent-full] edits are sent at full speed`,
      });

    const isState = change.isEnabled !== undefined;
    if (!(await (isState ? this.nodes.setState(peer) : this.nodes.setConfig(peer)))) {
      this.server.sys.caveat(PEER_WITHOUT_ZNODE);
      throw hbaseException('doNotRetry', `update peer storage for peer ${id} failed`);
    }

    this.peers.set(id, peer);
    await this.notify(id, false);
  }

  async remove(id: string): Promise<void> {
    this.find(id);
    await this.nodes.removePeer(id);
    this.peers.delete(id);
    await this.notify(id, true);
    for (const queue of await this.queuesFor(id)) await this.nodes.removeQueue(queue);
  }

  private async queuesFor(peerId: string): Promise<readonly Queue[]> {
    return (await this.nodes.queues()).filter(({ id }) => peerIdOf(id) === peerId);
  }

  /** Waits until every RegionServer has taken the change. */
  private async notify(id: string, isRemoved: boolean): Promise<void> {
    await this.servers.calls.sendToAll((remote) => remote.setReplicationPeers({ id, isRemoved }));
  }

  /** Hands the replication queues of a dead server to a live one. */
  async claimQueues(dead: ServerName): Promise<void> {
    if ((await this.nodes.queuesOf(dead)).length === 0) return;
    for (;;) {
      const [heir] = this.server.sys.random('replication').shuffle(this.servers.online());
      if (!heir) {
        await this.server.sys.sleep(HEIR_POLL_MS);
        continue;
      }

      await this.handOver(dead, heir);
      // Try another server if the chosen server has died too, because it may have left queues unclaimed.
      if (this.servers.isOnline(heir)) return;
    }
  }

  /** Ends when `heir` has claimed the queues, or is dead. */
  private async handOver(dead: ServerName, heir: ServerName): Promise<void> {
    let waitMs = 0;
    const claim = () =>
      this.servers.calls.send(heir, async (remote) => {
        ({ waitMs } = await remote.claimReplicationQueues({ server: dead }));
      });

    await claim();
    if (waitMs === 0) return;
    for (; waitMs > 0 && this.servers.isOnline(heir); waitMs -= HEIR_POLL_MS)
      await this.server.sys.sleep(Math.min(waitMs, HEIR_POLL_MS));
    await claim();
  }

  /** Returns the names of the WALs that are still in a replication queue. */
  async neededLogs(): Promise<ReadonlySet<string>> {
    const names = new Set<string>();
    for (const queue of await this.nodes.queues())
      for (const log of await this.nodes.logsOf(queue)) names.add(log);
    return names;
  }
}

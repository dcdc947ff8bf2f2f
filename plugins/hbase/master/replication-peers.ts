/** `ReplicationPeerManager`: manages the list of replication peers. The RegionServers ship the edits. */

import { msg } from '../../../core/plugin/internal.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import type { ServerName } from '../protocols/regions.ts';
import { clusterAddress, type ReplicationPeer } from '../protocols/replication.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { MasterStore } from './master-store.ts';
import type { ServerManager } from './server-manager.ts';

export class ReplicationPeers {
  constructor(
    private readonly server: HBaseServer,
    private readonly store: MasterStore,
    private readonly servers: ServerManager,
  ) {}

  all(): readonly ReplicationPeer[] {
    return this.store.peers;
  }

  /** @throws ReplicationPeerNotFoundException */
  find(id: string): ReplicationPeer {
    const found = this.store.peers.find((peer) => peer.id === id);
    if (found) return found;
    throw hbaseException('peerNotFound', id);
  }

  async add(peer: ReplicationPeer): Promise<void> {
    const refuse = (text: string) => hbaseException('doNotRetry', text);
    // Reject dashes, because replication queue names use a dash as the separator after the peer id.
    if (peer.id.includes('-')) throw refuse(`Found invalid peer name: ${peer.id}`);
    if (this.store.peers.some(({ id }) => id === peer.id)) {
      throw refuse(`Replication peer ${peer.id} already exists`);
    }
    const address = clusterAddress(peer.clusterKey);
    if (!address) throw refuse(`Invalid cluster key: ${peer.clusterKey}`);
    const sorted = (hosts: string): string => hosts.split(',').sort().join(',');
    const { conf, zk } = this.server;
    const own = sorted(conf.get('hbase.zookeeper.quorum') ?? 'localhost');
    if (address.znodeParent === zk.paths.base && sorted(address.quorum) === own) {
      const why = 'should not replicate to itself for HBaseInterClusterReplicationEndpoint';
      throw refuse(`Invalid cluster key: ${peer.clusterKey}, ${why}`);
    }
    await this.save([...this.store.peers, peer]);
  }

  async update(id: string, change: Partial<ReplicationPeer>): Promise<void> {
    this.find(id);
    if (change.bandwidth)
      this.server.sys.caveat({
        notModelled: 'set_peer_bandwidth',
        what: msg`[edits-sent-full] edits are sent at full speed`,
      });
    await this.save(
      this.store.peers.map((peer) => (peer.id === id ? { ...peer, ...change, id } : peer)),
    );
  }

  async remove(id: string): Promise<void> {
    this.find(id);
    await this.save(this.store.peers.filter((peer) => peer.id !== id));
    const { zk } = this.server;
    await zk.delete(`${zk.paths.in('replication/peers')}/${id}`);
  }

  /** Stores the peers, and waits until every RegionServer has them. */
  private async save(peers: readonly ReplicationPeer[]): Promise<void> {
    const { zk } = this.server;
    await this.store.update({ peers });
    for (const path of ['replication', 'replication/peers']) await zk.ensure(zk.paths.in(path));
    for (const { id } of peers) await zk.ensure(`${zk.paths.in('replication/peers')}/${id}`);
    const notify = (server: ServerName): Promise<void> =>
      this.servers.callWhileOnline(server, (remote) => remote.setReplicationPeers({ peers }));
    await Promise.all(this.servers.online().map(notify));
  }

  /** Hands the replication queues of a dead server to a live one. */
  async claimQueues(dead: ServerName): Promise<void> {
    if (this.store.peers.length === 0) return;
    for (;;) {
      const [heir] = this.server.sys.random('replication').shuffle(this.servers.online());
      if (!heir) return;
      await this.servers.callWhileOnline(heir, (remote) =>
        remote.claimReplicationQueues({ server: dead }),
      );
      // Try another server if the chosen server has died too, because it may have left queues unclaimed.
      if (this.servers.isOnline(heir)) return;
    }
  }

  /** Returns the names of the WALs that are still in a replication queue. */
  async neededLogs(): Promise<ReadonlySet<string>> {
    const names = new Set<string>();
    if (this.store.peers.length === 0) return names;
    const { zk } = this.server;
    const root = zk.paths.in('replication/rs');
    for (const server of await zk.children(root, false)) {
      for (const queue of await zk.children(`${root}/${server}`, false)) {
        for (const log of await zk.children(`${root}/${server}/${queue}`, false)) names.add(log);
      }
    }
    return names;
  }
}

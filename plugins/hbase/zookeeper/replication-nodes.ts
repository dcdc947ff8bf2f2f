/** The peers of replication and the list of queues. ZooKeeper has the only copy of both. */

import { JavaException } from '../../hadoop-common/api.ts';
import { ReplicationPeerSchema, ReplicationStateSchema } from '../proto/hbase_pb.ts';
import { type Bytes, bytesOf, bytesOfText, rawBytes, textOfBytes } from '../protocols/bytes.ts';
import { decodeWithMagic, encodeWithMagic } from '../protocols/messages.ts';
import { tableNameOf, tableParts } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import type { ReplicationPeer } from '../protocols/replication.ts';
import type { ZKWatcher } from './zk-watcher.ts';

export const REPLICATION_EXCEPTION = 'org.apache.hadoop.hbase.replication.ReplicationException';
const ANY_VERSION = -1;

export interface Queue {
  readonly server: ServerName;
  readonly id: string;
  readonly path: string;
}

/** `1-m3,16020,1700000000000` is the queue for peer 1, recovered from m3. */
export const peerIdOf = (queueId: string): string => queueId.split('-')[0] ?? '';

export class ReplicationNodes {
  constructor(private readonly zk: ZKWatcher) {}

  /** @throws ReplicationException */
  async peers(): Promise<ReplicationPeer[]> {
    const peers: ReplicationPeer[] = [];
    for (const id of (await this.zk.children(this.zk.paths.peers, false)).toSorted())
      peers.push(await this.peer(id));
    return peers;
  }

  /** A peer without a state is disabled. @throws ReplicationException if it has no configuration */
  async peer(id: string): Promise<ReplicationPeer> {
    const config = decodeConfig(id, await this.zk.read(this.configPath(id)));
    const state = await this.zk.read(this.statePath(id));
    return { ...config, isEnabled: state === encodeState(true) };
  }

  async addPeer(peer: ReplicationPeer): Promise<void> {
    const { zk } = this;
    for (const path of [zk.paths.replication, zk.paths.peers]) await zk.ensure(path);
    await zk.create(this.configPath(peer.id), encodeConfig(peer));
    await zk.create(this.statePath(peer.id), encodeState(peer.isEnabled));
  }

  /** @returns false if the znode is missing, which is not created anew */
  setState({ id, isEnabled }: ReplicationPeer): Promise<boolean> {
    return this.overwrite(this.statePath(id), encodeState(isEnabled));
  }

  /** @returns false if the znode is missing, which is not created anew */
  setConfig(peer: ReplicationPeer): Promise<boolean> {
    return this.overwrite(this.configPath(peer.id), encodeConfig(peer));
  }

  /** @returns false if the znode of the log is missing */
  setPosition(path: string, position: number): Promise<boolean> {
    return this.overwrite(path, String(position));
  }

  async removePeer(id: string): Promise<void> {
    await this.zk.delete(this.statePath(id));
    await this.zk.delete(this.configPath(id));
  }

  /** The queues of all servers, dead or alive. */
  async queues(): Promise<Queue[]> {
    const queues: Queue[] = [];
    for (const server of await this.zk.children(this.zk.paths.queues, false))
      queues.push(...(await this.queuesOf(server)));
    return queues;
  }

  async queuesOf(server: ServerName): Promise<Queue[]> {
    const folder = `${this.zk.paths.queues}/${server}`;
    const ids = await this.zk.children(folder, false);
    return ids.map((id) => ({ server, id, path: `${folder}/${id}` }));
  }

  /** The names of a queue's logs, oldest first. */
  async logsOf({ path }: Queue): Promise<readonly string[]> {
    return (await this.zk.children(path, false)).toSorted();
  }

  async removeQueue(queue: Queue): Promise<void> {
    for (const log of await this.logsOf(queue)) await this.zk.delete(`${queue.path}/${log}`);
    await this.zk.delete(queue.path);
  }

  private async overwrite(path: string, content: Bytes): Promise<boolean> {
    return (await this.zk.setIfVersion(path, content, ANY_VERSION)) !== undefined;
  }

  private configPath(id: string): string {
    return `${this.zk.paths.peers}/${id}`;
  }

  private statePath(id: string): string {
    return `${this.configPath(id)}/peer-state`;
  }
}

const encodeText = (text: string): Uint8Array => rawBytes(bytesOfText(text));
const decodeText = (bytes = new Uint8Array(0) as Uint8Array): string => textOfBytes(bytesOf(bytes));

function encodeState(isEnabled: boolean): Bytes {
  return encodeWithMagic(ReplicationStateSchema, { state: isEnabled ? 0 : 1 });
}

function encodeConfig(peer: ReplicationPeer): Bytes {
  const tableFamilies = Object.entries(peer.tableFamilies).map(([table, families]) => {
    const [namespace, qualifier] = tableParts(table);
    const tableName = { namespace: encodeText(namespace), qualifier: encodeText(qualifier) };
    return { tableName, families: families.map(encodeText) };
  });

  return encodeWithMagic(ReplicationPeerSchema, {
    clusterKey: peer.clusterKey,
    tableFamilies,
    namespaces: peer.namespaces.map(encodeText),
    bandwidth: BigInt(Math.trunc(peer.bandwidth)),
    replicateAll: peer.replicateAll,
    serial: false,
  });
}

function decodeConfig(id: string, content: Bytes | undefined): Omit<ReplicationPeer, 'isEnabled'> {
  if (!content) {
    const text = `Replication peer config data shouldn't be empty, peerId=${id}`;
    throw new JavaException(REPLICATION_EXCEPTION, text);
  }

  // Data without the prefix is the cluster key alone, as old releases wrote it.
  const message = decodeWithMagic(
    ReplicationPeerSchema,
    content.startsWith('PBUF')
      ? content
      : encodeWithMagic(ReplicationPeerSchema, { clusterKey: content, replicateAll: true }),
  );
  if (!message) {
    const text = `Failed to parse replication peer config for peer with id=${id}`;
    throw new JavaException(REPLICATION_EXCEPTION, text);
  }

  const tables = message.tableFamilies.map(({ tableName, families }) => [
    tableNameOf(decodeText(tableName?.namespace), decodeText(tableName?.qualifier)),
    families.map(decodeText),
  ]);

  return {
    id,
    clusterKey: message.clusterKey,
    replicateAll: message.replicateAll,
    tableFamilies: Object.fromEntries(tables),
    namespaces: message.namespaces.map(decodeText),
    bandwidth: Number(message.bandwidth),
  };
}

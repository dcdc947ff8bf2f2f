/**
 * `ReplicationSource`: sends edits to a peer in the order of the write-ahead logs, and stores its position
 * in ZooKeeper. After a crash another server resumes from there, so an edit may be sent twice. That is
 * harmless, because the edit keeps its time stamp.
 */

import type { Lock } from '../../../core/plugin/index.ts';
import { KeeperException } from '../../../core/plugin/zookeeper.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { connectionTo, type HBaseConnection } from '../client/connection.ts';
import { textOfBytes } from '../protocols/bytes.ts';
import type { Mutation } from '../protocols/cells.ts';
import type { ReplicationLoad } from '../protocols/cluster-status.ts';
import { isForPeer, type ReplicationPeer } from '../protocols/replication.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { traceOf } from '../trace.ts';
import { REPLICATION_EXCEPTION, ReplicationNodes } from '../zookeeper/replication-nodes.ts';
import type { WalEntry } from './store-file.ts';

const LOG = 'regionserver.ReplicationSource';
/** The maximum number of WAL entries between updates of the position in ZooKeeper. */
const BATCH = 100;
const RETRY_MS = 1_000;

interface QueuedEdit {
  readonly log: string;
  readonly entry: WalEntry;
  /** The wall-clock time at which the entry was queued. */
  readonly at: number;
}

export class ReplicationSource {
  private queue: QueuedEdit[] = [];
  /** WAL name -> the number of its entries that were sent to the peer. Oldest WAL first. */
  private readonly positions = new Map<string, number>();
  private readonly connection: HBaseConnection;
  /** Guards the znodes of the queue: nothing may be written there after {@link end}. */
  private readonly lock: Lock;
  private peerId: Promise<string> | undefined;
  private isStopped = false;
  private editsRead = 0;
  private editsSent = 0;
  private sentAt = 0;
  private wake = (): void => {};

  /** @param id the queue id: the peer id, followed by the names of the dead servers that owned the queue */
  constructor(
    private readonly server: HBaseServer,
    private readonly id: string,
    public peer: ReplicationPeer,
    private readonly ownId: string,
  ) {
    this.connection = connectionTo(server.sys, peer.clusterKey);
    this.lock = server.sys.lock(`replication queue ${id}`);
  }

  private get folder(): string {
    const { zk, serverName } = this.server;
    return `${zk.paths.queues}/${serverName}/${this.id}`;
  }

  /** Creates the znode for a WAL, so that another server can resume replicating it if this server dies. */
  async register(log: string, position = 0): Promise<void> {
    if (this.positions.has(log)) return;
    this.positions.set(log, position);
    const { zk, serverName } = this.server;
    const { replication, queues } = zk.paths;
    await this.onNodes(async () => {
      for (const path of [replication, queues, `${queues}/${serverName}`, this.folder]) {
        await zk.ensure(path);
      }
      await zk.set(`${this.folder}/${log}`, String(position));
    });
  }

  /** Updates the znodes of the queue. The server aborts if that fails, since it would lose its position. */
  private async onNodes(work: () => Promise<void>): Promise<void> {
    await this.lock.acquire();
    try {
      if (!this.isStopped) await work();
    } catch (error) {
      if (!(error instanceof KeeperException)) throw error;
      this.abort(error.message);
    } finally {
      this.lock.release();
    }
  }

  private abort(text: string): never {
    const why = new JavaException(REPLICATION_EXCEPTION, text);
    return this.server.abort('Failed to operate on replication queue', why);
  }

  add(log: string, entry: WalEntry): void {
    this.queue.push({ log, entry, at: this.server.sys.clock.wall() });
    this.editsRead += 1;
    this.wake();
  }

  update(peer: ReplicationPeer): void {
    this.peer = peer;
    this.wake();
  }

  get load(): ReplicationLoad {
    const { id, peer, positions, editsRead, editsSent, sentAt } = this;
    const isRecovered = id !== peer.id;
    const nextAt = this.queue[0]?.at ?? 0;
    const counts = { logs: positions.size, editsRead, editsSent };
    return { peer: peer.id, queue: id, isRecovered, ...counts, sentAt, nextAt };
  }

  /** Sends edits until the source is stopped, or until a recovered queue is empty. */
  async run(isRecovered: boolean): Promise<void> {
    const { sys, log } = this.server;
    while (!this.isStopped) {
      const change = sys.promise<void>((resolve) => {
        this.wake = resolve;
      });
      if (this.queue.length === 0 && isRecovered) break;
      if (this.queue.length === 0 || !this.peer.isEnabled) {
        await change;
        continue;
      }

      try {
        await this.sendSome();
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        const text = `Can't replicate to peer ${this.peer.id}, will retry`;
        log.warn(LOG, text, error);
        await sys.sleep(RETRY_MS);
      }
    }
    await this.end();
  }

  private async sendSome(): Promise<void> {
    const { sys } = this.server;
    const log = this.queue[0]!.log;
    const length = this.queue.slice(0, BATCH).findIndex((entry) => entry.log !== log);
    const some = this.queue.slice(0, length < 0 ? BATCH : length);
    for (const { entry } of some) {
      await this.send(entry);
      if (this.isStopped) return;
    }

    this.queue = this.queue.slice(some.length);
    this.editsSent += some.length;
    this.sentAt = sys.clock.wall();
    await this.onNodes(() => this.savePosition(log, (this.positions.get(log) ?? 0) + some.length));
    traceOf(sys).observe('edits-replicated', { peer: this.peer.id, edits: some.length });
  }

  /** Stores the position in the given WAL, and deletes the znodes of older WALs. */
  private async savePosition(log: string, position: number): Promise<void> {
    const { zk, serverName } = this.server;
    this.positions.set(log, position);
    if (!(await new ReplicationNodes(zk).setPosition(`${this.folder}/${log}`, position))) {
      const where = `serverName=${serverName}, queueId=${this.id}, fileName=${log}`;
      this.abort(`Failed to set log position (${where}, position=${position})`);
    }
    for (const older of [...this.positions.keys()]) {
      if (older === log) break;
      this.positions.delete(older);
      await zk.delete(`${this.folder}/${older}`);
    }
  }

  /** Sends one entry to the peer, unless the entry came from that peer. */
  private async send({ table, rows, scopes = [], clusters = [] }: WalEntry): Promise<void> {
    this.peerId ??= this.connection.registry.clusterId();
    const peerId = await this.peerId.catch((error: unknown) => {
      this.peerId = undefined;
      throw error;
    });
    if (clusters.includes(peerId)) return;

    const families = scopes.filter((family) => isForPeer(this.peer, table, textOfBytes(family)));
    const target = this.connection.table(table);
    for (const [row, cells] of rows) {
      const own = cells.filter(({ family }) => families.includes(family));
      for (const kind of ['PUT', 'DELETE'] as const) {
        const some = own.filter(({ type }) => (type === 'Put') === (kind === 'PUT'));
        const mutation: Mutation = {
          kind,
          row,
          cells: some.map(({ seq: _seq, ...cell }) => cell),
          clusters: [...clusters, this.ownId],
        };
        if (some.length > 0) await target.mutate(mutation);
      }
    }
  }

  /** Stops the source and deletes its znodes. */
  async end(): Promise<void> {
    const { zk } = this.server;
    await this.onNodes(async () => {
      this.isStopped = true;
      this.wake();
      for (const log of this.positions.keys()) await zk.delete(`${this.folder}/${log}`);
      await zk.delete(this.folder);
      await this.connection.close();
    });
  }
}

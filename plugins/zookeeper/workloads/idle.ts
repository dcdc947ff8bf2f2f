/**
 * `zookeeper/idle`: clients that only keep a session and an ephemeral znode, as the members of most systems on
 * ZooKeeper do. Each time without a connection is an operation, so the longest one is the `longest-outage`.
 */

import {
  defineWorkload,
  type Operation,
  type Operations,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import { type Client, connect, KeeperState } from '../../../core/plugin/zookeeper.ts';
import { clientAddresses, clientCount, connectionOptions, isOutage } from './clients.ts';

const RETRY_MS = 1_000;

export const idle = defineWorkload({
  summary: 'Clients hold a session and an ephemeral znode, and otherwise stay idle',
  options: {
    clients: clientCount('the number of clients on each host'),
    path: t.path({ about: "the parent of the clients' ephemeral znodes", default: '/idle' }),
    ...connectionOptions('30s'),
  },
  example: { workload: 'zookeeper/idle', host: 'm1', timeout: '60s' },
  measures: {
    granted: {
      about: 'the shortest session timeout that a server granted, for one host',
      unit: 'duration',
    },
    expired: { about: 'sessions that expired', unit: 'count' },
  },
  countsLosses: false,
  fromCluster: (_, cluster) => ({ servers: clientAddresses(cluster) }),
  isWrite: () => false,
  async main(sys, { clients, path, timeout, servers = [] }, operations) {
    const sessions = new IdleSessions(sys, operations);
    const keep = async (number: number) => {
      const znode = `${path}/${sys.host.name}-${sys.pid}-${number}`;
      await sessions.keep(`session ${number}`, znode, () => connect(sys, servers, { timeout }));
    };
    await Promise.all(Array.from({ length: clients }, (_, at) => keep(at + 1)));
    sessions.reportExpired();
  },
});

class IdleSessions {
  private expired = 0;
  private grantedMs = Number.POSITIVE_INFINITY;

  constructor(
    private readonly sys: System,
    private readonly operations: Operations,
  ) {}

  /** Keeps a session until the workload stops. Opens a new one after each expiry. */
  async keep(subject: string, znode: string, open: () => Promise<Client>): Promise<void> {
    const { operations } = this;
    let waiting: Operation | undefined = operations.begin('connect', subject);
    const zk = await open();

    const connected = () => {
      waiting?.acknowledged();
      waiting = undefined;
      this.grantedMs = Math.min(this.grantedMs, zk.timeoutMs);
      operations.measure('granted', this.grantedMs * 1_000);
    };

    await zk.ensure(znode.slice(0, znode.lastIndexOf('/')));
    await zk.tryCreate(znode, null, { mode: 'ephemeral' });
    connected();

    const unsubscribe = zk.onSession(({ state }) => {
      if (state === KeeperState.syncConnected) return connected();

      waiting ??= operations.begin('reconnect', subject);
      if (state !== KeeperState.expired) return;

      this.expired++;
      this.reportExpired();
      // The first request after an expiry opens a new session.
      zk.tryCreate(znode, null, { mode: 'ephemeral' }).catch((error) => {
        if (!zk.isClosed) throw error;
      });
    });

    await operations.stopped;
    await this.untilAnswered(zk, znode);
    unsubscribe();
    await zk.close();
  }

  reportExpired(): void {
    this.operations.measure('expired', this.expired);
  }

  /** A client learns of an expiry only from a server, so its session counts as alive only after an answer. */
  private async untilAnswered(zk: Client, znode: string): Promise<void> {
    for (;;) {
      try {
        return void (await zk.sync(znode));
      } catch (error) {
        if (!isOutage(error)) throw error;
        await this.sys.sleep(RETRY_MS);
      }
    }
  }
}

/**
 * `zookeeper/sessions`: sessions that read, write and watch shared nodes at random. The client
 * invariants check their traffic against ZooKeeper's guarantees.
 */

import {
  defineWorkload,
  type Operations,
  type Random,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import { type Client, connect, KeeperException } from '../../../core/plugin/zookeeper.ts';
import { clientAddresses, clientCount, connectionOptions, isOutage } from './clients.ts';
import { randomOperation } from './random-operations.ts';
import { withTracedConnections } from './wire/tap.ts';

export const sessions = defineWorkload({
  summary: 'Sessions read, write and watch at random; invariants check every response',
  options: {
    sessions: clientCount('the number of sessions on each host'),
    every: t.duration({
      about: "the average interval between a session's bursts of operations",
      positive: true,
      default: '100ms',
    }),
    path: t.path({
      about: 'the parent of all znodes that the workload uses',
      default: '/sessions',
    }),
    ...connectionOptions('6s'),
  },
  example: { workload: 'zookeeper/sessions', host: 'm1', every: '100ms' },
  countsLosses: false,
  fromCluster: (_, cluster) => ({ servers: clientAddresses(cluster) }),
  async main(sys, options, operations) {
    const { path, timeout } = options;
    const quorum = (options.servers ?? []).join(',');
    const wire = withTracedConnections(sys);
    const all = Array.from({ length: options.sessions }, (_, at) => {
      const session = new RandomSession(wire, { quorum, timeout, path, label: `${at + 1}` });
      return session.run(operations, options.every);
    });
    await Promise.all(all);
  },
});

export interface SessionOptions {
  readonly quorum: string;
  readonly timeout: number;
  readonly path: string;
  /** Sessions with different labels run different operations. */
  readonly label: string;
}

type Reports = Pick<Operations, 'pause' | 'begin'>;

/** Runs bursts of random operations, and opens a new session when one has ended. */
export class RandomSession {
  /** To have the invariants check the operations, pass a `sys` from `withTracedConnections`. */
  constructor(
    private readonly sys: System,
    private readonly options: SessionOptions,
  ) {}

  async run(reports: Reports, everyMs: number): Promise<void> {
    const { quorum, timeout, path, label } = this.options;
    const random = this.sys.random(`sessions/${label}`);
    const zk = await connect(this.sys, quorum, { timeout });
    zk.addAuth('digest', `session${label}:secret`);
    await zk.ensure(path);

    while (await reports.pause(everyMs)) {
      const burst = Array.from({ length: random.int(1, 4) }, () =>
        this.operation(reports, zk, random),
      );
      await Promise.all(burst);
      if (random.chance(10_000)) await zk.close();
      if (!zk.isAlive) return this.run(reports, everyMs);
    }
    await zk.close();
  }

  /** Runs one random operation. A `KeeperException` is recorded as an unknown or failed outcome, not thrown. */
  private async operation(reports: Reports, zk: Client, random: Random): Promise<void> {
    const operation = reports.begin('a random operation', `session ${this.options.label}`);
    try {
      await randomOperation(zk, random, this.options.path);
      operation.acknowledged();
    } catch (error) {
      if (!(error instanceof KeeperException)) throw error;
      if (isOutage(error)) operation.unknown(error.message);
      else operation.failed(error.message);
    }
  }
}

/** Shared by all programs of `recipes`: the type of their system, and their connection to ZooKeeper. */

import type { PluginSystem } from '../../core/plugin/index.ts';
import { type Client, connect, KeeperState } from '../../core/plugin/zookeeper.ts';
import { withTracedConnections } from '../zookeeper/api.ts';
import type { configuration } from './configuration.ts';
import type { events } from './events.ts';

export type Sys<State extends string = never, Hook extends string = never> = PluginSystem<
  typeof events,
  typeof configuration,
  State,
  Hook
>;

/**
 * Connects to the servers of `recipes.properties`, and traces all messages of the session. Sessions
 * of one process must share `wire`, which numbers their connections.
 */
export function connectToZooKeeper(sys: Sys, wire = withTracedConnections(sys)): Promise<Client> {
  const conf = sys.conf('recipes.properties');
  return connect(wire, conf.quorum, { timeout: conf['session.timeout'], onDemand: false });
}

/** A client that waits for its turn at a lock is healthy, provided that it is connected. */
export function publishWaitingAsIdle(sys: Pick<Sys, 'publish'>, zk: Client): void {
  const publish = (isConnected: boolean) =>
    sys.publish({ idleState: isConnected ? 'waiting' : null });
  publish(zk.state === 'CONNECTED');
  // `zk.state` remains CONNECTED until the next attempt to connect.
  zk.onSession(({ state }) => publish(state !== KeeperState.disconnected && zk.isAlive));
}

/** A unique name for this process. Includes the pid, because one host can run several. */
export function processName({ host, pid }: Pick<Sys, 'host' | 'pid'>): string {
  return `${host.name}-${pid}`;
}

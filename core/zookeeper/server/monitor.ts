/** The values of `mntr`: gauges computed on request, then the counters. */

import { msg } from '../../base/errors/message.ts';
import { assumeLaterValues } from '../../simulator/host/records/backports.ts';
import { javaDouble } from '../../stdlib/java/index.ts';
import type { MetricLine } from '../metrics/summary.ts';
import { BEHAVIOURS, FULL_VERSION } from '../version.ts';
import type { ConnectedClients } from './connected-clients.ts';
import { quotaSums } from './quota-gauges.ts';
import type { ZooKeeperServer } from './server.ts';

/** File descriptors are not simulated. The gauges report this count plus one per connection, and a fixed limit. */
const OPEN_FILES = 48;
const MAX_OPEN_FILES = 20_000;

/** All that ZooKeeper 3.4 reports, in its order. */
const SHORT_REPORT =
  `version avg_latency max_latency min_latency packets_received packets_sent num_alive_connections
  outstanding_requests server_state znode_count watch_count ephemerals_count approximate_data_size
  open_file_descriptor_count max_file_descriptor_count fsync_threshold_exceed_count followers synced_followers
  pending_syncs last_proposal_size max_proposal_size min_proposal_size`.split(/\s+/);

export function formatMonitorValues(server: ZooKeeperServer, clients: ConnectedClients): string {
  if (clients.config.metrics) {
    const what = msg`[mntr-default-format] names and values keep the default provider's format`;
    clients.sys.caveat({ notModelled: 'mntr (PrometheusMetricsProvider)', what, isMinor: true });
  }

  const isShort = server.sys.release.behaviours.includes(BEHAVIOURS.shortReports);
  return [...(isShort ? shortMonitorValues : monitorValues)(server, clients)]
    .map(([name, value]) => `zk_${name}\t${value}\n`)
    .join('');
}

function shortMonitorValues(server: ZooKeeperServer, clients: ConnectedClients): MetricLine[] {
  const values = new Map(monitorValues(server, clients));
  values.set('avg_latency', Math.trunc(Number(clients.stats.averageLatency)));
  values.set('fsync_threshold_exceed_count', 0);

  const hasLaterValues = assumeLaterValues(server.sys, 'mntr');
  const names = new Set([...SHORT_REPORT, ...(hasLaterValues ? values.keys() : [])]);
  return [...names].flatMap((name) => {
    const value = values.get(name === 'followers' ? 'learners' : name);
    return value === undefined ? [] : [[name, value] as const];
  });
}

/** Yields the values of `mntr`, with names that lack the `zk_` prefix. */
export function* monitorValues(
  server: ZooKeeperServer,
  clients: ConnectedClients,
): Generator<MetricLine> {
  yield ['version', FULL_VERSION];
  yield ['server_state', server.mode];

  const { peer } = clients;
  if (peer !== undefined) yield ['peer_state', `${PEER_STATES[server.mode]} - broadcast`];
  if (server.mode === 'observer') yield ['observer_master_id', peer?.leaderId() ?? -1];
  yield* gaugeValues(server, clients);

  for (const [name, sums] of quotaSums(server.db.tree)) {
    for (const [namespace, sum] of sums) yield [`${namespace}_${name}`, sum];
  }
  yield* clients.metrics.lines();
}

const PEER_STATES: Readonly<Record<string, string>> = {
  leader: 'leading',
  follower: 'following',
  observer: 'observing',
};

/** Returns the gauges for the server's current role, in the order in which ZooKeeper prints them. */
export function gaugeValues(server: ZooKeeperServer, clients: ConnectedClients): MetricLine[] {
  const { tree, sessions } = server.db;
  const { stats } = clients;

  let ephemerals = 0;
  for (const session of tree.sessionsWithEphemerals()) {
    ephemerals += tree.ephemeralsOf(session).size;
  }

  // Count the root's path twice, because the real server's node map has two entries for the root.
  let bytes = '/'.length;
  for (const [path, node] of tree.entries()) bytes += path.length + (node.data?.length ?? 0);

  const role = server.learners?.gauges() ?? {};
  const gauges = {
    ephemerals_count: ephemerals,
    num_alive_connections: clients.connections.size,
    avg_latency: stats.averageLatency,
    min_proposal_size: role.min_proposal_size,
    outstanding_requests: server.inProcess,
    znode_count: tree.nodeCount,
    global_sessions: sessions.size,
    non_mtls_remote_conn_count: 0,
    last_client_response_size: stats.responses.last,
    packets_sent: stats.sent,
    packets_received: stats.received,
    max_proposal_size: role.max_proposal_size,
    max_client_response_size: stats.responses.max,
    synced_followers: role.synced_followers,
    connection_drop_probability: javaDouble(0),
    watch_count: tree.dataWatches.size + tree.childWatches.size,
    synced_non_voting_followers: role.synced_non_voting_followers,
    synced_observers: role.synced_observers,
    auth_failed_count: stats.authFailed,
    min_latency: stats.latencies.min,
    max_file_descriptor_count: MAX_OPEN_FILES,
    approximate_data_size: bytes,
    open_file_descriptor_count: OPEN_FILES + clients.connections.size,
    last_proposal_size: role.last_proposal_size,
    pending_syncs: role.pending_syncs,
    leader_uptime: role.leader_uptime,
    local_sessions: server.sessions.localCount,
    uptime: stats.uptimeMs(server.sys),
    max_latency: stats.latencies.max,
    outstanding_tls_handshake: 0,
    learners: role.learners,
    min_client_response_size: stats.responses.min,
    non_mtls_local_conn_count: 0,
    quorum_size: clients.peer?.membership.current.voters.length,
  };

  return Object.entries(gauges).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value] as const],
  );
}

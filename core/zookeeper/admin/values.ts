/** Builds the JSON objects that the admin server returns, with fields in the same order as in ZooKeeper. */

import type { ConnectedClient } from '../server/connected-client.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import { directorySizes } from '../server/reports.ts';
import type { ZooKeeperServer } from '../server/server.ts';
import type { SizeStats } from '../server/server-stats.ts';
import { versionDirectory } from '../storage/files.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';

export function bufferSizesJson({ last, min, max }: SizeStats): object {
  return { last_buffer_size: last, min_buffer_size: min, max_buffer_size: max };
}

export function serverStats(server: ZooKeeperServer, clients: ConnectedClients): object {
  const { stats } = clients;
  const directories = directorySizes(server);

  return {
    packets_sent: stats.sent,
    packets_received: stats.received,
    fsync_threshold_exceed_count: 0,
    client_response_stats: bufferSizesJson(stats.responses),
    data_dir_size: directories.data,
    log_dir_size: directories.log,
    provider_null: false,
    last_processed_zxid: server.db.lastZxid,
    outstanding_requests: server.inProcess,
    server_state: server.mode,
    avg_latency: stats.averageLatency,
    max_latency: stats.latencies.max,
    min_latency: stats.latencies.min,
    num_alive_client_connections: clients.connections.size,
    uptime: stats.uptimeMs(server.sys),
    auth_failed_count: stats.authFailed,
    non_mtlsremote_conn_count: 0,
    non_mtlslocal_conn_count: 0,
  };
}

/** Returns one client's entry in the response to the `connections` command. */
export function connectionInfo(connection: ConnectedClient, brief: boolean): object {
  const { remote, stats, outstanding, session, timeoutMs } = connection;
  const fields = {
    remote_socket_address: `${remote.address}:${remote.port}`,
    interest_ops: 1,
    outstanding_requests: outstanding,
    packets_received: stats.received,
    packets_sent: stats.sent,
  };
  if (brief) return fields;

  return {
    ...fields,
    session_id: session,
    last_operation: stats.lastOperation,
    established: Math.floor(stats.establishedMs),
    session_timeout: timeoutMs,
    last_cxid: stats.lastCxid,
    last_zxid: stats.lastZxid,
    last_response_time: stats.lastResponseMs,
    last_latency: stats.lastLatencyMs,
    min_latency: stats.latencies.min,
    avg_latency: stats.averageLatencyMs,
    max_latency: stats.latencies.max,
  };
}

/** Returns the response to the `configuration` command. */
export function serverConf({ config }: ZooKeeperServer): object {
  return {
    client_port: config.clientPort || -1,
    data_dir: versionDirectory(config.dataDir),
    data_log_dir: versionDirectory(config.dataLogDir),
    tick_time: config.tickTimeMs,
    max_client_cnxns: config.maxClientCnxns,
    min_session_timeout: config.minSessionTimeoutMs,
    max_session_timeout: config.maxSessionTimeoutMs,
    server_id: config.standalone ? 0 : (config.myid ?? 0),
    client_port_listen_backlog: config.clientPortListenBacklog,
  };
}

/** Session ids by expiry time on the monotonic clock. */
export function expiryMap({ sessions }: ZooKeeperServer): object {
  const sets = sessions.queues.global?.sets() ?? [];
  return new Map(sets.map(({ timeMs, members }) => [`${timeMs}`, members.map(({ id }) => id)]));
}

/** The zxid of the newest snapshot, and its time in seconds. */
export function lastSnapshot({ db, sys }: ZooKeeperServer): object {
  const newest = db.snapshots().at(-1);
  if (newest === undefined) return { zxid: 'ffffffffffffffff', timestamp: -1 };
  const timestamp = Math.floor(sys.disk.stat(newest.path).modifiedMs / 1000);
  return { zxid: newest.zxid.toString(16), timestamp };
}

/** The command `voting_view`: the addresses of the voters. */
export function votingView(servers: readonly ServerSpec[], own: ServerSpec | undefined): object {
  const voters = servers.filter(({ role }) => role === 'participant');
  const addresses = (spec: ServerSpec) => ({
    server_addresses: [`${spec.host}:${spec.quorumPort}`],
    election_addresses: [`${spec.host}:${spec.electionPort}`],
    client_address: clientAddress(spec.sid === own?.sid ? own : spec),
    learner_type: 'participant',
  });
  return new Map(voters.map((spec) => [`${spec.sid}`, addresses(spec)]));
}

export function clientAddress({ clientAddress = '0.0.0.0', clientPort }: ServerSpec): string {
  return clientPort === undefined ? '' : `${clientAddress}:${clientPort}`;
}

/** `MultipleAddresses` with a single address, which is assumed to be reachable. */
export function addressesJson(host: string, port: number): object {
  const address = `${host}:${port}`;
  return {
    empty: false,
    all_addresses: [address],
    wildcard_addresses: [`0.0.0.0:${port}`],
    all_ports: [port],
    all_host_strings: [host],
    reachable_address: address,
    all_reachable_addresses: [address],
    all_reachable_addresses_or_all: [address],
    reachable_or_one: address,
    one: address,
  };
}

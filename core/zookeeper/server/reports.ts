/** Reports of a running server, for four-letter words and the admin server. */

import { assumeLaterValues } from '../../simulator/host/records/backports.ts';
import { hexId, javaDate } from '../../stdlib/java/index.ts';
import type { Database } from '../storage/database.ts';
import { versionDirectory } from '../storage/files.ts';
import type { ServerWatcher } from '../tree/watches.ts';
import { BEHAVIOURS } from '../version.ts';
import type { ConnectedClient } from './connected-client.ts';
import type { ConnectedClients } from './connected-clients.ts';
import type { ExpiryQueue } from './expiry-queue.ts';
import type { ZooKeeperServer } from './server.ts';
import type { TrackedSession } from './sessions.ts';

/** The body of `srvr` and `stat`. */
export function formatServerStatus(server: ZooKeeperServer, clients: ConnectedClients): string {
  const { stats } = clients;
  const proposals = server.learners?.proposalStats;
  const lines = [
    `Latency min/avg/max: ${stats.latencies.min}/${stats.averageLatency}/${stats.latencies.max}`,
    `Received: ${stats.received}`,
    `Sent: ${stats.sent}`,
    `Connections: ${clients.connections.size}`,
    `Outstanding: ${server.inProcess}`,
    `Zxid: ${hexId(server.db.lastZxid)}`,
    `Mode: ${server.mode}`,
    `Node count: ${server.db.tree.nodeCount}`,
    ...(proposals === undefined ? [] : [`Proposal sizes last/min/max: ${proposals}`]),
  ];
  return `${lines.join('\n')}\n`;
}

function clientAddress({ tcp, remote }: ConnectedClient): string {
  return `/${tcp.isLoopback ? '127.0.0.1' : remote.address}:${remote.port}`;
}

/** Formats one connection's line of `cons` or `stat`, without a newline. */
export function formatConnectionStats(
  connection: ConnectedClient,
  how: { readonly brief: boolean; readonly isBeingRead: boolean },
): string {
  const { stats, session } = connection;
  const fields = [
    `queued=${connection.outstanding}`,
    `recved=${stats.received}`,
    `sent=${stats.sent}`,
  ];

  if (!how.brief && session !== 0n) {
    fields.push(
      `sid=${hexId(session)}`,
      `lop=${stats.lastOperation}`,
      `est=${Math.floor(stats.establishedMs)}`,
      `to=${connection.timeoutMs}`,
      ...(stats.lastCxid >= 0 ? [`lcxid=0x${stats.lastCxid.toString(16)}`] : []),
      `lzxid=${hexId(stats.lastZxid)}`,
      `lresp=${stats.lastResponseMs}`,
      `llat=${stats.lastLatencyMs}`,
      `minlat=${stats.latencies.min}`,
      `avglat=${stats.averageLatencyMs}`,
      `maxlat=${stats.latencies.max}`,
    );
  }

  const interest = how.isBeingRead ? 0 : 1;
  return ` ${clientAddress(connection)}[${interest}](${fields.join(',')})`;
}

/** `dump`: sessions, ephemeral nodes, connections. */
export function formatSessionDump(server: ZooKeeperServer, clients: ConnectedClients): string {
  return [
    'SessionTracker dump:\n',
    sessionsText(server),
    'ephemeral nodes dump:\n',
    ephemeralsText(server),
    'Connections dump:\n',
    `Connections ${queueText(clients.idleConnections, server, cnxnText)}`,
  ].join('');
}

/** Formats the local sessions, then the global ones. A global expiry queue says "Global" only after a local queue. */
function sessionsText(server: ZooKeeperServer): string {
  const { db } = server;
  const { queues } = server.sessions;
  const sets = (queue: ExpiryQueue<TrackedSession>) =>
    queueText(queue, server, ({ id }) => hexId(id));
  const local = queues.local ? `Local Session ${sets(queues.local)}` : '';
  if (queues.global) {
    return `${local}${local && 'Global '}Session ${sets(queues.global)}`;
  }
  const sorted = [...db.sessions].sort(([a], [b]) => (a < b ? -1 : 1));
  const lines = sorted.map(([id, timeoutMs]) => `${hexId(id)}\t${timeoutMs}ms\n`);
  return `${local}Global Sessions(${db.sessions.size}):\n${lines.join('')}`;
}

const cnxnText = (connection: ConnectedClient): string =>
  `ip: ${clientAddress(connection)} sessionId: ${hexId(connection.session)}`;

/** The buckets of an expiry queue, as `dump` prints them. */
function queueText<T>(
  queue: ExpiryQueue<T>,
  { sys }: Pick<ZooKeeperServer, 'sys'>,
  nameOf: (member: T) => string,
): string {
  const sets = queue.sets();
  const size = sets.reduce((sum, { members }) => sum + members.length, 0);
  const offsetMs = sys.clock.wall() - sys.clock.monotonic();
  const blocks = sets.map(({ timeMs, members }) => {
    const head = `${members.length} expire at ${javaDate(Math.floor(timeMs + offsetMs))}:\n`;
    return head + members.map((member) => `\t${nameOf(member)}\n`).join('');
  });
  return `Sets (${sets.length})/(${size}):\n${blocks.join('')}`;
}

function ephemeralsText({ db }: ZooKeeperServer): string {
  const blocks = ephemeralsBySession(db).map(
    ([session, paths]) => `${hexId(session)}:\n${paths.map((path) => `\t${path}\n`).join('')}`,
  );
  return `Sessions with Ephemerals (${blocks.length}):\n${blocks.join('')}`;
}

/** Returns the ephemeral paths of each session that owns any. */
export function ephemeralsBySession({ tree }: Database): [bigint, readonly string[]][] {
  return [...tree.sessionsWithEphemerals()].map((id) => [id, tree.ephemeralsOf(id).list()]);
}

/** Summarizes the watches for `wchs`. Counts only data watches, as ZooKeeper does. */
export function watchSummary(server: ZooKeeperServer): {
  readonly connections: number;
  readonly paths: number;
  readonly total: number;
} {
  const { dataWatches } = server.db.tree;
  return {
    connections: watchesByConnection(server).size,
    paths: [...dataWatches.entries()].length,
    total: dataWatches.size,
  };
}

export function watchesByConnection(server: ZooKeeperServer): Map<ConnectedClient, string[]> {
  const byConnection = new Map<ConnectedClient, string[]>();
  for (const [path, watchers] of server.db.tree.dataWatches.entries()) {
    for (const watcher of watchers.keys()) {
      const connection = watcher as ConnectedClient;
      byConnection.set(connection, [...(byConnection.get(connection) ?? []), path]);
    }
  }
  return byConnection;
}

export function watchesByPath({ db }: ZooKeeperServer): [path: string, sessions: bigint[]][] {
  const sessionOf = (watcher: ServerWatcher) => (watcher as ConnectedClient).session;
  return [...db.tree.dataWatches.entries()].map(([path, watchers]) => [
    path,
    [...watchers.keys()].map(sessionOf),
  ]);
}

export function formatWatchesByPath(server: ZooKeeperServer): string {
  return watchesByPath(server)
    .map(([path, ids]) => `${path}\n${ids.map((id) => `\t${hexId(id)}\n`).join('')}`)
    .join('');
}

/** The output of `conf`. */
export function formatConfiguration(server: ZooKeeperServer): string {
  const { config } = server;
  const isShort =
    server.sys.release.behaviours.includes(BEHAVIOURS.shortReports) &&
    !assumeLaterValues(server.sys, 'conf');
  const newer = (line: string) => (isShort ? [] : [line]);

  const sizes = directorySizes(server);
  const lines = [
    `clientPort=${config.clientPort || -1}`,
    ...newer(`secureClientPort=${config.secureClientPort || -1}`),
    `dataDir=${versionDirectory(config.dataDir)}`,
    ...newer(`dataDirSize=${sizes.data}`),
    `dataLogDir=${versionDirectory(config.dataLogDir)}`,
    ...newer(`dataLogSize=${sizes.log}`),
    `tickTime=${config.tickTimeMs}`,
    `maxClientCnxns=${config.maxClientCnxns}`,
    `minSessionTimeout=${config.minSessionTimeoutMs}`,
    `maxSessionTimeout=${config.maxSessionTimeoutMs}`,
    ...newer(`clientPortListenBacklog=${config.clientPortListenBacklog}`),
    `serverId=${config.standalone ? 0 : config.myid}`,
  ];
  if (config.standalone) return `${lines.join('\n')}\n`;

  const self = server.members?.self ?? config.servers.find(({ sid }) => sid === config.myid);
  lines.push(
    `initLimit=${config.initLimit}`,
    `syncLimit=${config.syncLimit}`,
    'electionAlg=3',
    `electionPort=${self?.electionPort}`,
    `quorumPort=${self?.quorumPort}`,
    `peerType=${config.peerType === 'observer' ? 1 : 0}`,
    ...newer('membership: '),
    isShort ? '' : (server.members?.current.text ?? ''),
  );
  return lines.join('\n');
}

/** Returns the sizes in bytes of the snapshot and log directories, which are equal if `dataLogDir` is unset. */
export function directorySizes(server: ZooKeeperServer): { data: number; log: number } {
  const { disk } = server.sys;
  const sizeOf = (directory: string): number =>
    disk.list(directory).reduce((sum, name) => sum + disk.stat(`${directory}/${name}`).size, 0);
  const { snapshotDirectory, logDirectory } = server.db;
  return { data: sizeOf(snapshotDirectory), log: sizeOf(logDirectory) };
}

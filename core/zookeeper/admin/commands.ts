/** The commands of the admin server (`Commands.java`). Some work only while the server is serving clients. */

import { jsonMembers } from '../../stdlib/java/index.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import { environment, systemProperties } from '../server/environment.ts';
import { NOT_SERVING } from '../server/four-letter.ts';
import { monitorValues } from '../server/monitor.ts';
import {
  directorySizes,
  ephemeralsBySession,
  watchesByConnection,
  watchesByPath,
  watchSummary,
} from '../server/reports.ts';
import type { ZooKeeperServer } from '../server/server.ts';
import { FULL_VERSION } from '../version.ts';
import type { ServerSpec } from '../zoo-cfg/quorum-config.ts';
import {
  addressesJson,
  bufferSizesJson,
  clientAddress,
  connectionInfo,
  expiryMap,
  lastSnapshot,
  serverConf,
  serverStats,
  votingView,
} from './values.ts';

/** Models an exception that the real server's command throws. Jetty responds with an error page. */
export class CommandCrash extends Error {}

/** Returns the fields of the response, as an object or a map. */
type Command<Server> = (server: Server, clients: ConnectedClients, query: Query) => object;
type Query = ReadonlyMap<string, string>;

/** Commands that need a running server. Each key is the primary name, followed by its aliases. */
const SERVER_COMMANDS: Readonly<Record<string, Command<ZooKeeperServer>>> = {
  'configuration conf config': serverConf,
  'connection_stat_reset crst': (_, clients) => {
    clients.resetConnectionStats();
    return {};
  },
  'connections cons': (_, clients) => connections(clients, false),
  dirs: (server) => {
    const { data, log } = directorySizes(server);
    return { datadir_size: data, logdir_size: log };
  },
  dump: (server) => ({
    expiry_time_to_session_ids: expiryMap(server),
    session_id_to_ephemeral_paths: new Map(
      ephemeralsBySession(server.db).map(([id, paths]) => [`${id}`, paths]),
    ),
  }),
  hash: ({ db }) => ({
    digests: db.tree.digestLog.entries.map(({ zxid, digest }) => ({
      zxid,
      digest_version: 2,
      digest,
    })),
  }),
  'initial_configuration icfg': ({ config }) => ({
    initial_configuration: config.standalone ? (config.initialConfig ?? null) : null,
  }),
  'is_read_only isro': (server) => ({ read_only: server.readOnly }),
  'last_snapshot lsnp': lastSnapshot,
  'leader lead': leader,
  'observer_connection_stat_reset orst': (server) => {
    for (const observer of server.learners?.observers() ?? []) observer.resetStats();
    return {};
  },
  'observers obsr': (server) => {
    const observers = server.learners?.observers().map((observer) => observer.info()) ?? [];
    return { synced_observers: observers.length, observers };
  },
  ruok: () => ({}),
  'server_stats srvr': stats,
  'stats stat': (server, clients) => ({ ...stats(server, clients), ...connections(clients, true) }),
  'stat_reset srst': (_, clients) => {
    clients.stats.reset();
    clients.metrics.reset();
    return {};
  },
  voting_view: (_, clients) => ({
    current_config: votingView(clients.peer?.membership.current.servers ?? [], ownSpec(clients)),
  }),
  'watches wchc': (server) => ({
    session_id_to_watched_paths: new Map(
      [...watchesByConnection(server)].map(([client, paths]) => [`${client.session}`, paths]),
    ),
  }),
  'watches_by_path wchp': (server) => ({ path_to_session_ids: new Map(watchesByPath(server)) }),
  'watch_summary wchs': (server) => {
    const { connections, paths, total } = watchSummary(server);
    return { num_connections: connections, num_paths: paths, num_total_watches: total };
  },
};

/** Commands that also run while the process does not serve clients. */
const SERVERLESS_COMMANDS: Readonly<Record<string, Command<ZooKeeperServer | undefined>>> = {
  'environment env envi': (_, { sys }) => new Map(environment(sys)),
  'get_trace_mask gtmk': (_, clients) => ({ tracemask: clients.traceMask }),
  'monitor mntr': (server, clients) => {
    if (server === undefined) throw new CommandCrash('java.lang.NullPointerException');
    return new Map(monitorValues(server, clients));
  },
  'set_trace_mask stmk': (_, clients, query) => setTraceMask(clients, query.get('traceMask')),
  'system_properties sysp': (_, { sys, config }) => new Map(systemProperties(sys, config)),
  zabstate: zabState,
};

const COMMAND_KEYS = Object.keys({ ...SERVER_COMMANDS, ...SERVERLESS_COMMANDS });
const primaryName = (key: string): string => key.split(' ')[0]!;

/** Primary names, sorted, as listed on the index page. */
export const COMMAND_NAMES: readonly string[] = COMMAND_KEYS.map(primaryName).sort();

/** @returns the fields of the JSON response. @throws CommandCrash */
export function runAdminCommand(name: string, clients: ConnectedClients, query: Query): object {
  const key = COMMAND_KEYS.find((names) => names.split(' ').includes(name));
  if (key === undefined) return { command: name, error: `Unknown command: ${name}` };
  const { server } = clients;
  const serverless = SERVERLESS_COMMANDS[key];
  const fields = serverless
    ? serverless(server, clients, query)
    : server && SERVER_COMMANDS[key]!(server, clients, query);
  if (fields === undefined) return { command: name, error: NOT_SERVING };
  const response = new Map(jsonMembers(fields)).set('command', primaryName(key));
  return response.has('error') ? response : response.set('error', null);
}

function connections(clients: ConnectedClients, brief: boolean): object {
  const listed = (isSecure: boolean) =>
    [...clients.connections]
      .filter((connection) => connection.isSecure === isSecure)
      .map((connection) => connectionInfo(connection, brief));
  return { connections: listed(false), secure_connections: listed(true) };
}

function stats(server: ZooKeeperServer, clients: ConnectedClients): object {
  const proposals = server.learners?.proposalStats;
  return {
    version: FULL_VERSION,
    read_only: server.readOnly,
    server_stats: serverStats(server, clients),
    client_response: bufferSizesJson(clients.stats.responses),
    proposal_stats: proposals && bufferSizesJson(proposals),
    node_count: server.db.tree.nodeCount,
  };
}

function leader(server: ZooKeeperServer, { peer }: ConnectedClients): object {
  if (peer === undefined) return { error: 'server is not initialized' };
  const id = peer.leaderId();
  return {
    is_leader: server.mode === 'leader',
    leader_id: id ?? -1,
    leader_ip: peer.membership.current.servers.find(({ sid }) => sid === id)?.host ?? '',
  };
}

function setTraceMask(clients: ConnectedClients, text: string | undefined): object {
  const needed = 'setTraceMask requires long traceMask argument';
  if (text === undefined) return { error: needed };
  if (!/^[+-]?\d+$/.test(text)) return { error: `${needed}, got ${text}` };
  clients.traceMask = BigInt(text);
  return { tracemask: clients.traceMask };
}

/** This server's `server.N` entry, with the client address that it actually listens on. */
function ownSpec({ config, peer }: ConnectedClients): ServerSpec | undefined {
  const member = peer?.membership.current.member(peer.sid);
  if (member === undefined || config.clientPort === 0) return member;
  const { clientPort, clientPortAddress = '0.0.0.0' } = config;
  return { ...member, clientPort, clientAddress: clientPortAddress };
}

function zabState(server: ZooKeeperServer | undefined, clients: ConnectedClients): object {
  const member = ownSpec(clients);
  if (server === undefined || member === undefined) return { voting: false, zabstate: '' };

  const zxid = server.db.lastZxid;
  return {
    myid: member.sid,
    is_leader: server.mode === 'leader',
    quorum_address: addressesJson(member.host, member.quorumPort),
    election_address: addressesJson(member.host, member.electionPort),
    client_address: clientAddress(member),
    voting: member.role === 'participant',
    last_zxid: `0x${zxid.toString(16)}`,
    zab_epoch: zxid >> 32n,
    zab_counter: zxid & 0xffff_ffffn,
    zabstate: server.readOnly ? 'election' : 'broadcast',
  };
}

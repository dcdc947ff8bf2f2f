/** The four-letter words (`command/*Command.java`): the whitelist, and the answer to each word. */

import { assumeBackport } from '../../simulator/host/records/backports.ts';
import type { System } from '../../simulator/host/system.ts';
import { hexId } from '../../stdlib/java/index.ts';
import { JuteReader } from '../protocol/jute.ts';
import { BEHAVIOURS, FULL_VERSION } from '../version.ts';
import type { ConnectedClient } from './connected-client.ts';
import type { ConnectedClients } from './connected-clients.ts';
import { environment } from './environment.ts';
import { formatMonitorValues } from './monitor.ts';
import {
  directorySizes,
  formatConfiguration,
  formatConnectionStats,
  formatServerStatus,
  formatSessionDump,
  formatWatchesByPath,
  watchesByConnection,
  watchSummary,
} from './reports.ts';
import type { ZooKeeperServer } from './server.ts';

export const NOT_SERVING = 'This ZooKeeper instance is not currently serving requests';
/** The bytes that telnet sends when interrupted. Treated as a four-letter word that has no response. */
const TELNET_CLOSE = { code: 0xfff4fffd | 0, name: 'telnet close' } as const;
const SET_TRACE_MASK = 'stmk';
/** The real server sends a response in packets of at most this many characters. */
const PACKET_CHARS = 8192;

interface WordContext {
  readonly clients: ConnectedClients;
  readonly client: ConnectedClient;
}

type WordHandler = (server: ZooKeeperServer, context: WordContext) => string;

/** Responses that need a running server; without one the response is {@link NOT_SERVING}. */
const SERVER_WORDS: Readonly<Record<string, WordHandler>> = {
  conf: (server) => formatConfiguration(server),
  cons: (_, context) => `${connectionLines(context, false)}\n`,
  crst: (_, { clients }) => {
    clients.resetConnectionStats();
    return 'Connection stats reset.\n';
  },
  dirs: (server) => {
    const { data, log } = directorySizes(server);
    return `datadir_size: ${data}\nlogdir_size: ${log}\n`;
  },
  dump: (server, { clients }) => formatSessionDump(server, clients),
  hash: (server) =>
    server.db.tree.digestLog.entries
      .map(({ zxid, digest }) => `${zxid.toString(16)}: ${digest}\n`)
      .join(''),
  mntr: (server, { clients }) => formatMonitorValues(server, clients),
  srst: (server, { clients }) => {
    clients.stats.reset();
    clients.metrics.reset();
    server.learners?.proposalStats?.reset();
    return 'Server stats reset.\n';
  },
  srvr: (server, { clients }) => `${heading(server)}${formatServerStatus(server, clients)}`,
  stat: (server, context) =>
    `${heading(server)}Clients:\n${connectionLines(context, true)}\n${formatServerStatus(server, context.clients)}`,
  wchc: (server) => {
    const blocks = [...watchesByConnection(server)].map(
      ([{ session }, paths]) => `${hexId(session)}\n\t${paths.join('\n\t')}\n`,
    );
    return `${blocks.join('')}\n`;
  },
  wchp: (server) => `${formatWatchesByPath(server)}\n`,
  wchs: (server) => {
    const { connections, paths, total } = watchSummary(server);
    return `${connections} connections watching ${paths} paths\nTotal watches:${total}\n`;
  },
};

/** Responses that need no running server. */
const SERVERLESS_WORDS: Readonly<Record<string, (clients: ConnectedClients) => string>> = {
  envi: ({ sys }) => {
    const lines = environment(sys).map(([key, value]) => `${key}=${value}\n`);
    return `Environment:\n${lines.join('')}`;
  },
  gtmk: (clients) => `${clients.traceMask}`,
  isro: ({ server }) => (server === undefined ? 'null' : server.readOnly ? 'ro' : 'rw'),
  ruok: () => 'imok',
};

export function decodeFourLetterWord(code: number, sys: System): string | undefined {
  if (code === TELNET_CLOSE.code) return TELNET_CLOSE.name;
  const bytes = [code >>> 24, (code >>> 16) & 0xff, (code >>> 8) & 0xff, code & 0xff];
  const word = String.fromCharCode(...bytes);

  const { behaviours } = sys.release;
  const isTooNew =
    (word === 'dirs' && behaviours.includes(BEHAVIOURS.shortReports)) ||
    (word === 'hash' && behaviours.includes(BEHAVIOURS.noHashWord));
  if (isTooNew && !assumeBackport(sys, word)) return undefined;

  const isWord =
    Object.hasOwn(SERVER_WORDS, word) ||
    Object.hasOwn(SERVERLESS_WORDS, word) ||
    word === SET_TRACE_MASK;
  return isWord ? word : undefined;
}

/** @param rest the mask of `stmk`. @returns undefined if there is no response */
export function runFourLetterWord(
  word: string,
  context: WordContext,
  rest: Uint8Array,
): string | undefined {
  const { clients, client } = context;
  const { server } = clients;
  client.stats.received++;
  if (server !== undefined) clients.stats.received++;
  clients.metrics.bytes_received_count.add(4);

  const allowed = clients.config.fourLetterWords;
  const isRefused = allowed !== '*' && !allowed.has(word);
  if (isRefused) clients.lastRefusedWord = { word, atMs: clients.sys.clock.monotonic() };

  const answer = isRefused
    ? `${word} is not executed because it is not in the whitelist.\n`
    : execute(word, context, rest);
  if (answer !== undefined && server !== undefined) {
    clients.stats.sent += Math.ceil(answer.length / PACKET_CHARS);
  }
  return answer;
}

function execute(word: string, context: WordContext, rest: Uint8Array): string | undefined {
  const { clients } = context;
  if (word === SET_TRACE_MASK) return setTraceMask(clients, rest);
  const always = SERVERLESS_WORDS[word];
  if (always !== undefined) return always(clients);
  const answer = SERVER_WORDS[word];
  if (answer === undefined) return undefined;
  if (clients.server !== undefined) return answer(clients.server, context);
  // The real server prints no newline for `hash`.
  return word === 'hash' ? NOT_SERVING : `${NOT_SERVING}\n`;
}

/** Handles `stmk`. As in the real server, the mask must arrive in the same packet as the word. */
function setTraceMask(clients: ConnectedClients, rest: Uint8Array): string | undefined {
  if (rest.length < 8) return undefined;
  clients.traceMask = new JuteReader(rest).long();
  return `${clients.traceMask}`;
}

function heading(server: ZooKeeperServer): string {
  const note = server.readOnly ? 'READ-ONLY mode; serving only read-only clients\n' : '';
  return `Zookeeper version: ${FULL_VERSION}\n${note}`;
}

function connectionLines({ clients, client }: WordContext, brief: boolean): string {
  return [...clients.connections]
    .filter(({ isSecure }) => isSecure === client.isSecure)
    .map(
      (connection) =>
        `${formatConnectionStats(connection, { brief, isBeingRead: connection === client })}\n`,
    )
    .join('');
}

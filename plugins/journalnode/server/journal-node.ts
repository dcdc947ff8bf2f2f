/** `JournalNode`: stores edits for NameNodes. Each journal is created on first use. */

import type { System } from '../../../core/plugin/index.ts';
import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import {
  addDefaultPages,
  type Configuration,
  checkFolder,
  checkWebKeytab,
  type DaemonProcess,
  daemon,
  HttpServer,
  ioException,
  type Logger,
  type NetAddress,
  parseAddress,
  plannedPort,
  RpcServer,
  readInt,
  readList,
  TLS_SETTINGS,
} from '../../hadoop-common/api.ts';
import { ABSENT_ROUTES } from '../absent.ts';
import { checkJournalId, JOURNALNODE_RPC_PORT } from '../client/journal-uri.ts';
import { journalNodePort, runsJournalNode } from '../configuration.ts';
import { JOURNALNODE_FILES, journalKeys, LONG_CACHE_SIZE } from '../keys.ts';
import { MUTANTS } from '../mutants.ts';
import {
  INTER_QJOURNAL_PROTOCOL,
  type InterQJournalProtocol,
  type JournalRef,
  QJOURNAL_PROTOCOL,
  type QJournalProtocol,
} from '../protocol.ts';
import { NOT_FORMATTED } from '../quorum.ts';
import { CACHE_BY_HEAP } from '../releases.ts';
import { journalNodeBeans } from './beans.ts';
import { inspectJournal } from './inspection.ts';
import { hasFormattedJournal, JNStorage } from './jn-storage.ts';
import { Journal } from './journal.ts';
import type { JournalHost } from './journal-context.ts';
import {
  downloadSegment,
  JOURNAL_PATH,
  refusalOfStranger,
  serveSegment,
  transferOptions,
} from './journal-files.ts';
import { journalMethods } from './journal-methods.ts';
import { LOGGER } from './loggers.ts';
import { startSegmentSync } from './segment-sync.ts';

const HTTP_PORT = 8480;
/** `dfs.journalnode.handler.count` */
const HANDLERS = 5;

export const journalNode = daemon({
  name: 'JournalNode',
  command: 'hdfs journalnode',
  logger: LOGGER.node,
  sites: JOURNALNODE_FILES,
  numbers: { keys: /^dfs\.journalnode/ },
  summary: 'stores NameNode edits as a member of a quorum',
  states: ['idle', 'writing'],
  rankIs: 'epoch',
  hooks: Object.fromEntries(
    Object.entries(MUTANTS).map(([name, about]) => [`mutant:${name}`, about]),
  ),
  startup: { minMs: 700, maxMs: 1_100 },
  runsOn: runsJournalNode,
  decidedBy: '`dfs.namenode.shared.edits.dir` in `hdfs-site.xml`',
  port: journalNodePort,
  webPort: (host) =>
    plannedPort(host, journalKeys['dfs.journalnode.http-address'], JOURNALNODE_FILES),
  login: ({ conf }) => [
    conf.read(journalKeys['dfs.journalnode.keytab.file']),
    conf.read(journalKeys['dfs.journalnode.kerberos.principal']),
  ],
  start: (process) => new JournalNode(process).start(),
  failed({ log }, why) {
    log.error(LOGGER.node, 'Failed to start JournalNode.', why);
    log.error(LOGGER.node, 'Failed to start journalnode.', why);
  },
  failedCode: 255,
});

class JournalNode implements JournalHost {
  readonly sys: System;
  readonly log: Logger;
  readonly cacheBytes: number | undefined;
  private readonly conf: Configuration;
  private readonly rpcAddress: NetAddress;
  private readonly httpPort: number;
  private readonly journals = new Map<string, Journal>();
  /** The directories of journals that have been used since the start. */
  private readonly dirs = new Set<string>();
  /** Journals are opened at their first call, which can be minutes after the start. */
  private hasStartedEmpty = false;

  constructor(private readonly process: DaemonProcess) {
    const { conf, log, sys } = process;
    this.sys = sys;
    this.log = log;
    this.conf = conf;
    this.rpcAddress = parseAddress(
      conf.read(journalKeys['dfs.journalnode.rpc-address']),
      JOURNALNODE_RPC_PORT,
    );

    this.httpPort = parseAddress(
      conf.read(journalKeys['dfs.journalnode.http-address']),
      HTTP_PORT,
    ).port;
    this.cacheBytes = conf.read(journalKeys['dfs.ha.tail-edits.in-progress'])
      ? readCacheBytes(process)
      : undefined;
  }

  /** @throws JavaException, SystemError */
  start(): void {
    const { conf, httpPort, log, sys } = this;
    const { host, port } = this.rpcAddress;
    this.checkJournalsDir();

    const hasSpnego = conf.get('dfs.web.authentication.kerberos.principal') !== undefined;
    const keytab = checkWebKeytab(
      this.process,
      hasSpnego ? conf.get('dfs.web.authentication.kerberos.keytab') : undefined,
    );

    const http = new HttpServer(sys, {
      keytab,
      daemon: 'JournalNode',
      absent: ABSENT_ROUTES.JournalNode,
      policy: { ...TLS_SETTINGS.JournalNode, policyKey: 'dfs.http.policy', conf },
      port: httpPort,
      bind:
        conf.read(journalKeys['dfs.journalnode.http-bind-host']) ??
        parseAddress(conf.read(journalKeys['dfs.journalnode.http-address'])).host,
    });
    http.handle(JOURNAL_PATH, async (request) => {
      const journalId = request.query.get('jid') ?? '';
      const { storage } = await this.journalOf({ journalId, nameServiceId: null });
      return refusalOfStranger(sys, conf, request) ?? serveSegment(sys, storage, request);
    });

    addDefaultPages(http, sys, {
      conf,
      beans: () =>
        journalNodeBeans(sys, `${host}:${port}`, [...this.journals.values()], this.dirs, rpc),
      home: 'journalnode.html',
      title: 'JournalNode Information',
    });
    http.start();

    const bind =
      conf.read(journalKeys['dfs.journalnode.rpc-bind-host']) ??
      parseAddress(conf.read(journalKeys['dfs.journalnode.rpc-address'])).host;
    const rpc = new RpcServer(sys, { name: host, port, handlers: HANDLERS, bind });
    log.info('server.JournalNodeRpcServer', `RPC server is binding to ${host}:${port}`);

    const methods = journalMethods((ref) => this.journalOf(ref), httpPort);
    rpc.serve<QJournalProtocol>(QJOURNAL_PROTOCOL, methods);
    rpc.serve<InterQJournalProtocol>(INTER_QJOURNAL_PROTOCOL, methods);
    rpc.start();
    sys.publish({ ports: [port] });
    this.changed();
  }

  publishHealth(): void {
    const journals = [...this.journals.values()];
    const isEmpty = this.hasStartedEmpty && !journals.some(({ storage }) => storage.isFormatted);
    const lacksStorage = isEmpty || journals.some(({ hasRejectedCall }) => hasRejectedCall);
    this.sys.publish({
      defect: lacksStorage ? NOT_FORMATTED : null,
      writableLogs: journals.filter((journal) => journal.hasStartedSegment).map(({ id }) => id),
    });
  }

  changed(): void {
    this.publishHealth();
    const journals = [...this.journals.values()];
    const state = journals.some(({ open }) => open) ? 'writing' : 'idle';
    this.sys.state(state, Math.max(0, ...journals.map(({ epochs }) => epochs.promised)));
  }

  download(url: string, path: string): Promise<number> {
    const options = transferOptions(this.conf, 'dfs.image.transfer.timeout');
    return downloadSegment(this.sys, url, path, options);
  }

  reportErrorOnFile(path: string): void {
    this.log.error(LOGGER.node, `Error reported on file ${path}... exiting`);
    this.sys.soon(() => this.process.exit(1));
  }

  /** Opens a journal at its first use. @throws JavaException */
  private async journalOf(ref: JournalRef): Promise<Journal> {
    const { journalId, nameServiceId } = ref;
    checkJournalId(journalId);
    const lock = this.sys.lock('JournalNode');
    await lock.acquire();

    try {
      let known = this.journals.get(journalId);
      if (!known) {
        known = await this.open(journalId, nameServiceId);
        this.journals.set(journalId, known);
        this.changed();
      }
      this.ensureSync(known, nameServiceId);
      return known;
    } catch (error) {
      throw ioException(error);
    } finally {
      lock.release();
    }
  }

  private async open(journalId: string, nameServiceId: string | null): Promise<Journal> {
    const root = `${this.journalsDir(nameServiceId)}/${journalId}`;
    this.log.info(LOGGER.node, `Initializing journal in directory ${root}`);
    const journal = new Journal(this, journalId, new JNStorage(this.sys, this.log, root));
    await journal.recover();
    inspectJournal(journal);
    return journal;
  }

  /** Starts syncing the journal with its peers. The peers may be unknown until an RPC supplies the nameservice id. */
  private ensureSync(journal: Journal, nameServiceId: string | null): void {
    const { conf, log, rpc, sys } = this.process;
    const { hasPeers } = journal;
    if (hasPeers.has(nameServiceId) || [...hasPeers.values()].includes(true)) return;
    if (!conf.read(journalKeys['dfs.journalnode.enable.sync'])) return;
    const context = { journal, sys, conf, log, rpc, rpcPort: this.rpcAddress.port, nameServiceId };
    hasPeers.set(nameServiceId, startSegmentSync(context));
  }

  /** With several nameservices, the directory of each is checked only at its first call. @throws JavaException */
  private checkJournalsDir(): void {
    const internal = readList(this.conf.get('dfs.internal.nameservices') ?? '');
    const ids = internal.length > 0 ? internal : readList(this.conf.get('dfs.nameservices') ?? '');
    if (ids.length > 1) return;
    this.hasStartedEmpty = !hasFormattedJournal(this.sys, this.journalsDir(ids[0] ?? null));
  }

  /** Creates the directory if it is missing. @throws JavaException if it is unusable */
  private journalsDir(nameServiceId: string | null): string {
    const suffixes = nameServiceId === null ? [] : [nameServiceId];
    const dir = this.conf.read(journalKeys['dfs.journalnode.edits.dir'], ...suffixes).trim();
    if (!dir.startsWith('/'))
      throw illegalArgument(`Journal dir '${dir}' should be an absolute path`);
    const path = dir.replace(/\/+$/, '');
    checkFolder(this.sys, path);
    this.dirs.add(path);
    return path;
  }
}

/** Heaps are not simulated. This is what Java's `int` makes of half of any heap from 4 GiB up. */
const HALF_OF_HEAP_BYTES = 2 ** 31 - 1;

function readCacheBytes({ conf, sys }: DaemonProcess): number {
  const key = journalKeys['dfs.journalnode.edit-cache-size.bytes'];
  const isSet = new Map(conf.written()).has(key.name);
  const { behaviours } = sys.release;
  if (!isSet && behaviours.includes(CACHE_BY_HEAP)) return HALF_OF_HEAP_BYTES;
  return conf.read(behaviours.includes(LONG_CACHE_SIZE) ? key : { ...key, parse: readInt });
}

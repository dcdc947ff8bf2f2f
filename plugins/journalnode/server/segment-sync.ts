/**
 * Fills the gaps that a JournalNode has after it was down. Once per `dfs.journalnode.sync.interval` it
 * asks one peer, in rotation, for its finalized segments. Each one that is missing here is downloaded
 * to `edits.sync` and moved to `current`. The first failure ends the round.
 */

import type { System } from '../../../core/plugin/index.ts';
import {
  type Configuration,
  exceptionOf,
  JavaException,
  type Logger,
  type NetAddress,
  type Remote,
  type RpcClient,
  resultOrException,
  socketAddressText,
  withJavaIo,
} from '../../hadoop-common/api.ts';
import { LAYOUT_VERSION } from '../edits/edit-log-header.ts';
import { finalizedName } from '../edits/segment-name.ts';
import { journalKeys } from '../keys.ts';
import {
  INTER_QJOURNAL_PROTOCOL,
  type InterQJournalProtocol,
  type RemoteEditLog,
} from '../protocol.ts';
import type { Journal } from './journal.ts';
import { downloadSegment, segmentUrl, transferOptions } from './journal-files.ts';
import { journalPeers } from './journal-peers.ts';
import { adoptSegment, readManifest } from './journal-reader.ts';
import { LOGGER } from './loggers.ts';

export interface SyncContext {
  readonly journal: Journal;
  readonly sys: System;
  readonly conf: Configuration;
  readonly log: Logger;
  readonly rpc: RpcClient;
  readonly rpcPort: number;
  /** Null until an RPC supplies the nameservice id. */
  readonly nameServiceId: string | null;
}

/** Starts the thread, and returns true, if the configuration names peers for this nameservice. */
export function startSegmentSync(context: SyncContext): boolean {
  const { sys, conf, log, journal, nameServiceId, rpcPort } = context;
  const { peers, errors } = journalPeers(sys, conf, nameServiceId, rpcPort);
  for (const error of errors) log.error(LOGGER.syncer, error);

  if (peers.length === 0) {
    const text = 'Other JournalNode addresses not available. Journal Syncing cannot be done';
    log.warn(LOGGER.syncer, text);
    return false;
  }

  log.info(LOGGER.syncer, `Starting SyncJournal daemon for journal ${journal.id}`);
  const intervalMs = conf.read(journalKeys['dfs.journalnode.sync.interval']);

  // Creates the proxies once for all rounds, because a proxy caches its peer's re-resolved address.
  const proxies = peers.map((peer) =>
    context.rpc.proxy<InterQJournalProtocol>(INTER_QJOURNAL_PROTOCOL, peer),
  );
  sys.thread(`SyncJournal ${journal.id}`).run(async () => {
    for (let round = 0; ; await sys.sleep(intervalMs)) {
      if (!journal.storage.isFormatted) continue;
      if (round === 0) makeDownloadDirectory(context);
      const at = round++ % peers.length;
      // Ignores errors: a peer that does not answer is retried on its next turn.
      await exceptionOf(() => syncRound(context, peers[at]!, proxies[at]!));
    }
  });
  return true;
}

function makeDownloadDirectory({ sys, log, journal }: SyncContext): void {
  const directory = journal.storage.editsSyncDir;
  if (sys.disk.exists(directory)) log.info(LOGGER.syncer, `${directory} directory already exists.`);
  else sys.disk.mkdir(directory, { parents: true });
}

/** @throws JavaException */
async function syncRound(
  context: SyncContext,
  peer: NetAddress,
  proxy: Remote<InterQJournalProtocol>,
): Promise<void> {
  const { sys, log, rpcPort, journal, nameServiceId } = context;
  const self = `${sys.host.name}/${sys.host.address}:${rpcPort}`;
  const name = socketAddressText(sys, peer);
  log.info(LOGGER.syncer, `Syncing Journal ${self} with ${name}, journal id: ${journal.id}`);

  const own = await readManifest(journal, 0, false);
  const present = new Set(own.logs.map(({ startTxId }) => startTxId));

  const { httpPort, logs } = await proxy.getEditLogManifestFromJournal({
    journalId: journal.id,
    nameServiceId,
    sinceTxId: 0,
    inProgressOk: false,
  });
  if (logs.length === 0) log.warn(LOGGER.syncer, `Journal at ${name} has no edit logs`);

  for (const segment of logs.filter(({ startTxId }) => !present.has(startTxId))) {
    if (!(await copySegment(context, `http://${peer.host}:${httpPort}`, segment))) {
      return log.error(LOGGER.syncer, 'Aborting current sync attempt.');
    }
    journal.counts.synced += 1;
  }
}

/** Returns whether the journal has the segment now. */
async function copySegment(
  { sys, conf, log, journal }: SyncContext,
  server: string,
  segment: RemoteEditLog,
): Promise<boolean> {
  const { storage } = journal;
  const name = finalizedName(segment.startTxId, segment.endTxId);
  const path = `${storage.editsSyncDir}/${name}`;
  const url = segmentUrl(server, {
    journalId: journal.id,
    segmentTxId: segment.startTxId,
    ...storage.identity!,
    layoutVersion: LAYOUT_VERSION,
    inProgressOk: false,
  });
  log.info(LOGGER.syncer, `Downloading missing Edit Log from ${url} to ${storage.root}`);

  const options = transferOptions(conf, 'dfs.edit.log.transfer.timeout');
  const size = await resultOrException(() =>
    withJavaIo(() => downloadSegment(sys, url, path, options)),
  );
  if (size instanceof JavaException) {
    const text = `Download of Edit Log file for Syncing failed. Deleting temp file: ${path}`;
    log.error(LOGGER.syncer, text, size);
    return false;
  }

  log.info(LOGGER.syncer, `Downloaded file ${name} of size ${size} bytes.`);
  if (await adoptSegment(journal, path, segment)) return true;

  log.warn(LOGGER.syncer, `Could not move ${path} to current directory.`);
  if (sys.disk.exists(path)) sys.disk.remove(path);
  return false;
}

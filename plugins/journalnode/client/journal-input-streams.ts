/**
 * Finds the edits that a reader can get from a majority of JournalNodes: the latest ones by RPC from
 * their caches if that is enabled and works, else whole segments over HTTP. Edits are durable if a
 * majority has them in its caches, or if a JournalNode knows that they are committed.
 */

import { noteDifference } from '../../../core/plugin/internal.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { JavaException, resultOrException } from '../../hadoop-common/api.ts';
import type { EditLogInputStream, EditSelection } from '../edits/journal-manager.ts';
import { chainStreams } from '../edits/redundant-input-stream.ts';
import { INVALID_TXID } from '../edits/segment-name.ts';
import { scanSegment } from '../edits/segment-scan.ts';
import { journalKeys } from '../keys.ts';
import { isMutantOn } from '../mutants.ts';
import { NO_EDITS_CACHE } from '../releases.ts';
import { fetchSegment } from '../server/journal-files.ts';
import { QJM_LOGGER } from './journal-link.ts';
import type { Quorum } from './quorum.ts';

const LIMIT = journalKeys['dfs.qjournal.select-input-streams.timeout.ms'];

/** Edits that one JournalNode can deliver. */
interface Offer extends Omit<EditLogInputStream, 'read'> {
  download(): Promise<Uint8Array>;
}

/** @throws JavaException without a majority */
export async function selectInputStreams(
  quorum: Quorum,
  asked: EditSelection,
): Promise<readonly EditLogInputStream[]> {
  const { conf, log, sys } = quorum.writer;
  const onlyDurableTxns = asked.onlyDurableTxns && !isMutantOn(sys, 'serve-undurable-edits');
  const wanted = { ...asked, onlyDurableTxns };
  const mayUseCaches =
    asked.inProgressOk && conf.read(journalKeys['dfs.ha.tail-edits.in-progress']);
  if (mayUseCaches) noteDifference(sys, NO_EDITS_CACHE);

  let offers = mayUseCaches ? await resultOrException(() => cached(quorum, wanted)) : undefined;
  if (offers instanceof JavaException) {
    const text = `Encountered exception while tailing edits >= ${asked.fromTxId} via RPC; falling back to streaming.`;
    log.warn(QJM_LOGGER, text, offers);
  }
  if (!Array.isArray(offers)) offers = await stored(quorum, wanted);
  return chainStreams(offers.map(streamOf), asked.fromTxId, log);
}

async function cached(quorum: Quorum, wanted: EditSelection): Promise<Offer[]> {
  const { conf, log, ref } = quorum.writer;
  const { fromTxId: sinceTxId } = wanted;
  const maxTxns = conf.read(journalKeys['dfs.ha.tail-edits.qjm.rpc.max-txns']);
  const replies = await quorum.ofMajority({
    name: 'selectRpcInputStreams',
    limit: LIMIT,
    ask: ({ node }) => node.getJournaledEdits({ ...ref, sinceTxId, maxTxns }),
  });

  const counts = replies.map(([, { txnCount }]) => txnCount);
  const witnesses = wanted.onlyDurableTxns ? quorum.majority : 1;
  const hasWitnesses = (count: number) =>
    counts.filter((candidate) => candidate >= count).length >= witnesses;
  const maxCount = Math.max(...counts.filter(hasWitnesses));
  if (maxCount === 0) return [];

  const text = `Selected loggers with >= ${maxCount} transactions starting from lowest txn ID ${sinceTxId}`;
  log.info(QJM_LOGGER, text);

  return replies
    .filter(([, { txnCount }]) => txnCount > 0)
    .map(([link, { txnCount, records }]) => ({
      name: `byte-array edits from ${link}`,
      firstTxId: sinceTxId,
      lastTxId: sinceTxId + Math.min(maxCount, txnCount) - 1,
      isInProgress: true,
      download: async () => records,
    }));
}

async function stored(quorum: Quorum, wanted: EditSelection): Promise<Offer[]> {
  const { conf, log, ref, sys } = quorum.writer;
  const { fromTxId: sinceTxId, inProgressOk } = wanted;
  const replies = await quorum.ofMajority({
    name: 'selectStreamingInputStreams',
    limit: LIMIT,
    ask: (link) => link.withPort(link.node.getEditLogManifest({ ...ref, sinceTxId, inProgressOk })),
  });

  const http = {
    connectTimeoutMs: conf.read(journalKeys['dfs.qjournal.http.open.timeout.ms']),
    readTimeoutMs: conf.read(journalKeys['dfs.qjournal.http.read.timeout.ms']),
    timeoutKey: 'dfs.qjournal.http.read.timeout.ms',
    negotiates: true,
  };

  return replies.flatMap(([link, { logs, committedTxId }]) =>
    logs.map(({ startTxId: firstTxId, endTxId, isInProgress }) => {
      const isCapped = isInProgress && wanted.onlyDurableTxns;
      const end = isCapped ? Math.min(endTxId, committedTxId) : endTxId;
      const isEmpty = isCapped && end < firstTxId;
      if (isEmpty) {
        const text = `Found endTxId (${end}) that is less than the startTxId (${firstTxId}) - setting it to startTxId.`;
        log.warn(QJM_LOGGER, text);
      }

      const name = link.segmentUrl(firstTxId);
      const download = () => fetchSegment(sys, name, http);
      return { name, firstTxId, lastTxId: isEmpty ? firstTxId : end, isInProgress, download };
    }),
  );
}

function streamOf({ download, ...offer }: Offer): EditLogInputStream {
  const { lastTxId } = offer;
  const read = async () => {
    const { records, hasCorruptHeader } = scanSegment(await download());
    if (hasCorruptHeader) throw ioError('No header found in log');
    return lastTxId === INVALID_TXID ? records : records.filter(({ txid }) => txid <= lastTxId);
  };
  return { ...offer, read };
}

/** The calls that need no epoch: reading edits, and adding or discarding whole segments. */

import { ioError } from '../../../core/stdlib/java/index.ts';
import { hasBug, JavaException } from '../../hadoop-common/api.ts';
import { JOURNAL_BUGS } from '../bugs.ts';
import { listEditLogs, remoteEditLogs } from '../edits/edit-log-file.ts';
import { LAYOUT_VERSION } from '../edits/edit-log-header.ts';
import { digestOf } from '../edits/edits-digest.ts';
import { scanSegment } from '../edits/segment-scan.ts';
import type { EditLogManifest, QJournalProtocol, RemoteEditLog } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { Journal } from './journal.ts';
import { QJOURNAL_EXCEPTIONS } from './journal-exceptions.ts';
import { LOGGER } from './loggers.ts';

type Params<M extends keyof QJournalProtocol> = Parameters<QJournalProtocol[M]>[0];

/** `getEditLogManifest`: a segment in progress ends at the last written transaction. */
export function readManifest(
  journal: Journal,
  sinceTxId: number,
  inProgressOk: boolean,
): Promise<Omit<EditLogManifest, 'httpPort'>> {
  return journal.exclusive(() => {
    journal.checkFormatted();
    const { highestWrittenTxId: highest, host, storage } = journal;
    const found = remoteEditLogs(host.sys, storage.current, sinceTxId, inProgressOk, highest);
    const logs = found.map((log) => (log.isInProgress ? { ...log, endTxId: highest } : log));
    return { logs, committedTxId: journal.epochs.committedTxId };
  });
}

/**
 * `getJournaledEdits`. Since the fix of HDFS-16771, it fails if `sinceTxId` is beyond this journal's next txid,
 * because the reader has then seen edits that this JournalNode lacks.
 */
export function readJournaledEdits(
  journal: Journal,
  { sinceTxId, maxTxns }: Params<'getJournaledEdits'>,
) {
  return journal.exclusive(() => {
    if (!journal.cache) {
      throw ioError(
        'The journal edits cache is not enabled, which is a requirement to fetch journaled edits via RPC. Please enable it via dfs.ha.tail-edits.in-progress',
      );
    }

    const highest = journal.highestWrittenTxId;
    if (sinceTxId > highest + 1 && !hasBug(journal.host.sys, JOURNAL_BUGS, 'HDFS-16771')) {
      throw new JavaException(
        QJOURNAL_EXCEPTIONS.newerTxnId,
        `Highest txn ID available in the journal is ${highest}, but requested txns starting at ${sinceTxId}.`,
      );
    }

    const edits =
      sinceTxId > highest
        ? { txnCount: 0, records: new Uint8Array(0) }
        : journal.cache.retrieve(sinceTxId, maxTxns);
    return { ...edits, layoutVersion: LAYOUT_VERSION };
  });
}

/** `discardSegments`: renames all segments from `startTxId` on, so that they are ignored. */
export function discardSegments(journal: Journal, startTxId: number): Promise<void> {
  const { host, storage } = journal;
  return journal.exclusive(async () => {
    for (const file of listEditLogs(host.sys, storage.current)) {
      if (file.firstTxId < startTxId) continue;
      await host.sys.disk.rename(file.path, `${file.path}.trash`);
    }
    journal.epochs.committedTxId = startTxId - 1;
  });
}

/** Adds a downloaded segment to the journal if all of its transactions are committed. */
export function adoptSegment(
  journal: Journal,
  path: string,
  segment: RemoteEditLog,
): Promise<boolean> {
  const { startTxId: first, endTxId: last } = segment;
  const { host, storage } = journal;
  const target = storage.finalizedPath(first, last);

  return journal.exclusive(async () => {
    if (last > journal.epochs.committedTxId) {
      host.log.error(
        LOGGER.journal,
        `The endTxId of the temporary file is not less than the last committed transaction id. Aborting move to final file${target}${journal.suffix}`,
      );
      return false;
    }

    const digest = digestOf(scanSegment(host.sys.disk.read(path)).records);
    await host.sys.disk.rename(path, target);

    const namespaceId = journal.storage.identity?.namespaceId ?? 0;
    traceOf(host.sys).observe('segment-synced', {
      journal: journal.id,
      first,
      last,
      digest,
      namespaceId,
    });
    return true;
  });
}

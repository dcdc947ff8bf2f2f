/**
 * The in-progress segment. Only the writer that started it may append, and txids must be contiguous.
 * A batch for another segment means that this JournalNode missed a roll, so it closes the in-progress segment.
 * Edits are synced before the reply, unless they are already committed.
 */

import { illegalArgument, ioError } from '../../../core/stdlib/java/index.ts';
import { describeEditLog, findEditLog } from '../edits/edit-log-file.ts';
import { digestOfEncoded } from '../edits/edits-digest.ts';
import { isMutantOn } from '../mutants.ts';
import type { QJournalProtocol } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { Journal, OpenSegment } from './journal.ts';
import { outOfSync } from './journal-exceptions.ts';

const SLOW_SYNC_MS = 1_000;

type Params<M extends keyof QJournalProtocol> = Parameters<QJournalProtocol[M]>[0];

export async function startSegment(
  journal: Journal,
  { txid: first, layoutVersion, epoch }: Params<'startLogSegment'>,
  client: string,
): Promise<null> {
  const { open: left, segments } = journal;
  if (left) {
    const text = `Client is requesting a new log segment ${first} though we are already writing ${left.file.path}. Aborting the current segment in order to begin the new one.`;
    journal.say(text, 'WARN');
  }

  journal.setOpen(undefined);
  segments.checkVacant(first);
  await journal.epochs.becomeWriter(epoch, client);
  segments.forgetVote(first);

  const file = await segments.create(first, layoutVersion);
  traceOf(journal.host.sys).observe('segment-started', {
    journal: journal.id,
    epoch,
    segment: first,
  });
  journal.setOpen({ file, layoutVersion, first, last: first - 1, digest: 0 });
  return null;
}

export async function appendBatch(
  journal: Journal,
  batch: Params<'journal'>,
  from: string,
): Promise<null> {
  const { counts, epochs, host, id, open, suffix } = journal;
  const { clock } = host.sys;
  const { epoch, segmentTxId: segment, firstTxnId: first, numTxns, records } = batch;
  if (epoch !== epochs.lastWriter && !isMutantOn(host.sys, 'accept-old-epoch')) {
    const text = `IPC's epoch ${epoch} is not the current writer epoch  ${epochs.lastWriter}`;
    throw ioError(text + suffix);
  }
  if (numTxns === 0) return null;
  if (open?.first !== segment || open.last + 1 !== first) {
    if (open?.first !== segment) journal.setOpen(undefined);
    throw outOfSync(misfit(open, batch) + suffix);
  }

  const last = first + numTxns - 1;
  const isOld = last <= epochs.committedTxId;
  const startMs = clock.monotonic();
  open.file.append(records);
  if (!isOld) await open.file.sync();
  const ms = Math.floor(clock.monotonic() - startMs);
  if (ms > SLOW_SYNC_MS)
    journal.say(`Sync of transaction range ${first}-${last} took ${ms}ms`, 'WARN');

  const digest = digestOfEncoded(records);
  open.last = last;
  open.digest = (open.digest + digest) % 2 ** 32;
  journal.highestWrittenTxId = last;
  journal.lastWriteMs = clock.wall();
  journal.cache?.store({ first, last, records }, open.layoutVersion);
  counts.batches += 1;
  counts.laggingBatches += Number(isOld);
  counts.bytes += records.length;
  counts.txns += numTxns;
  traceOf(host.sys).observe('edit-accepted', {
    journal: id,
    epoch,
    from,
    segment,
    first,
    last,
    digest,
  });
  return null;
}

function misfit(open: OpenSegment | undefined, batch: Params<'journal'>): string {
  if (!open) return "Can't write, no segment open";
  return open.first === batch.segmentTxId
    ? `Can't write txid ${batch.firstTxnId} expecting nextTxId=${open.last + 1}`
    : `Writer out of sync: it thinks it is writing segment ${batch.segmentTxId} but current segment is ${open.first}`;
}

/** Finalizes a segment, which need not be open (as after a recovery). Idempotent for the same last txid. */
export async function endSegment(
  journal: Journal,
  { startTxId: first, endTxId: last }: Params<'finalizeLogSegment'>,
): Promise<null> {
  const { host, segments, storage, suffix } = journal;
  const open = journal.open?.first === first ? journal.open : undefined;
  if (open) journal.setOpen(undefined);

  if (open && open.last !== last) {
    const text = `Trying to finalize in-progress log segment ${first} to end at txid ${last} but only written up to txid ${open.last}`;
    throw outOfSync(text + suffix);
  }

  const file = findEditLog(host.sys, storage.current, first);
  if (!file) throw outOfSync(`No log file to finalize at transaction ID ${first}${suffix}`);
  if (!file.inProgress && file.lastTxId !== last) {
    const text = `Trying to re-finalize already finalized log ${describeEditLog(file)} with different endTxId ${last}`;
    throw illegalArgument(text + suffix);
  }

  if (file.inProgress) await segments.finalize(file, last, open?.digest);
  segments.forgetVote(first);
  return null;
}

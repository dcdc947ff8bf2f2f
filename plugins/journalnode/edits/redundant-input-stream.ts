/** Reads a segment of which there are several copies. */

import { JavaException, type Logger } from '../../hadoop-common/api.ts';
import type { EditLogInputStream, EditRecord } from './journal-manager.ts';

const LOGGER = 'namenode.RedundantEditLogInputStream';

/** Reads the first copy, and continues with the next if it fails or ends early. @throws JavaException if all fail */
async function readCopies(
  copies: readonly EditLogInputStream[],
  fromTxId: number,
  log: Logger,
): Promise<readonly EditRecord[]> {
  const records: EditRecord[] = [];
  let failure: JavaException | undefined;
  for (const [index, stream] of copies.entries()) {
    try {
      let next = Math.max(fromTxId, (records.at(-1)?.txid ?? 0) + 1);
      for (const record of await stream.read()) {
        if (record.txid < next) continue;
        records.push(record);
        next = record.txid + 1;
      }
      if (stream.isInProgress || (records.at(-1)?.txid ?? 0) >= stream.lastTxId) return records;

      failure = new JavaException(
        'org.apache.hadoop.hdfs.server.namenode.EditLogInputStream$PrematureEOFException',
        `got premature end-of-file at txid ${records.at(-1)?.txid ?? next - 1}; expected file to go up to ${stream.lastTxId}`,
      );
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      failure = error;
    }

    const other = copies[index + 1];
    const failover = other ? `; failing over to edit log ${other.name}` : '';
    log.error(LOGGER, `Got error reading edit log input stream ${stream.name}${failover}`, failure);
  }

  if (records.length === 0 && failure) throw failure;
  return records;
}

/** One stream per first txid, in order. A finalized segment replaces copies in progress. */
export function chainStreams(
  streams: readonly EditLogInputStream[],
  fromTxId: number,
  log: Logger,
): readonly EditLogInputStream[] {
  const firsts = [...new Set(streams.map(({ firstTxId }) => firstTxId))].sort((a, b) => a - b);
  return firsts.map((first) => {
    const copies = streams.filter(({ firstTxId }) => firstTxId === first);
    const finalized = copies.filter(({ isInProgress }) => !isInProgress);
    const best = (finalized.length > 0 ? finalized : copies).sort(
      (a, b) => b.lastTxId - a.lastTxId,
    );
    const name = best.map((copy) => copy.name).join(', ');
    return { ...best[0]!, name, read: () => readCopies(best, fromTxId, log) };
  });
}

/**
 * The latest edits of a journal, for readers of an open segment. The cache holds consecutive batches,
 * and evicts the oldest first. A batch that follows a gap empties the cache.
 */

import { JavaException, joinBytes, type Logger } from '../../hadoop-common/api.ts';
import { encodeHeader } from '../edits/edit-log-header.ts';
import { decodeRecords } from '../edits/edit-record-codec.ts';
import { LOGGER } from './loggers.ts';

const CACHE_SIZE_KEY = 'dfs.journalnode.edit-cache-size.bytes';
/** `JournaledEditsCache.CacheMissException` */
export const CACHE_MISS =
  'org.apache.hadoop.hdfs.qjournal.server.JournaledEditsCache$CacheMissException';

interface Batch {
  readonly first: number;
  readonly last: number;
  readonly records: Uint8Array;
}

interface Run {
  readonly since: number;
  readonly batches: Batch[];
  bytes: number;
}

export class JournaledEditsCache {
  private run: Run | undefined;
  private layoutVersion: number | undefined;

  constructor(
    private readonly log: Logger,
    private readonly capacityBytes: number,
  ) {
    const text = `Enabling the journaled edits cache with a capacity of bytes: ${capacityBytes}`;
    log.info(LOGGER.journal, text);
  }

  store(batch: Batch, layoutVersion: number): void {
    const { first, last, records } = batch;
    const run = this.runFor(first, layoutVersion);
    run.batches.push(batch);
    run.bytes += records.length;
    while (run.bytes > this.capacityBytes) run.bytes -= run.batches.shift()!.records.length;
    this.run = run.batches.length > 0 ? run : undefined;
    if (this.run) return;
    this.log.warn(
      LOGGER.journal,
      `A single batch of edits was too large to fit into the cache: startTxn = ${first}, endTxn = ${last}, input length = ${records.length}. The capacity of the cache (${CACHE_SIZE_KEY}) must be increased for it to work properly (current capacity ${this.capacityBytes}).Cache is now empty.`,
    );
  }

  /** Returns up to `maxTxns` edits, prefixed with a segment file header. @throws JavaException on a cache miss */
  retrieve(from: number, maxTxns: number): { txnCount: number; records: Uint8Array } {
    const { run } = this;
    if (!run || from < run.batches[0]!.first) throw new JavaException(CACHE_MISS, this.miss(from));

    const end = Math.min(from + maxTxns, run.batches.at(-1)!.last + 1);
    if (end <= from) return { txnCount: 0, records: new Uint8Array(0) };

    const wanted = run.batches.filter(({ first, last }) => last >= from && first < end);
    const parts = wanted.map(({ first, last, records }) => {
      const { offsets } = decodeRecords(records);
      const at = (txid: number) => offsets[txid - first];
      return records.subarray(at(Math.max(from, first)), at(Math.min(end, last + 1)));
    });

    return {
      txnCount: end - from,
      records: joinBytes([encodeHeader(this.layoutVersion!), ...parts]),
    };
  }

  private runFor(first: number, layoutVersion: number): Run {
    const { run, layoutVersion: former, log } = this;
    const next = run && run.batches.at(-1)!.last + 1;
    if (run && next === first && former === layoutVersion) return run;

    this.layoutVersion = layoutVersion;
    if (former !== layoutVersion) {
      const cleared = former
        ? `; previous version was ${former}; old entries will be cleared.`
        : '';
      const text = `Updating edits cache to use layout version ${layoutVersion} starting from txn ID ${first}`;
      log.info(LOGGER.journal, text + cleared);
    } else if (run) {
      const text = `Edits cache is out of sync; looked for next txn id at ${next} but got start txn id for cache put request at ${first}. Reinitializing at new request.`;
      log.error(LOGGER.journal, text);
    } else log.info(LOGGER.journal, `Initializing edits cache starting from txn ID ${first}`);

    return { since: first, batches: [], bytes: 0 };
  }

  private miss(from: number): string {
    if (!this.run) {
      return 'Cache is empty; either it was never written to or the last write overflowed the cache capacity.';
    }
    const { since, batches } = this.run;
    const [oldest, newest] = [batches[0]!.first, batches.at(-1)!.last];
    return from < since
      ? `Cache started at txn ID ${since} but requested txns starting at ${from}.`
      : `Oldest txn ID available in the cache is ${oldest}, but requested txns starting at ${from}. The cache size (${CACHE_SIZE_KEY}) may need to be increased to hold more transactions (currently ${this.capacityBytes} bytes containing ${newest - oldest + 1} transactions)`;
  }
}

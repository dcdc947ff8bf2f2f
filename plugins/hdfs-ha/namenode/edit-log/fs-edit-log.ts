/**
 * The edit log of a NameNode numbers the transactions, and writes them to the journals, one batch at a
 * time. Edits logged during a write form the next batch. A segment begins and ends with a marker
 * transaction. A NameNode that cannot sync exits.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { illegalState, ioError } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, type JavaException, type Logger } from '../../../hadoop-common/api.ts';
import {
  type EditLogInputStream,
  type EditRecord,
  type EditSelection,
  LAYOUT_VERSION,
  QuorumJournalManager,
} from '../../../journalnode/api.ts';
import { isMutantOn } from '../../mutants.ts';
import { DataOutput } from '../ops/data-stream.ts';
import { type EditOp, encodeOp } from '../ops/edit-op.ts';
import { inEachJournal, type Journal, type JournalSet, readJournals } from './journal-set.ts';

const LOGGER = 'namenode.FSEditLog';

export interface FSEditLogOptions {
  readonly journals: Readonly<Record<'read' | 'write', () => JournalSet>>;
  /** Exits the process with code 1. */
  readonly terminate: (why: string) => Promise<void>;
  readonly beforeSegment?: () => void;
  readonly log: Logger;
}

export class FSEditLog {
  lastWrittenTxId = 0;
  /** The current segment, or the last one. */
  segment = { first: 0, isOpen: false, batched: 0, syncs: 0, syncMs: 0 };
  /** Totals since the start. As in Hadoop, edits of earlier active NameNodes count as batched. */
  readonly totals = { transactions: 0, batched: 0, syncs: 0 };
  private use: { readonly mode: 'read' | 'write'; readonly set: JournalSet } | undefined;
  private waiting: EditRecord[] = [];
  private underWay: Promise<void> | undefined;
  /** The number of transactions that are buffered or being synced. */
  private unsynced = 0;
  private readonly output = new DataOutput();

  constructor(
    private readonly sys: System,
    private readonly options: FSEditLogOptions,
  ) {}

  /** The last transaction that is durable. */
  get lastSyncedTxId(): number {
    return this.lastWrittenTxId - this.unsynced;
  }

  get mode(): 'read' | 'write' | undefined {
    return this.use?.mode;
  }

  get journals(): readonly Journal[] {
    return this.use?.set.journals ?? [];
  }

  get quorum(): QuorumJournalManager | undefined {
    const { manager } = this.journals[0] ?? {};
    return manager instanceof QuorumJournalManager ? manager : undefined;
  }

  /** This writer's epoch in the quorum journal; 0 before recovery. */
  get epoch(): number {
    return this.quorum?.epoch ?? 0;
  }

  openForRead(): void {
    if (this.mode !== 'read') this.use = { mode: 'read', set: this.options.journals.read() };
  }

  /** Opens the journals for writing. Their recovery fences all earlier writers. @throws JavaException */
  async openForWrite(recovers = true): Promise<void> {
    await this.close();
    this.use = { mode: 'write', set: this.options.journals.write() };
    if (!recovers) return;
    await this.inEach('recoverUnfinalizedSegments', ({ manager }) =>
      manager.recoverUnfinalizedSegments(),
    );
  }

  /** @throws JavaException if a journal has transactions after `lastTxId` */
  async continueAfter(lastTxId: number): Promise<void> {
    this.lastWrittenTxId = lastTxId;
    const fromTxId = lastTxId + 1;
    const selection = { fromTxId, inProgressOk: true, onlyDurableTxns: false };
    const [unread] = await readJournals(this.set, selection);
    if (!unread) return this.startSegment();
    const text = `Cannot start writing at txid ${fromTxId} when there is a stream available for read: ${unread.name}`;
    throw illegalState(text);
  }

  async close(): Promise<void> {
    if (this.segment.isOpen) await this.endSegment();
    if (this.use) await this.inEach('close journal', ({ manager }) => manager.close());
    this.use = undefined;
  }

  logEdit(op: EditOp): EditRecord {
    if (!this.segment.isOpen) throw this.badState();
    const record = encodeOp(op, ++this.lastWrittenTxId, this.output);
    this.waiting.push(record);
    this.unsynced += 1;
    this.totals.transactions += 1;
    return record;
  }

  /** Waits until all that has been logged so far is durable. */
  async logSync(): Promise<void> {
    const goal = this.lastWrittenTxId;
    if (this.underWay) this.segment.batched += 1;
    while (this.lastSyncedTxId < goal) {
      this.underWay ??= this.writeBatch();
      await this.underWay;
    }
  }

  /** @throws JavaException */
  async startSegment(): Promise<void> {
    const first = this.lastWrittenTxId + 1;
    this.options.log.info(LOGGER, `Starting log segment at ${first}`);
    this.options.beforeSegment?.();

    const error = await exceptionOf(() =>
      this.inEach(`starting log segment ${first}`, async (journal) => {
        journal.disabled = false;
        const stream = await journal.manager.startLogSegment(first, LAYOUT_VERSION);
        journal.segment = { stream, syncMs: 0 };
      }),
    );
    if (error) {
      const text = `Unable to start log segment ${first}: too few journals successfully started.`;
      this.options.log.error(LOGGER, text, error);
      await this.options.terminate(text);
      throw ioError(text);
    }

    this.segment = { first, isOpen: true, batched: 0, syncs: 0, syncMs: 0 };
    this.logEdit({ op: 'OP_START_LOG_SEGMENT' });
    await this.logSync();
  }

  async endSegment(): Promise<void> {
    const { log } = this.options;
    const { segment } = this;
    const { first } = segment;
    log.info(LOGGER, `Ending log segment ${first}, ${this.lastWrittenTxId}`);

    const { txid: last } = this.logEdit({ op: 'OP_END_LOG_SEGMENT' });
    await this.logSync();
    log.info(
      LOGGER,
      `Number of transactions: ${last - first + 1} Total time for transactions(ms): 0 Number of transactions batched in Syncs: ${segment.batched} Number of syncs: ${segment.syncs} SyncTimes(ms): ${Math.round(segment.syncMs)} `,
    );
    segment.isOpen = false;

    // Ignores a failure here: if too few journals are left, the process exits when it starts the next segment.
    await exceptionOf(() =>
      this.inEach(`finalize log segment ${first}, ${last}`, (journal) => {
        const isOwed = journal.segment && !isMutantOn(this.sys, 'roll-without-finalize');
        journal.segment = undefined;
        return isOwed && journal.manager.finalizeLogSegment(first, last);
      }),
    );
  }

  /** Returns the first transaction id of the new segment. @throws JavaException */
  async roll(): Promise<number> {
    this.options.log.info(LOGGER, 'Rolling edit logs');
    await this.endSegment();
    await this.startSegment();
    return this.segment.first;
  }

  /** The finalized segments from `fromTxId` on. @throws JavaException for a gap up to `toAtLeastTxId` */
  selectFinalized(fromTxId: number, toAtLeastTxId = 0): Promise<readonly EditLogInputStream[]> {
    const selection = { fromTxId, inProgressOk: false, onlyDurableTxns: false };
    return this.selectInputStreams(selection, toAtLeastTxId);
  }

  /** @throws JavaException for a gap up to `toAtLeastTxId` */
  async selectInputStreams(
    wanted: EditSelection,
    toAtLeastTxId = 0,
  ): Promise<readonly EditLogInputStream[]> {
    const streams = await readJournals(this.set, wanted);
    // Looks for a gap. An in-progress segment counts as unbounded, because its end is not known yet.
    const missing = streams.reduce((next, { firstTxId, lastTxId, isInProgress }) => {
      if (firstTxId > next) return next;
      return Math.max(next, isInProgress ? Number.POSITIVE_INFINITY : lastTxId + 1);
    }, wanted.fromTxId);
    if (missing > toAtLeastTxId) return streams;

    throw ioError(
      `Gap in transactions. Expected to be able to read up until at least txid ${toAtLeastTxId} but unable to find any edit logs containing txid ${missing}`,
    );
  }

  async purgeLogsOlderThan(txid: number): Promise<void> {
    if (this.mode !== 'write') return;
    await this.inEach(`purgeLogsOlderThan ${txid}`, ({ manager }) =>
      manager.purgeLogsOlderThan(txid),
    );
  }

  private async writeBatch(): Promise<void> {
    const { segment, totals, sys } = this;
    const batch = this.waiting;
    this.waiting = [];
    const startMs = sys.clock.monotonic();

    const error = await exceptionOf(() =>
      this.inEach('flush', async ({ segment: own }) => {
        const sinceMs = sys.clock.monotonic();
        await own?.stream.append(batch);
        if (own) own.syncMs += sys.clock.monotonic() - sinceMs;
      }),
    );
    if (error) {
      const text = `Could not sync enough journals to persistent storage due to ${error.message}. Unsynced transactions: ${this.unsynced}`;
      this.options.log.error(LOGGER, text, error);
      await this.options.terminate(text);
    }

    this.unsynced -= batch.length;
    this.underWay = undefined;
    segment.syncs += 1;
    segment.syncMs += sys.clock.monotonic() - startMs;
    totals.syncs += 1;
    totals.batched = this.lastSyncedTxId - totals.syncs;
  }

  private inEach(what: string, act: (journal: Journal) => unknown): Promise<void> {
    return inEachJournal(this.set, what, act);
  }

  private get set(): JournalSet {
    if (this.use) return this.use.set;
    throw this.badState();
  }

  private badState(): JavaException {
    const state = { read: 'open-for-reading', write: 'between-segments', none: 'closed' };
    return illegalState(`bad state: ${state[this.mode ?? 'none']}`);
  }
}

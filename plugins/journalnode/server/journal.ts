/** The state of one journal in a JournalNode. `journal-methods.ts` has the calls that change it. */

import type { Lock } from '../../../core/plugin/index.ts';
import { JavaException, withJavaIo, withLock } from '../../hadoop-common/api.ts';
import type { SegmentWriter } from '../edits/segment-writer.ts';
import type { NamespaceInfo } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { JNStorage } from './jn-storage.ts';
import type { JournalContext, JournalHost } from './journal-context.ts';
import { QJOURNAL_EXCEPTIONS } from './journal-exceptions.ts';
import { JournaledEditsCache } from './journaled-edits-cache.ts';
import { LOGGER } from './loggers.ts';
import { SegmentFiles } from './segment-files.ts';
import { WriterEpochs } from './writer-epochs.ts';

export interface OpenSegment {
  readonly file: SegmentWriter;
  readonly layoutVersion: number;
  readonly first: number;
  /** The last txid written; `first - 1` while the segment is empty. */
  last: number;
  digest: number;
}

export class Journal implements JournalContext {
  cache: JournaledEditsCache | undefined;
  highestWrittenTxId = 0;
  /** Metrics counters, since the JournalNode started. */
  readonly counts = { batches: 0, laggingBatches: 0, bytes: 0, txns: 0, synced: 0 };
  /** Wall-clock time of the last write; 0 before any. */
  lastWriteMs = 0;
  /** For each nameservice id seen in an RPC: whether its configuration lists peers to sync with. */
  readonly hasPeers = new Map<string | null, boolean>();
  readonly epochs: WriterEpochs;
  readonly segments: SegmentFiles;
  readonly suffix: string;
  open: OpenSegment | undefined;
  /** Whether this process has opened a segment. Unlike `open`, it stays set during a roll. */
  hasStartedSegment = false;
  /** Whether a call has been rejected because the journal is still not formatted. */
  hasRejectedCall = false;
  private readonly lock: Lock;

  constructor(
    readonly host: JournalHost,
    readonly id: string,
    readonly storage: JNStorage,
  ) {
    this.suffix = ` ; journal id: ${id}`;
    this.lock = host.sys.lock(`Journal ${id}`);
    this.epochs = new WriterEpochs(this);
    this.segments = new SegmentFiles(this);
    this.reload();
  }

  /** Reads the state from disk before the first call. */
  async recover(): Promise<void> {
    await this.exclusive(async () => {
      const latest = await this.segments.newest();
      if (latest) this.highestWrittenTxId = latest.lastTxId;
      const { identity, root } = this.storage;
      if (!identity || this.epochs.anyDamage) return;

      traceOf(this.host.sys).observe('journal-opened', {
        journal: this.id,
        promised: this.epochs.promised,
        writer: this.epochs.lastWriter,
        namespaceId: identity.namespaceId,
        directory: root,
      });
    });
  }

  /** @throws JavaException */
  exclusive<T>(run: () => T | Promise<T>): Promise<T> {
    return withLock(this.lock, () => withJavaIo(run));
  }

  say(text: string, level: 'INFO' | 'WARN' = 'INFO'): void {
    this.host.log.log(level, LOGGER.journal, text + this.suffix);
  }

  format(nsInfo: NamespaceInfo, force: boolean): Promise<null> {
    return this.exclusive(async () => {
      const { log, sys } = this.host;
      const text = `Formatting journal id : ${this.id} with namespace info: ${textOf(nsInfo)} and force: ${force}`;
      log.info(LOGGER.journal, text);
      await this.storage.format(nsInfo, force);
      this.reload();

      const { namespaceId, clusterId } = nsInfo;
      traceOf(sys).observe('formatted', {
        journal: this.id,
        namespaceId,
        clusterId,
        directory: this.storage.root,
      });
      this.hasRejectedCall = false;
      this.host.publishHealth();
      return null;
    });
  }

  checkFormatted(): void {
    if (this.storage.isFormatted) return;
    this.hasRejectedCall = true;
    this.host.publishHealth();
    throw new JavaException(
      QJOURNAL_EXCEPTIONS.notFormatted,
      `Journal ${this.storage} not formatted${this.suffix}`,
    );
  }

  /** Replaces the open segment, and closes the previous one's file as it is. */
  setOpen(segment: OpenSegment | undefined): void {
    if (segment === this.open) return;
    this.open?.file.close();
    this.open = segment;
    if (segment) this.hasStartedSegment = true;
    this.host.changed();
  }

  private reload(): void {
    const { cacheBytes, log } = this.host;
    this.epochs.reload();
    if (cacheBytes !== undefined) this.cache = new JournaledEditsCache(log, cacheBytes);
  }
}

function textOf({ layoutVersion, namespaceId, clusterId, cTime, blockPoolId }: NamespaceInfo) {
  return `lv=${layoutVersion};cid=${clusterId};nsid=${namespaceId};c=${cTime};bpid=${blockPoolId}`;
}

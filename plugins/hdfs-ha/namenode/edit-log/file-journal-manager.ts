/** `FileJournalManager`: the edit log in one of the NameNode's local directories. */

import type { System } from '../../../../core/plugin/index.ts';
import { illegalState } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, type Logger, withJavaIo } from '../../../hadoop-common/api.ts';
import {
  type EditLogFile,
  type EditLogInputStream,
  type EditLogOutputStream,
  type EditRecord,
  type EditSelection,
  encodeRecords,
  finalizedName,
  INVALID_TXID,
  inProgressName,
  type JournalManager,
  listEditLogs,
  SegmentWriter,
  scanEditLog,
} from '../../../journalnode/api.ts';

const LOGGER = 'namenode.FileJournalManager';

export class FileJournalManager implements JournalManager {
  private writer: SegmentWriter | undefined;

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    private readonly root: string,
  ) {}

  toString(): string {
    return `FileJournalManager(root=${this.root})`;
  }

  /** Finalizes segments left open by an earlier process at their last complete transaction. */
  async recoverUnfinalizedSegments(): Promise<void> {
    this.log.info(LOGGER, `Recovering unfinalized segments in ${this.current}`);
    for (const file of this.files().filter(({ inProgress }) => inProgress)) {
      await withJavaIo(() => this.recover(file));
    }
  }

  startLogSegment(txid: number, layoutVersion: number): Promise<EditLogOutputStream> {
    const path = `${this.current}/${inProgressName(txid)}`;
    return withJavaIo(async () => {
      const writer = await SegmentWriter.create(this.sys, path, layoutVersion);
      this.writer?.close();
      this.writer = writer;
      const append = (records: readonly EditRecord[]) => {
        writer.append(encodeRecords(records));
        return writer.sync();
      };
      return { name: `EditLogFileOutputStream(${path})`, append };
    });
  }

  async finalizeLogSegment(firstTxId: number, lastTxId: number): Promise<void> {
    this.writer?.close();
    const from = `${this.current}/${inProgressName(firstTxId)}`;
    const to = `${this.current}/${finalizedName(firstTxId, lastTxId)}`;
    this.log.info(LOGGER, `Finalizing edits file ${from} -> ${to}`);
    if (this.sys.disk.exists(to)) {
      throw illegalState(`Can't finalize edits file ${from} since finalized file already exists`);
    }
    if (await exceptionOf(() => withJavaIo(() => this.sys.disk.rename(from, to)))) {
      throw illegalState(`Unable to finalize edits file ${from}`);
    }
  }

  async selectInputStreams({
    fromTxId,
    inProgressOk,
  }: EditSelection): Promise<readonly EditLogInputStream[]> {
    return this.files().flatMap((file) => {
      const lastTxId = file.inProgress ? scanEditLog(this.sys, file).lastTxId : file.lastTxId;
      if ((file.inProgress && !inProgressOk) || lastTxId < fromTxId) return [];
      return [this.streamOf(file)];
    });
  }

  async purgeLogsOlderThan(minTxIdToKeep: number): Promise<void> {
    this.log.info(LOGGER, `Purging logs older than ${minTxIdToKeep}`);
    for (const file of this.files()) {
      const isOld = file.firstTxId < minTxIdToKeep && file.lastTxId < minTxIdToKeep;
      if (isOld && !file.inProgress) this.sys.disk.remove(file.path);
    }
  }

  async close(): Promise<void> {
    this.writer?.close();
  }

  private get current(): string {
    return `${this.root}/current`;
  }

  private files(): readonly EditLogFile[] {
    return listEditLogs(this.sys, this.current);
  }

  private streamOf(file: EditLogFile): EditLogInputStream {
    return {
      name: file.path,
      firstTxId: file.firstTxId,
      lastTxId: file.inProgress ? INVALID_TXID : file.lastTxId,
      isInProgress: file.inProgress,
      read: () => withJavaIo(() => scanEditLog(this.sys, file).records),
    };
  }

  private async recover(file: EditLogFile): Promise<void> {
    const { log, sys } = this;
    const { path } = file;
    if (sys.disk.stat(path).size === 0) {
      log.info(LOGGER, `Deleting zero-length edit log file ${path}`);
      return sys.disk.remove(path);
    }

    const scan = scanEditLog(sys, file);
    if (scan.hasCorruptHeader) await sys.disk.rename(path, `${path}.corrupt`);
    else if (scan.lastTxId === INVALID_TXID) {
      log.info(LOGGER, `Moving aside edit log file that seems to have zero transactions ${path}`);
      await sys.disk.rename(path, `${path}.empty`);
    } else {
      if (scan.torn) sys.disk.truncate(path, scan.validLength);
      await this.finalizeLogSegment(file.firstTxId, scan.lastTxId);
    }
  }
}

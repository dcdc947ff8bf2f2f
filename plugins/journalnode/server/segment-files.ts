/** The segment files of a journal: create, finalize and move aside. */

import { SystemError } from '../../../core/plugin/index.ts';
import { illegalState } from '../../../core/stdlib/java/index.ts';
import { ioException } from '../../hadoop-common/api.ts';
import {
  describeEditLog,
  type EditLogFile,
  findEditLog,
  listEditLogs,
  scanEditLog,
} from '../edits/edit-log-file.ts';
import { digestOf } from '../edits/edits-digest.ts';
import { INVALID_TXID } from '../edits/segment-name.ts';
import { SegmentWriter } from '../edits/segment-writer.ts';
import type { SegmentState } from '../protocol.ts';
import { traceOf } from '../trace.ts';
import type { JournalContext } from './journal-context.ts';
import { outOfSync } from './journal-exceptions.ts';
import { LOGGER } from './loggers.ts';
import { formatSegmentState } from './paxos-record.ts';

export class SegmentFiles {
  constructor(private readonly journal: JournalContext) {}

  /** Returns the last segment that has edits, and moves any later empty segments aside. @throws SystemError */
  async newest(): Promise<EditLogFile | undefined> {
    const { host, storage } = this.journal;
    if (!host.sys.disk.exists(storage.current)) return undefined;

    const manager = `FileJournalManager(root=${storage.root})`;
    host.log.info(LOGGER.journal, `Scanning storage ${manager}`);

    for (const file of listEditLogs(host.sys, storage.current).toReversed()) {
      const { lastTxId, text } = this.measure(file);
      this.journal.say(`Latest log is ${text}`);
      if (lastTxId !== INVALID_TXID) return { ...file, lastTxId };
      const why = `Latest log ${text} has no transactions. moving it aside and looking for previous log`;
      await this.moveAside(file, why, 'WARN');
    }

    host.log.info(LOGGER.journal, `No files in ${manager}`);
    return undefined;
  }

  /** Returns the segment's state, or undefined if it is missing. Moves an empty segment aside. @throws SystemError */
  async describe(startTxId: number): Promise<SegmentState | undefined> {
    const found = this.find(startTxId);
    if (!found) return undefined;
    const { file, lastTxId: endTxId, text } = found;
    if (endTxId === INVALID_TXID) {
      return this.moveAside(file, `Edit log file ${text} appears to be empty. Moving it aside...`);
    }
    const state = { startTxId, endTxId, isInProgress: file.inProgress };
    this.journal.say(`getSegmentInfo(${startTxId}): ${text} -> ${formatSegmentState(state)}`);
    return state;
  }

  /** @throws JavaException if a segment starts at `txid`, unless it is in progress and has only its first edit */
  checkVacant(txid: number): void {
    const found = this.find(txid);
    if (!found || (found.file.inProgress && found.lastTxId === txid)) return;
    const text = found.file.inProgress
      ? `The log file ${found.text} seems to contain valid transactions`
      : `Already have a finalized segment ${found.text} beginning at ${txid}`;
    throw illegalState(text + this.journal.suffix);
  }

  private find(firstTxId: number) {
    const { host, storage } = this.journal;
    const file = findEditLog(host.sys, storage.current, firstTxId);
    return file && this.measure(file);
  }

  /** Finds a segment's last txid: by scanning an in-progress file, or from the name of a finalized file. */
  private measure(file: EditLogFile) {
    const scan = file.inProgress ? scanEditLog(this.journal.host.sys, file) : undefined;
    return { file, lastTxId: (scan ?? file).lastTxId, text: describeEditLog(file, scan) };
  }

  private async moveAside({ path }: EditLogFile, why: string, level?: 'WARN'): Promise<undefined> {
    this.journal.say(why, level);
    await this.journal.host.sys.disk.rename(path, `${path}.empty`);
  }

  /** If the file cannot be created, the JournalNode exits. */
  async create(txid: number, layoutVersion: number): Promise<SegmentWriter> {
    const { host, storage } = this.journal;
    const path = storage.inProgressPath(txid);
    try {
      return await SegmentWriter.create(host.sys, path, layoutVersion);
    } catch (error) {
      const { message } = ioException(error);
      host.log.warn(LOGGER.files, `Unable to start log segment ${txid} at ${path}: ${message}`);
      host.reportErrorOnFile(path);
      throw error;
    }
  }

  /** Without a `digest`, checks that the file ends at `endTxId`. @throws JavaException */
  async finalize(file: EditLogFile, endTxId: number, digest: number | undefined): Promise<void> {
    const { host, id, storage, suffix } = this.journal;
    const { firstTxId, path } = file;

    let written = digest;
    if (written === undefined) {
      this.journal.say(`Validating log segment ${path} about to be finalized`);
      const scan = scanEditLog(host.sys, file);
      if (scan.lastTxId !== endTxId) {
        throw outOfSync(
          `Trying to finalize in-progress log segment ${firstTxId} to end at txid ${endTxId} but log ${path} on disk only contains up to txid ${scan.lastTxId}${suffix}`,
        );
      }
      written = digestOf(scan.records);
    }

    const target = storage.finalizedPath(firstTxId, endTxId);
    host.log.info(LOGGER.files, `Finalizing edits file ${path} -> ${target}`);

    try {
      await host.sys.disk.rename(path, target);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      host.reportErrorOnFile(target);
      throw illegalState(`Unable to finalize edits file ${path}`);
    }

    storage.finalized.set(target, endTxId);
    const facts = { journal: id, first: firstTxId, last: endTxId, digest: written };
    traceOf(host.sys).observe('segment-finalized', facts);
  }

  forgetVote(segmentTxId: number): void {
    const { host, storage } = this.journal;
    const path = storage.paxosPath(segmentTxId);
    if (host.sys.disk.exists(path)) host.sys.disk.remove(path);
  }
}

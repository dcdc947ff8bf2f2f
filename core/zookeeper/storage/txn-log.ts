/**
 * The transaction log of a server (`FileTxnLog`). Log files are not preallocated, whereas ZooKeeper
 * pads them in steps of 64 MiB.
 */

import type { Disk, FileHandle, SystemError } from '../../simulator/host/system.ts';
import { assert } from '../../simulator/kernel/assert.ts';
import { JuteError, JuteReader, JuteUnderflow, JuteWriter } from '../protocol/jute.ts';
import { readEntryZxid, readTxnEntry, type TxnEntry } from '../protocol/txn.ts';
import { LOG_PREFIX, StorageError, type ZxidFile, zxidFileName, zxidFiles } from './files.ts';
import {
  isSound,
  LOG_HEADER_LENGTH,
  LOG_MAGIC,
  LOG_VERSION,
  readEndOfRecord,
  readLogHeader,
  readRecord,
  writeLogHeader,
  writeRecord,
} from './log-records.ts';

export interface TxnLogEntry {
  readonly zxid: bigint;
  readonly bytes: Uint8Array;
}

interface DecodedLogEntry extends TxnLogEntry {
  readonly content: TxnEntry;
  /** Offset of the record's end in its file. */
  readonly end: number;
}

export class TxnLog {
  private readonly output = new JuteWriter(4096);
  /** The file being appended to. Undefined after start-up, a roll or a truncation. */
  private current: FileHandle | undefined;
  /** The size of the current file in bytes. */
  size = 0;
  lastAppendedZxid: bigint | undefined;

  constructor(
    private readonly disk: Disk,
    private readonly directory: string,
    private readonly reading: {
      readonly maxFieldBytes?: number | undefined;
      /** Called when a log file is skipped because its header is truncated. */
      skipped?(path: string): void;
    } = {},
  ) {}

  /**
   * Appends to the page cache in one write.
   * @throws SystemError ENOSPC or EIO. The file's content is then unknown, so the process must exit.
   */
  append(entries: readonly TxnLogEntry[]): void {
    const firstEntry = entries[0];
    if (firstEntry === undefined) return;

    const output = this.output;
    if (this.current === undefined) {
      assert(
        firstEntry.zxid === readEntryZxid(firstEntry.bytes),
        'a log file is named after its first record',
      );
      const path = `${this.directory}/${zxidFileName(LOG_PREFIX, firstEntry.zxid)}`;
      this.size = 0;
      this.disk.write(path, new Uint8Array(0));
      this.current = this.disk.open(path);
      writeLogHeader(output, { magic: LOG_MAGIC, version: LOG_VERSION, dbid: 0n });
    }
    for (const entry of entries) writeRecord(output, entry.bytes);

    const bytes = output.takePooled();
    this.current.append(bytes);
    this.size += bytes.length;
    this.lastAppendedZxid = entries.at(-1)!.zxid;
  }

  /** Makes all appends durable. `done` is called in a new event. */
  sync(done: (error?: SystemError) => void): void {
    assert(this.current !== undefined, 'the log is synced only after an append');
    this.current.fsync(done);
  }

  /** Starts a new file with the next append. */
  roll(): void {
    this.current?.close();
    this.current = undefined;
    this.size = 0;
  }

  /**
   * Makes the log left by the previous process durable. A plain fsync is not enough: after a failed one, the kernel
   * marks unwritten pages as clean.
   */
  syncExisting(done: (error?: SystemError) => void): void {
    const newest = this.files().at(-1)?.path;
    if (newest === undefined) return done();
    // The second sync stands for that of the directory. Stored recordings depend on the time that both take.
    this.disk.resync(newest, (error) => (error ? done(error) : this.disk.fsync(newest, done)));
  }

  /** Yields the transactions from `zxid` on, in order. @throws StorageError for a bad record */
  *from(zxid: bigint): Generator<DecodedLogEntry> {
    const files = this.files();
    const start = Math.max(
      0,
      files.findLastIndex((file) => file.zxid <= zxid),
    );
    for (const { path } of files.slice(start)) {
      for (const entry of this.entriesOf(path)) if (entry.zxid >= zxid) yield entry;
    }
  }

  firstZxid(): bigint | undefined {
    for (const entry of this.from(0n)) return entry.zxid;
    return undefined;
  }

  /** True if no log file exists, not even an empty file, so that no server has run in this directory. */
  get isNew(): boolean {
    return this.files().length === 0;
  }

  /** Removes the last file if it is empty. @returns its path */
  removeEmptyLast(): string | undefined {
    const path = this.files().at(-1)?.path;
    if (path === undefined || this.disk.stat(path).size > 0) return undefined;
    this.disk.remove(path);
    return path;
  }

  /**
   * Removes everything after `zxid`. Later files are removed first, so that a crash leaves no gap.
   * Durable when `done` runs.
   */
  truncate(zxid: bigint, done: (error?: SystemError) => void): void {
    this.roll();
    for (const file of this.files().reverse()) {
      let keep = 0;
      for (const entry of this.entriesOf(file.path)) if (entry.zxid <= zxid) keep = entry.end;
      if (keep === 0) {
        this.disk.remove(file.path);
        continue;
      }
      this.disk.truncate(file.path, keep);
      this.disk.fsync(file.path, done);
      return;
    }
    done();
  }

  removeAll(): void {
    this.roll();
    for (const { path } of this.files()) this.disk.remove(path);
  }

  /** The log files, oldest first. */
  private files(): ZxidFile[] {
    return zxidFiles(this.disk, this.directory, LOG_PREFIX);
  }

  private *entriesOf(path: string): Generator<DecodedLogEntry> {
    const bytes = this.disk.read(path);
    if (bytes.length < LOG_HEADER_LENGTH) return this.reading.skipped?.(path);
    const input = new JuteReader(bytes, 0, this.reading.maxFieldBytes);
    const { magic } = readLogHeader(input);
    if (magic !== LOG_MAGIC) {
      throw new StorageError(
        `Transaction log: ${path} has invalid magic number ${magic} != ${LOG_MAGIC}`,
      );
    }
    for (let entry = nextEntry(input); entry !== undefined; entry = nextEntry(input)) yield entry;
  }
}

/** Reads the next entry. Treats an incomplete record as end of file (`EOFException`). @throws StorageError */
function nextEntry(input: JuteReader): DecodedLogEntry | undefined {
  try {
    const { checksum = 0n, bytes = null } = readRecord(input) ?? {};
    if (bytes === null || !readEndOfRecord(input)) return undefined;
    if (!isSound(checksum, bytes)) throw new StorageError('CRC check failed');
    const content = readTxnEntry(bytes);
    return { zxid: content.header.zxid, bytes, content, end: input.position };
  } catch (error) {
    if (error instanceof JuteUnderflow) return undefined;
    if (error instanceof JuteError) throw new StorageError(error.message);
    throw error;
  }
}

/**
 * The state of a server and its files (`ZKDatabase` with `FileTxnSnapLog`). It is loaded once, and
 * kept when the server changes its role.
 */

import type { System, SystemError } from '../../simulator/host/system.ts';
import { hasBug, KNOWN_BUGS, noteBug } from '../known-bugs.ts';
import { type ServerMetrics, serverMetrics } from '../metrics/server-metrics.ts';
import { TreeMetrics } from '../metrics/tree-metrics.ts';
import { mutant } from '../mutants.ts';
import { JuteError, JuteReader } from '../protocol/jute.ts';
import { Op } from '../protocol/opcodes.ts';
import type { CreateTxn, Txn, TxnDigest, TxnHeader } from '../protocol/txn.ts';
import type { Logger } from '../server/logger.ts';
import { DataTree, type TxnResult } from '../tree/data-tree.ts';
import { DigestCheck } from '../tree/digest-check.ts';
import { BEHAVIOURS } from '../version.ts';
import {
  LOG_PREFIX,
  replaceFile,
  SNAPSHOT_PREFIX,
  StorageError,
  versionDirectory,
  type ZxidFile,
  zxidFileName,
  zxidFiles,
} from './files.ts';
import {
  decodeSnapshotFile,
  encodeSnapshotFile,
  NO_ROOT_MESSAGE,
  type Snapshot,
} from './snapshot.ts';
import { TxnLog, type TxnLogEntry } from './txn-log.ts';

/** The maximum number of snapshots to try when loading, newest first. */
const MAX_SNAPSHOTS_TRIED = 100;
/** The string `/`, the end mark of a complete snapshot. */
const END_MARK: readonly number[] = [0, 0, 0, 1, 0x2f];
/** `snapshotSizeFactor`: a learner is synced from the log only if that is at most this fraction of a snapshot. */
const SNAPSHOT_SIZE_FACTOR = 0.33;
/** The default of `preAllocSize`. */
const PREALLOCATED_LOG_BYTES = 64 * 1_048_576;
/** The real server skips a shorter file without a word. */
const MIN_SNAPSHOT_BYTES = 10;

export interface DatabaseOptions {
  readonly dataDir: string;
  readonly dataLogDir: string;
  readonly commitLogCount: number;
  readonly autoCreateDb: boolean;
  /** If true, a transaction log is loaded even if no snapshot exists. Default: false. */
  readonly trustEmptySnapshot?: boolean;
  readonly maxFieldBytes?: number;
}

/** The zxid reported by a server that may have lost its data. Such a server must not vote. */
const NO_HISTORY = -1n;

interface AppliedRange {
  readonly first: bigint;
  last: bigint;
  /** True if no transaction has the zxid before `first`. */
  readonly skipsZxids: boolean;
}

export class Database {
  tree = DataTree.fresh();
  /** Negotiated time-outs in ms, by session id. */
  sessions = new Map<bigint, number>();
  /** True if the server found no data on disk and is allowed to start empty. The caller must write a first snapshot. */
  isNew = false;
  readonly log: TxnLog;
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
  readonly treeMetrics: TreeMetrics;
  private readonly digests: DigestCheck;
  /** The last committed transactions. Trimmed in bulk, because `shift` is slow on large arrays. */
  private recent: TxnLogEntry[] = [];
  /** The transactions applied since the tree was loaded, as ranges of consecutive zxids: about one for each epoch. */
  appliedRanges: AppliedRange[] = [];
  private snapshotsWritten = 0;

  constructor(
    private readonly sys: System,
    private readonly options: DatabaseOptions,
    readonly metrics: ServerMetrics = serverMetrics(),
    private readonly logger?: Logger,
  ) {
    this.treeMetrics = new TreeMetrics(metrics);
    this.digests = new DigestCheck(metrics.digest_mismatches_count);
    this.snapshotDirectory = versionDirectory(options.dataDir);
    this.logDirectory = versionDirectory(options.dataLogDir);

    for (const path of [this.snapshotDirectory, this.logDirectory]) {
      if (!sys.disk.exists(path)) sys.disk.mkdir(path, { parents: true });
    }

    this.log = new TxnLog(sys.disk, this.logDirectory, {
      maxFieldBytes: options.maxFieldBytes,
      skipped() {
        noteBug(sys, KNOWN_BUGS.emptyLog);
        noteBug(sys, KNOWN_BUGS.tornLogHeader);
      },
    });
  }

  get lastZxid(): bigint {
    return this.tree.lastProcessedZxid;
  }

  /** Returns a copy of the last `commitLogCount` committed transactions, for synchronizing learners. */
  committedLog(): TxnLogEntry[] {
    return this.recent.slice(Math.max(0, this.recent.length - this.options.commitLogCount));
  }

  /** True if `snapshot.trust.empty` is set and no snapshot exists. A learner then writes one when it syncs. */
  get lacksSnapshot(): boolean {
    return this.options.trustEmptySnapshot === true && this.snapshots().length === 0;
  }

  /**
   * Loads the newest valid snapshot and replays the transactions after it.
   * @returns how many transactions were replayed @throws StorageError
   */
  load(): number {
    if (!hasBug(this.sys, KNOWN_BUGS.emptyLog)) this.removeEmptyLastLog();
    const snapshot = this.newestSnapshot();
    const isEmptyTrusted = this.consumeInitializeFile() || this.options.autoCreateDb;

    if (snapshot === undefined && this.snapshots().some(({ path }) => this.isComplete(path))) {
      throw new StorageError(`Not able to find valid snapshots in ${this.snapshotDirectory}`);
    }

    const isEmpty = snapshot === undefined && this.log.isNew;
    if (snapshot === undefined && !isEmpty) {
      const warning = 'No snapshot found, but there are log entries.';
      if (!this.options.trustEmptySnapshot)
        throw new StorageError(`${warning} Something is broken!`);
      const when = 'This should only be allowed during upgrading.';
      this.logger?.warn('FileTxnSnapLog', `${warning} ${when}`);
    }

    const hasConfigNode = !this.sys.release.behaviours.includes(BEHAVIOURS.staticConfiguration);
    this.tree = snapshot?.tree ?? DataTree.fresh({ hasConfigNode });
    this.tree.countIn(this.treeMetrics);
    this.sessions = snapshot?.sessions ?? new Map();
    this.recent = [];
    this.appliedRanges = [];
    this.isNew = isEmpty && isEmptyTrusted;

    if (isEmpty && !isEmptyTrusted) {
      this.logger?.warn('FileTxnSnapLog', 'Unexpected empty data tree, setting zxid to -1');
      this.tree.lastProcessedZxid = NO_HISTORY;
    }

    this.digests.loaded(this.tree, snapshot?.digest);
    this.metrics.startup_snap_load_time.add(0);

    const replayed = this.fastForward();
    this.metrics.dbinittime.add(0);
    return replayed;
  }

  private removeEmptyLastLog(): void {
    const name = this.log.removeEmptyLast()?.split('/').at(-1);
    if (name === undefined) return;
    const text = `Delete empty tail log file to recover from corruption file: ${name}`;
    this.logger?.warn('FileTxnLog', text);
  }

  /**
   * Deletes the `initialize` marker, which allows one start with an empty disk, and returns whether it existed. The
   * marker is expected beside the log directory, although `zkServer-initialize.sh` puts it beside the snapshots.
   */
  private consumeInitializeFile(): boolean {
    const path = this.logDirectory.replace(/[^/]*$/, 'initialize');
    if (!this.sys.disk.exists(path)) return false;
    this.sys.disk.remove(path);
    const message = 'Initialize file found, an empty database will not block voting participation';
    this.logger?.info('FileTxnSnapLog', message);
    return true;
  }

  /** Applies logged transactions that were not applied yet. @returns their number */
  fastForward(): number {
    let count = 0;
    for (const entry of this.log.from(this.lastZxid + 1n)) {
      const { header, txn, digest } = entry.content;
      this.apply(header, txn, entry.bytes, digest);
      count++;
    }
    if (count > 0) {
      this.metrics.startup_txns_loaded.add(count);
      this.metrics.startup_txns_load_time.add(0);
    }
    return count;
  }

  /** Updates tree and sessions, and adds the transaction to the committed log. */
  apply(header: TxnHeader, txn: Txn, bytes: Uint8Array, digest: TxnDigest | undefined): TxnResult {
    this.extendAppliedRanges(header.zxid);
    const result = this.tree.apply(header, txn);
    this.digests.applied(this.tree, header.zxid, digest);
    if (txn.type === Op.createSession) this.sessions.set(header.clientId, txn.timeoutMs);
    else if (txn.type === Op.closeSession) this.sessions.delete(header.clientId);
    else if (txn.type === Op.create && mutant(this.sys, 'count-data-twice')) this.countAgain(txn);
    this.recent.push({ zxid: header.zxid, bytes });
    if (this.recent.length > 2 * this.options.commitLogCount) this.recent = this.committedLog();
    return result;
  }

  private extendAppliedRanges(zxid: bigint): void {
    const range = this.appliedRanges.at(-1);
    if (range && zxid === range.last + 1n) range.last = zxid;
    else
      this.appliedRanges.push({ first: zxid, last: zxid, skipsZxids: zxid > this.lastZxid + 1n });
  }

  private countAgain({ path }: CreateTxn): void {
    const node = this.tree.get(path);
    if (node !== undefined) this.tree.quotas.changed(path, null, node);
  }

  /** Replaces the state with a leader's snapshot. The watches of the old tree are lost. */
  install(snapshot: Snapshot, zxid: bigint): void {
    this.tree = snapshot.tree;
    this.tree.countIn(this.treeMetrics);
    this.sessions = snapshot.sessions;
    this.tree.lastProcessedZxid = zxid;
    this.digests.loaded(this.tree, undefined);
    this.recent = [];
    this.appliedRanges = [];
  }

  /**
   * Truncates the log after `zxid` and reloads. Unlike the real server, also deletes later
   * snapshots. `done` receives whether it succeeded.
   */
  truncate(zxid: bigint, done: (ok: boolean) => void): void {
    for (const file of this.snapshots()) if (file.zxid > zxid) this.sys.disk.remove(file.path);
    this.log.truncate(zxid, (error) => {
      if (error !== undefined) return done(false);
      try {
        this.load();
      } catch (loadError) {
        if (!(loadError instanceof StorageError)) throw loadError;
        return done(false);
      }
      done(this.lastZxid <= zxid);
    });
  }

  /**
   * Writes a snapshot, which is durable when `done` runs. ZooKeeper skips the fsync for most snapshots, but if it
   * loses one, it reaches the same state from an older one and the log.
   */
  takeSnapshot(done: (error?: SystemError) => void): void {
    const startedMs = this.sys.clock.monotonic();
    this.writeSnapshot((error) => {
      if (error === undefined)
        this.metrics.snapshottime.add(this.sys.clock.monotonic() - startedMs);
      done(error);
    });
  }

  get nextSnapshotPath(): string {
    return `${this.snapshotDirectory}/${zxidFileName(SNAPSHOT_PREFIX, this.lastZxid)}`;
  }

  /**
   * Writes the snapshot of a new database, which ZooKeeper does not sync. After a power cut within the write-back
   * time, a follower has a log and an empty snapshot, and refuses to start. A leader or a standalone server soon
   * overwrites the file, which makes ext4 flush it.
   */
  writeFirstSnapshot(done: (error?: SystemError) => void): void {
    // A built-in stage stands for a server that first started long ago.
    if (this.sys.requestExtraSync?.() !== false) {
      this.writeSnapshot(done);
      return;
    }

    this.sys.disk.write(this.nextSnapshotPath, encodeSnapshotFile(this), { isDelayed: true });
    done();
  }

  private writeSnapshot(done: (error?: SystemError) => void): void {
    const path = this.nextSnapshotPath;
    const temporary = `${path}.tmp${this.snapshotsWritten++}`;
    replaceFile(this.sys.disk, path, encodeSnapshotFile(this), done, temporary);
  }

  /**
   * Reads the logged transactions from `zxid` on. Returns none if the log is damaged, has a gap or is too large.
   * The file in which the reading begins does not count towards that size, and each later one counts with its
   * preallocated size. So with a small tree, a learner gets a DIFF of any length until the leader's log rolls.
   */
  proposalsFromLog(zxid: bigint): TxnLogEntry[] {
    if (this.sys.release.behaviours.includes(BEHAVIOURS.noSyncFromLog)) return [];
    try {
      return this.readProposals(zxid);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.logger?.error(
        'ZKDatabase',
        'Unable to read txnlog from disk',
        `java.io.IOException: ${error.message}`,
      );
      return [];
    }
  }

  private readProposals(zxid: bigint): TxnLogEntry[] {
    const newest = this.snapshots().at(-1);
    const limit = newest ? this.sys.disk.stat(newest.path).size * SNAPSHOT_SIZE_FACTOR : 0;
    const firstZxid = this.log.firstZxid();
    if (firstZxid === undefined || firstZxid > zxid) return [];

    const laterFiles = zxidFiles(this.sys.disk, this.logDirectory, LOG_PREFIX)
      .slice(1)
      .filter((file) => file.zxid >= zxid);
    if (laterFiles.length * PREALLOCATED_LOG_BYTES > limit) return [];
    return Array.from(this.log.from(zxid), (entry) => ({ zxid: entry.zxid, bytes: entry.bytes }));
  }

  /**
   * Removes files older than the `retained` newest snapshots, except the log needed to replay from the oldest
   * retained snapshot. Calls `removing` before each removal. @throws SystemError
   */
  purge(retained: number, removing: (path: string) => void): void {
    const { disk } = this.sys;
    const whole = this.snapshots().filter(({ path }) => this.isComplete(path));
    const oldest = whole.slice(-retained)[0];
    if (oldest === undefined) return;
    const logs = zxidFiles(disk, this.logDirectory, LOG_PREFIX);
    const needed = logs.findLast(({ zxid }) => zxid <= oldest.zxid);
    const candidates = [...logs.filter((file) => file !== needed), ...this.snapshots()];
    for (const { path, zxid } of candidates) {
      if (zxid >= oldest.zxid) continue;
      removing(path);
      disk.remove(path);
    }
  }

  /** Whether a snapshot file has its end mark. */
  private isComplete(path: string): boolean {
    const end = this.sys.disk.read(path).slice(-5);
    return end.length === 5 && end.every((byte, i) => byte === END_MARK[i]);
  }

  /** The snapshot files, oldest first. */
  snapshots(): ZxidFile[] {
    return zxidFiles(this.sys.disk, this.snapshotDirectory, SNAPSHOT_PREFIX);
  }

  private logIncomplete(path: string): void {
    const bytes = this.sys.disk.read(path);
    if (bytes.length < MIN_SNAPSHOT_BYTES) return;
    const end = new JuteReader(bytes, bytes.length - END_MARK.length);
    const what = `${path.slice(path.lastIndexOf('/') + 1)}. len = ${end.int()}, byte = ${bytes.at(-1)}`;
    this.logger?.info('SnapStream', `Invalid snapshot ${what}`);
  }

  private newestSnapshot(): Snapshot | undefined {
    for (const { path, zxid } of this.snapshots().reverse().slice(0, MAX_SNAPSHOTS_TRIED)) {
      try {
        return decodeSnapshotFile(this.sys.disk.read(path), zxid, this.options.maxFieldBytes);
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
        if (error.message === NO_ROOT_MESSAGE) noteBug(this.sys, KNOWN_BUGS.rootlessSnapshot);
        else if (this.isComplete(path)) {
          const cause = `java.io.IOException: ${error.message}`;
          this.logger?.warn('FileSnap', `problem reading snap file ${path}`, cause);
        } else this.logIncomplete(path);
      }
    }

    return undefined;
  }
}

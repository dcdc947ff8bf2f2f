/** The write-ahead logs of a RegionServer: one for all regions, and one for `hbase:meta`. */

import { JAVA, JavaException, resultOrException } from '../../hadoop-common/api.ts';
import { EditLog } from '../fs/edit-log.ts';
import { fileName, urlEncoded } from '../fs/layout.ts';
import { META_TABLE } from '../protocols/names.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import type { Replication } from './replication.ts';
import type { Marker, WalEntry } from './store-file.ts';

const LOGGER = 'wal.AbstractFSWAL';
/** The size at which a WAL is rolled: half of a WAL block. */
const ROLL_BYTES = 134_217_728;

export class WalManager {
  private readonly main: EditLog;
  private meta: EditLog | undefined;
  /** Rolled WAL files that are not archived yet, each with the highest sequence id per region at its roll. */
  private old: { readonly path: string; readonly last: ReadonlyMap<string, number> }[] = [];
  /** The highest sequence id per region, across all WAL files. */
  private readonly last = new Map<string, number>();
  private isRolling = false;
  private rolledMs = 0;

  constructor(
    private readonly server: HBaseServer,
    private readonly replication: Replication,
    /** Returns the sequence id of the last flushed edit of each open region. */
    private readonly flushedEdits: () => ReadonlyMap<string, number>,
  ) {
    this.main = this.newLog('');
  }

  async open(): Promise<void> {
    const { fs, serverName } = this.server;
    await fs.makeFolder(fs.layout.walFolder(serverName));
    await fs.makeFolder(fs.layout.oldWals);
    await this.main.roll();
    this.rolledMs = this.server.sys.clock.monotonic();
  }

  /** The WAL files that are being written, or have edits that are not flushed yet. */
  get neededPaths(): string[] {
    const unflushed = this.old.filter((log) => !this.isFlushed(log));
    return [this.main, this.meta, ...unflushed].flatMap((log) => log?.path || []);
  }

  /** Opens the WAL of `hbase:meta`, which only the server that hosts that region has. */
  async openMeta(): Promise<void> {
    if (this.meta) return;
    const log = this.newLog('.meta');
    await log.roll();
    this.meta = log;
  }

  append = (entry: WalEntry): Promise<string> => {
    if (entry.table === META_TABLE) return (this.meta ?? this.main).append(entry);
    // A marker is never flushed, so it must not keep its WAL from being archived.
    if (!entry.compaction) this.last.set(entry.region, entry.seq);
    if (this.main.bytes > ROLL_BYTES) void this.roll();
    const stored = this.main.append(entry);
    if (!entry.scopes) return stored;
    return this.replication.written(stored, entry, () => fileName(this.main.path));
  };

  /** Writes a marker to the WAL. On a fenced server the write fails, and the server aborts. */
  mark({ tableName: table, encodedName: region }: RegionInfo, marker: Marker): Promise<unknown> {
    return ((table === META_TABLE && this.meta) || this.main).append({ region, marker });
  }

  /** `AbstractWALRoller`: rolls after the roll period. Even an empty WAL is rolled, so an idle server needs HDFS too. */
  async rollIfOld(): Promise<void> {
    const periodMs = this.server.read('hbase.regionserver.logroll.period');
    const isOld = this.server.sys.clock.monotonic() - this.rolledMs > periodMs;
    if (isOld) await this.roll();
  }

  async roll(): Promise<void> {
    if (this.isRolling) return;
    this.isRolling = true;
    this.rolledMs = this.server.sys.clock.monotonic();
    const { path } = this.main;
    try {
      await this.main.roll();
    } catch (error) {
      this.failed(error as JavaException);
    }
    this.old.push({ path, last: new Map(this.last) });
    this.isRolling = false;
    void this.archiveFlushed();
  }

  /** Archives the rolled WALs whose edits are all flushed. Runs only after a roll. */
  private async archiveFlushed(): Promise<void> {
    const done = this.old.filter((log) => this.isFlushed(log));
    this.old = this.old.filter((log) => !done.includes(log));
    for (const { path } of done) await this.archive(path);
  }

  private isFlushed({ last }: WalManager['old'][number]): boolean {
    const flushed = this.flushedEdits();
    return [...last].every(([region, seq]) => (flushed.get(region) ?? Infinity) >= seq);
  }

  private async archive(path: string): Promise<void> {
    const { fs, log } = this.server;
    const retries = this.server.read('hbase.regionserver.walroll.archive.retries');
    const [from, to] = [path, this.archivedPath(path)].map((name) => fs.qualify(name));
    for (let attempt = 1; ; attempt++) {
      log.info(LOGGER, `Archiving ${from} to ${to}`);
      const moved = await resultOrException(() => this.moveToOld(path));
      if (moved === true) return;
      const error = moved || new JavaException(JAVA.io, `Unable to rename ${from} to ${to}`);
      if (attempt > retries) {
        log.error(LOGGER, `Failed log archiving for the log ${from},`, error);
        this.server.abort('Failed log archiving', error);
      }
      log.error(LOGGER, `Log archiving failed for the log ${from} - attempt ${attempt}`, error);
    }
  }

  /** The highest sequence id of a region in this server's WALs, or 0 if it has no edits there. */
  lastEdit(region: string): number {
    return this.last.get(region) ?? 0;
  }

  /** Archives all WALs, so that a clean stop leaves nothing to split. */
  async close(): Promise<void> {
    for (const log of [this.meta, this.main]) {
      if (!log) continue;
      await log.close();
      await this.moveToOld(log.path);
    }
    for (const { path } of this.old) await this.moveToOld(path);
    const { fs, serverName } = this.server;
    await fs.delete(fs.layout.walFolder(serverName));
  }

  private moveToOld(path: string): Promise<boolean> {
    return this.server.fs.move(path, this.archivedPath(path));
  }

  private archivedPath(path: string): string {
    return `${this.server.fs.layout.oldWals}/${fileName(path)}`;
  }

  private newLog(suffix: string): EditLog {
    const { sys, fs } = this.server;
    const next = () => {
      const { serverName } = this.server;
      const prefix = `${fs.layout.walFolder(serverName)}/${urlEncoded(serverName)}${suffix}`;
      return `${prefix}.${sys.clock.wall()}${suffix}`;
    };
    const synced = (tookMs: number) => {
      const isSlow = tookMs > this.server.read('hbase.regionserver.wal.slowsync.ms');
      if (isSlow) this.server.log.info(LOGGER, `Slow sync cost: ${tookMs} ms`);
    };
    return new EditLog(sys, fs, `wal${suffix}`, next, (why) => this.failed(why), synced);
  }

  /** Aborts the server on a WAL error. Usually the master has declared it dead and renamed its WAL folder. */
  private failed(why: JavaException): never {
    return this.server.abort('IOE in log roller', why);
  }
}

/** `WALSplitter`: splits a dead server's WAL by region, into `recovered.edits` files. */

import { msg } from '../../../core/plugin/internal.ts';
import {
  isJava,
  JAVA,
  JavaException,
  resultOrException,
  type TimedFailure,
} from '../../hadoop-common/api.ts';
import { fileName, urlEncoded } from '../fs/layout.ts';
import type { RemoteError } from '../protocols/client-service.ts';
import type { SplitWal } from '../protocols/servers.ts';
import type { HBaseServer } from '../server/hbase-server.ts';
import { remoteError } from '../server/remote-error.ts';
import { Workers } from '../server/workers.ts';
import { traceOf } from '../trace.ts';
import { readEdits, readWal, type WalContents, type WalEntry } from './store-file.ts';

const LOG = 'wal.WALSplitter';
const DIGITS = 19;

type Wal = Omit<SplitWal, 'procId'>;
/** `corrupt`: done, but `hbase.hlog.split.skip.errors` has skipped a part of the WAL. */
type SplitResult = 'done' | 'corrupt' | 'cancelled';
/** Reports progress, and returns false if the split must be given up. */
type Progress = () => Promise<boolean>;

export class WalSplitter {
  /** The WALs whose last split here failed, by path. */
  readonly failures = new Map<string, TimedFailure>();
  private readonly workers: Workers;
  /** The master's procedures whose splits wait or run here. */
  private readonly submitted = new Set<number>();

  constructor(private readonly server: HBaseServer) {
    this.workers = new Workers(server.read('hbase.regionserver.wal.max.splitters'));
  }

  /** @param done called when the split has finished, with the error if it failed */
  submit(wal: SplitWal, done: (error?: RemoteError) => Promise<void>): void {
    // A new master repeats the request, and gets the report of the first one.
    if (this.submitted.has(wal.procId)) return;
    this.submitted.add(wal.procId);
    this.workers.run(async () => {
      const result = await this.split(wal, async () => true);
      this.submitted.delete(wal.procId);
      await done(result instanceof JavaException ? remoteError(result) : undefined);
    });
  }

  async split(wal: Wal, progress: Progress): Promise<SplitResult | JavaException> {
    const { fs, log, sys } = this.server;
    const result = await resultOrException(() => this.splitNow(wal, progress));
    if (result instanceof JavaException) {
      this.failures.set(wal.path, { error: result, atMs: sys.clock.monotonic() });
      log.warn(
        'regionserver.SplitLogWorker',
        `Error splitting WAL ${fs.qualify(wal.path)}`,
        result,
      );
    } else this.failures.delete(wal.path);
    return result;
  }

  private async splitNow({ path, flushed }: Wal, progress: Progress): Promise<SplitResult> {
    const { fs, log, sys } = this.server;
    if (!(await fs.exists(path))) return 'done';

    log.info(LOG, `Splitting ${fs.qualify(path)}`);
    if (!(await progress()) || !(await fs.recoverLease(path, progress))) return 'cancelled';

    const { entries: all, markers, damage } = await this.read(path);
    const unflushed = all.filter(({ seq, region }) => seq > (flushed[region] ?? 0));
    const regions = new Map(unflushed.map(({ region }): [string, WalEntry[]] => [region, []]));
    for (const entry of unflushed) regions.get(entry.region)!.push(entry);

    for (const entries of regions.values()) {
      if (!(await progress())) return 'cancelled';
      await this.writeRecovered(path, entries);
    }

    const edits = unflushed.length;
    const processed = all.length + markers;
    const what = `Processed ${processed} edits across ${regions.size} Regions; skipped=${processed - edits}`;
    log.info(LOG, `${what}; WAL=${fs.qualify(path)}, corrupted=${damage !== undefined}`);
    traceOf(sys).observe('log-split', { path, edits, regions: regions.size });
    return damage ? 'corrupt' : 'done';
  }

  /** Like the real server, takes an error of HDFS for damage, even if it would pass. */
  private async read(path: string): Promise<WalContents> {
    const { fs, sys } = this.server;
    const contents = await resultOrException(() => readWal(fs, path));
    if (contents instanceof JavaException) {
      const damage = isJava(contents, JAVA.fileNotFound) ? undefined : contents;
      if (damage) this.skipOrThrow(path, damage, 'unavailable');
      return { entries: [], markers: 0, damage };
    }

    if (contents.damage && contents.entries.length + contents.markers > 0) {
      sys.caveat({
        notModelled: msg`[wal-bytes] the binary format of write-ahead logs`,
        what: msg`[wal-damage-is-error] damage after the first edit is an error here. A real server mistakes some damage for the end of the log, and silently loses the later edits`,
      });
    }

    if (contents.damage) this.skipOrThrow(path, contents.damage, 'corrupt');
    return contents;
  }

  private skipOrThrow(path: string, damage: JavaException, why: 'corrupt' | 'unavailable'): void {
    const { fs, log, sys } = this.server;
    if (!this.server.read('hbase.hlog.split.skip.errors')) throw damage;
    log.warn(LOG, `Could not parse, corrupt WAL=${fs.qualify(path)}`, damage);
    traceOf(sys).observe('log-skipped', { path, why });
  }

  /**
   * Writes one region's edits to a file named after their last sequence id. Two WALs can end with the same
   * edit if a failed write was retried in a new WAL. The file with more edits is then kept.
   */
  private async writeRecovered(log: string, entries: readonly WalEntry[]): Promise<void> {
    const { fs, serverName } = this.server;
    const last = entries.at(-1)!;
    const folder = `${fs.layout.table(last.table)}/${last.region}`;
    // The region may have been deleted or merged since.
    if (!(await fs.exists(folder))) return;

    await this.moveFileAway(`${folder}/recovered.edits`, last.region);
    const name = String(last.seq).padStart(DIGITS, '0');
    const target = `${folder}/recovered.edits/${name}`;
    const temporary = `${target}-${fileName(log)}-${urlEncoded(serverName)}.temp`;
    await fs.write(temporary, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''));

    while (!(await fs.move(temporary, target))) {
      const isLonger = (await readEdits(fs, target)).length < entries.length;
      await fs.delete(isLonger ? target : temporary);
      if (!isLonger) return;
    }
  }

  /** Makes room for the folder of recovered edits, if a file has its name. */
  private async moveFileAway(path: string, region: string): Promise<void> {
    const { fs, log } = this.server;
    if (!(await fs.isFile(path))) return;
    // The default of `hbase.fs.tmp.dir`.
    const staging = `/user/${this.server.sys.user}/hbase-staging`;
    const target = `${staging}/recovered.edits_${region}`;
    const text = `Found existing old file: ${fs.qualify(path)}. It could be some leftover of an old installation. It should be a folder instead. So moving it to ${target}`;
    log.warn('wal.WALSplitUtil', text);
    await fs.makeFolder(staging);
    await fs.move(path, target);
  }
}

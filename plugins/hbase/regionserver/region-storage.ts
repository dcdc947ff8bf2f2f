/** The files of one region: opening, flushes and compactions. */

import type { System } from '../../../core/plugin/index.ts';
import { exceptionOf, hex, JavaException, type Logger } from '../../hadoop-common/api.ts';
import type { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { isReference } from '../fs/store-file-link.ts';
import { textOfBytes } from '../protocols/bytes.ts';
import { containsRow } from '../protocols/names.ts';
import { traceOf } from '../trace.ts';
import { readReference } from './reference.ts';
import type { Region } from './region.ts';
import {
  type Compaction,
  type Marker,
  type RowCells,
  readEdits,
  readStoreFile,
  type StoreFile,
  storeFileNames,
  writeStoreFile,
} from './store-file.ts';
import { cellsAfterCompaction } from './visible-cells.ts';

const FAILED_ARCHIVE = 'org.apache.hadoop.hbase.backup.FailedArchiveException';
const SEQUENCE_FILE = /^(\d+)\.seqid$/;
const FILE_NAME_BYTES = 16;
/** The number of sequence ids that the markers of a flush take in the write-ahead log. */
const FLUSH_MARKERS = 3;
/** `hbase.hstore.flush.retries.number` and `hbase.server.pause` */
const FLUSH_ATTEMPTS = 10;
const FLUSH_PAUSE_MS = 1_000;

export class RegionStorage {
  readonly files = new Map<string, StoreFile[]>();
  lastMajorCompactionMs = 0;
  /** All edits up to this sequence id are in store files. */
  flushedSeq = 0;
  /** The size of the edits that a flush has taken from the memstore and not stored yet. */
  flushingBytes = 0;
  /** Files that a compaction has replaced, and that are not in the archive yet. */
  readonly compactedAway: { readonly family: string; readonly name: string }[] = [];
  /** Whether a read has put the blocks of the present files into the block cache. */
  isCached = true;
  private sequenceFile: string | undefined;

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    private readonly fs: HBaseFileSystem,
    private readonly region: Region,
  ) {}

  get fileCount(): number {
    return [...this.files.values()].reduce((sum, files) => sum + files.length, 0);
  }

  get fileBytes(): number {
    return [...this.files.values()].flat().reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /**
   * Reads all files and recovered edits.
   *
   * @param lastEdit the last sequence id that a region of this name had on this server. Numbering continues
   * after it, so that the old edits of a deleted and restored table are not replayed
   * @param mayCompact if false, a new region goes on reading the files of its parents
   * @returns the sequence id with which the region opens
   */
  async open(lastEdit: number, mayCompact: boolean): Promise<number> {
    const { fs, region } = this;
    const { info, schema } = region;
    const stored = new Map<string, number>();

    for (const family of schema.families.keys()) {
      const folder = fs.layout.family(info, textOfBytes(family));
      const files: StoreFile[] = [];
      for (const name of await storeFileNames(fs, folder, this.log)) {
        const { file, rows } = isReference(name)
          ? await readReference(fs, `${folder}/${name}`)
          : await readStoreFile(fs, folder, name);
        // The file of a parent also has the rows of the other daughter.
        for (const row of rows) if (containsRow(info, row[0])) region.restore(row);
        files.push(file);
      }

      this.files.set(family, files);
      if (files.length > 0) this.isCached = false;
      stored.set(family, Math.max(0, ...files.map(({ maxSeq }) => maxSeq)));
    }

    await this.replay(stored);
    region.seq = Math.max(region.seq, lastEdit, ...stored.values(), await this.lastSequenceId());
    this.flushedSeq = region.seq;

    const opened = region.seq + 1;
    await this.writeSequenceId(region.seq);
    // The region-open marker in the WAL also uses up a sequence id.
    region.seq = opened + 1;
    region.appliedSeq = region.seq;
    if (mayCompact && this.hasReferences) await this.compact(true);
    await this.archiveCompacted();
    return opened;
  }

  /** The rows are in memory here, but a real server now reads them from HDFS. @throws JavaException */
  async fillCache(): Promise<void> {
    await this.fs.prepareBlockReads();
    this.isCached = true;
  }

  private get hasReferences(): boolean {
    return [...this.files.values()].flat().some(({ name }) => isReference(name));
  }

  /** Applies and flushes `recovered.edits`: the memstore contents of the server that died. */
  private async replay(stored: ReadonlyMap<string, number>): Promise<void> {
    const { fs, region, log } = this;
    const folder = fs.layout.recoveredEdits(region.info);
    const names = (await fs.names(folder)).filter((name) => /^\d+$/.test(name));

    const replayed: number[] = [];
    for (const name of names) {
      log.info('regionserver.HRegion', `Replaying edits from ${fs.qualify(`${folder}/${name}`)}`);
      for (const entry of await readEdits(fs, `${folder}/${name}`)) {
        replayed.push(entry.seq);
        if (entry.compaction) this.replayCompaction(entry.compaction);
        for (const [row, cells] of entry.rows) {
          const missing = cells.filter(({ family, seq }) => seq > (stored.get(family) ?? 0));
          if (missing.length === 0) continue;
          region.restore([row, missing]);
          region.remember([row, missing]);
        }
      }
    }
    if (names.length === 0) return;

    this.reportGaps(Math.max(0, ...stored.values()), replayed);
    await this.flush();
    for (const name of names) await fs.delete(`${folder}/${name}`);
  }

  /** Drops the inputs of a compaction, if its server died before it had archived them. */
  private replayCompaction({ family, inputs, output }: Compaction): void {
    const files = this.files.get(family) ?? [];
    if (files.some(({ name }) => name === output)) this.retire(family, inputs);
  }

  /** Takes files out of use, and leaves them to {@link archiveCompacted}. */
  private retire(family: string, names: readonly string[]): void {
    const kept: StoreFile[] = [];
    for (const file of this.files.get(family) ?? []) {
      if (!names.includes(file.name)) kept.push(file);
      else this.compactedAway.push({ family: textOfBytes(family), name: file.name });
    }
    this.files.set(family, kept);
  }

  /** Markers leave gaps too. Only the invariant knows whether a gap had an acknowledged edit. */
  private reportGaps(storedSeq: number, replayed: readonly number[]): void {
    const region = this.region.key;
    let next = storedSeq + 1;
    for (const seq of replayed.toSorted((a, b) => a - b)) {
      if (seq > next)
        traceOf(this.sys).observe('replay-gap', { region, first: next, last: seq - 1 });
      next = Math.max(next, seq + 1);
    }
    // The flush after the replay uses up these ids, so the id at the opening would hide their loss.
    traceOf(this.sys).observe('replay-gap', {
      region,
      first: next,
      last: next + FLUSH_MARKERS - 1,
    });
  }

  private async lastSequenceId(): Promise<number> {
    const names = await this.fs.names(this.fs.layout.recoveredEdits(this.region.info));
    const ids = names.flatMap((name) => SEQUENCE_FILE.exec(name)?.[1] ?? []).map(Number);
    const last = Math.max(0, ...ids);
    if (ids.length > 0) this.sequenceFile = `${last}.seqid`;
    return last;
  }

  /** Stores the sequence id as the name of an empty file. */
  async writeSequenceId(seq: number): Promise<void> {
    const folder = this.fs.layout.recoveredEdits(this.region.info);
    const name = `${seq}.seqid`;
    const old = this.sequenceFile;
    if (old === name) return;
    await this.fs.write(`${folder}/${name}`, '');
    this.sequenceFile = name;
    if (old !== undefined) await this.fs.delete(`${folder}/${old}`);
  }

  /**
   * Writes the memstore to one file for each family.
   * @param mark writes a marker to the WAL; the flush of a replay has none
   * @returns false if the memstore was empty
   */
  async flush(mark?: (marker: Marker) => Promise<unknown>): Promise<boolean> {
    const { region, fs, sys } = this;
    const edits = region.memstore;
    if (edits.length === 0) return false;

    const { appliedSeq: maxSeq, info } = region;
    region.seq += FLUSH_MARKERS;
    region.memstore = [];
    this.flushingBytes = region.memstoreBytes;
    region.memstoreBytes = 0;
    region.oldestEditMs = undefined;
    await mark?.('START_FLUSH');

    for (const family of region.schema.families.keys()) {
      const rows = cellsOfFamily(edits, family);
      if (rows.length === 0) continue;
      const folder = fs.layout.family(info, textOfBytes(family));
      const file = await this.writeFlushed(folder, maxSeq, rows);
      this.files.get(family)?.push(file);
      this.isCached = false;
    }

    this.flushedSeq = maxSeq;
    this.flushingBytes = 0;
    this.log.info(
      'regionserver.HRegion',
      `Finished flush of ${info.encodedName} at sequenceid=${maxSeq}`,
    );
    traceOf(sys).observe('flushed', { region: region.key, seq: maxSeq });
    await mark?.('COMMIT_FLUSH');
    return true;
  }

  private async writeFlushed(folder: string, maxSeq: number, rows: RowCells[]): Promise<StoreFile> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await writeStoreFile(this.fs, folder, this.newName(), maxSeq, rows);
      } catch (error) {
        if (!(error instanceof JavaException)) throw error;
        const text = `Failed flushing store file, retrying num=${attempt}`;
        this.log.warn('regionserver.HStore', text, error);
        if (attempt + 1 === FLUSH_ATTEMPTS) throw error;
        await this.sys.sleep(FLUSH_PAUSE_MS);
      }
    }
  }

  /** Merges the files of each family. A major compaction also drops deleted and expired cells. */
  async compact(isMajor: boolean): Promise<void> {
    const { region, fs, sys } = this;
    const { flushedSeq } = this;
    for (const [family, old] of [...this.files]) {
      if (old.length === 0 || (old.length === 1 && !isMajor && !isReference(old[0]!.name)))
        continue;

      await fs.prepareBlockReads();
      const now = sys.clock.wall();

      const rows: RowCells[] = [];
      for (const row of region.rows.keys()) {
        const stored = region.rows
          .cells(row)
          .filter((cell) => cell.family === family && cell.seq <= flushedSeq);
        const kept = isMajor ? cellsAfterCompaction(stored, region.schema.families, now) : stored;
        if (kept.length > 0) rows.push([row, kept]);
      }

      const folder = fs.layout.family(region.info, textOfBytes(family));
      const written =
        rows.length === 0
          ? []
          : [await writeStoreFile(fs, folder, this.newName(), flushedSeq, rows)];

      const inputs = old.map(({ name }) => name);
      await region.markCompaction({ family, inputs, output: written[0]?.name });
      this.files.get(family)?.unshift(...written);
      this.isCached = false;
      this.retire(family, inputs);
    }
    if (!isMajor) return;

    this.lastMajorCompactionMs = sys.clock.wall();
    if (region.memstore.length === 0) {
      region.rows.rewrite((cells) =>
        cellsAfterCompaction(cells, region.schema.families, sys.clock.wall()),
      );
    }
  }

  /** @throws JavaException FailedArchiveException; the files stay for the next attempt */
  async archiveCompacted(): Promise<void> {
    const { fs, region, compactedAway } = this;
    let prepared = '';
    for (const { family, name } of [...compactedAway]) {
      const from = `${fs.layout.family(region.info, family)}/${name}`;
      const to = fs.layout.archivedFamily(region.info, family);
      const error = await exceptionOf(async () => {
        if (to !== prepared) await fs.makeFolder(to);
        prepared = to;
        await (isReference(name) ? fs.delete(from) : fs.move(from, `${to}/${name}`));
      });
      if (error) {
        const what = `region:${region.info.regionName}, family:${family} into ${fs.qualify(to)}`;
        const text = `Failed to archive/delete all the files for ${what}. Something is probably awry on the filesystem.`;
        throw new JavaException(FAILED_ARCHIVE, `${text}\nCaused by: ${error.text}`);
      }

      compactedAway.shift();
    }
  }

  private newName(): string {
    return hex(this.sys.random('store file').bytes(FILE_NAME_BYTES));
  }
}

function cellsOfFamily(edits: readonly RowCells[], family: string): RowCells[] {
  return edits.flatMap(([row, cells]) => {
    const own = cells.filter((cell) => cell.family === family);
    return own.length > 0 ? [[row, own] as const] : [];
  });
}

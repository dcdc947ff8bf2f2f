/** `HRegion`: reads and writes of one region. An edit is acknowledged once the WAL is synced to the DataNodes. */

import type { System } from '../../../core/plugin/index.ts';
import { fileName } from '../fs/layout.ts';
import { type Bytes, bytesOfLong, bytesOfText, longOfBytes } from '../protocols/bytes.ts';
import type { Get, Mutation, MutationCell, Query, Result } from '../protocols/cells.ts';
import { hbaseException } from '../protocols/exceptions.ts';
import { compareMetaRows, compareRows, containsRow, META_TABLE } from '../protocols/names.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { RowFilter } from '../protocols/row-filter.ts';
import { tableText } from '../protocols/table-text.ts';
import type { TableDescriptor } from '../protocols/tables.ts';
import { traceOf } from '../trace.ts';
import { compareCells, RowTable, type StoredCell } from './row-table.ts';
import type { Compaction, RowCells, WalEntry } from './store-file.ts';
import { type Families, newestVersions, visibleCells } from './visible-cells.ts';

/** Appends an edit to the region's WAL, and returns the path of the file that has it. */
export type WriteAheadLog = (entry: WalEntry) => Promise<string>;

interface Writes {
  /** The latest pending write to each row, used to serialize writes to the same row. */
  readonly byRow: Map<Bytes, Promise<unknown>>;
  readonly running: Set<Promise<unknown>>;
  readonly nonces: Map<string, Result>;
}

/** Shared by all regions of a table on one server. */
export interface TableSchema {
  readonly descriptor: TableDescriptor;
  readonly families: Families;
  /** The families with `REPLICATION_SCOPE => 1`; undefined for none. */
  readonly scopes: readonly Bytes[] | undefined;
}

export function createTableSchema(descriptor: TableDescriptor): TableSchema {
  const families = descriptor.families.map((family) => [bytesOfText(family.name), family] as const);
  const scopes = families
    .filter(([, { values }]) => values.REPLICATION_SCOPE === '1')
    .map(([name]) => name);
  const replicated = scopes.length > 0 ? scopes : undefined;
  return { descriptor, families: new Map(families), scopes: replicated };
}

export class Region {
  readonly rows: RowTable;
  /** The edits since the last flush. */
  memstore: RowCells[] = [];
  /** Unlike the memstore, it outlasts a flush. */
  lastEdit: RowCells | undefined;
  memstoreBytes = 0;
  oldestEditMs: number | undefined;
  /** The sequence id of the last edit. */
  seq = 0;
  /** The sequence id of the last edit visible to readers. All earlier edits are in the memstore or in files. */
  appliedSeq = 0;
  isClosing = false;
  readRequests = 0;
  writeRequests = 0;
  /** Allocated on the first write, because most regions of a large table are never written. */
  private writes: Writes | undefined;

  constructor(
    private readonly sys: System,
    /** The name of the region in trace events. */
    readonly key: string,
    readonly info: RegionInfo,
    readonly schema: TableSchema,
    private readonly log: WriteAheadLog,
  ) {
    this.rows = new RowTable(info.tableName === META_TABLE ? compareMetaRows : compareRows);
  }

  get(get: Get): Result {
    this.checkRow(get.row);
    this.checkFamilies(get.columns);
    this.readRequests += 1;
    return this.select(get.row, get, new RowFilter(get.filter)) ?? { row: get.row, cells: [] };
  }

  /** The cells of a row that a query sees; undefined if there are none. */
  select(row: Bytes, query: Query, filter: RowFilter): Result | undefined {
    const stored = this.rows.cells(row);
    // A filter sees all versions that the family keeps. `maxVersions` applies to those that pass it.
    const seen = query.filter === undefined ? query : { ...query, maxVersions: Infinity };
    const cells = visibleCells(stored, this.schema.families, seen, this.sys.clock.wall());
    const passed = cells.length === 0 ? undefined : filter.apply({ row, cells });
    if (!passed || seen === query) return passed;
    return { row, cells: newestVersions(passed.cells, query.maxVersions) };
  }

  /** @returns the new cells of an `INCREMENT` or `APPEND` */
  async mutate(given: Mutation): Promise<Result> {
    const mutation = this.wholeRow(given);
    const { row, cells, nonce } = mutation;
    this.checkOpen();
    if (this.schema.descriptor.values.READONLY === 'true')
      throw hbaseException('doNotRetry', 'region is read only');

    this.checkRow(row);
    this.checkFamilies(cells);
    this.writeRequests += 1;
    this.writes ??= { byRow: new Map(), running: new Set(), nonces: new Map() };

    const { byRow, running, nonces } = this.writes;
    const before = byRow.get(row);
    const write = (async () => {
      await before?.catch(() => {});
      const known = nonce === undefined ? undefined : nonces.get(nonce);
      if (known) return known;

      const written = this.cellsOf(mutation);
      await this.append([[row, written]], mutation.clusters);

      const answers = mutation.kind === 'INCREMENT' || mutation.kind === 'APPEND';
      const result: Result = { row, cells: answers ? written : [] };
      if (nonce !== undefined) nonces.set(nonce, result);
      return result;
    })();
    byRow.set(row, write);
    running.add(write);

    try {
      return await write;
    } finally {
      running.delete(write);
      if (byRow.get(row) === write) byRow.delete(row);
    }
  }

  /** Expands a `DELETE` without cells to a delete of every family. */
  private wholeRow(mutation: Mutation): Mutation {
    if (mutation.kind !== 'DELETE' || mutation.cells.length > 0) return mutation;
    const type = 'DeleteFamily';
    const cells = [...this.schema.families.keys()].map(
      (family) => ({ family, qualifier: '', type, value: '' }) as const,
    );
    return { ...mutation, cells };
  }

  middleRow(): Bytes | undefined {
    const keys = this.rows.keys();
    return keys.length < 2 ? undefined : keys[keys.length >> 1];
  }

  /** Refuses new writes, and waits for the running ones. */
  async stopWriting(): Promise<void> {
    this.isClosing = true;
    await Promise.allSettled(this.writes?.running ?? []);
  }

  /** Loads cells that were read from store files or recovered edits. */
  restore([row, cells]: RowCells): void {
    this.rows.add(row, cells);
    for (const { seq } of cells) this.seq = Math.max(this.seq, seq);
    this.appliedSeq = this.seq;
  }

  remember(edit: RowCells): void {
    this.memstore.push(edit);
    this.oldestEditMs ??= this.sys.clock.monotonic();
    for (const { value, qualifier } of edit[1]) {
      this.memstoreBytes += edit[0].length + qualifier.length + value.length + 24;
    }
  }

  /** A fenced server cannot write this marker, and so never removes files that the region's next server reads. */
  markCompaction(compaction: Compaction): Promise<unknown> {
    const { encodedName: region, tableName: table } = this.info;
    return this.log({ region, table, seq: ++this.seq, rows: [], compaction });
  }

  private async append(
    rows: readonly RowCells[],
    clusters: readonly string[] | undefined,
  ): Promise<void> {
    const seq = ++this.seq;
    const stamped = rows.map(
      ([row, cells]) => [row, cells.map((cell) => ({ ...cell, seq }))] as const,
    );
    const { encodedName: region, tableName: table } = this.info;
    const entry: WalEntry = { region, table, seq, rows: stamped };
    const { scopes } = this.schema;
    const isLogged = this.schema.descriptor.values.DURABILITY !== 'SKIP_WAL';
    const synced =
      isLogged && this.log(scopes ? { ...entry, scopes, ...(clusters && { clusters }) } : entry);
    const path = !this.sys.hook('mutant:acknowledge-early') && (await synced);

    for (const edit of stamped) {
      this.rows.add(...edit);
      this.remember(edit);
      this.lastEdit = edit;
    }

    this.appliedSeq = Math.max(this.appliedSeq, seq);
    // An edit that skips the WAL may be lost, so the invariants must not count it.
    if (isLogged)
      traceOf(this.sys).observe('edit-acknowledged', {
        region: this.key,
        seq,
        log: fileName(path || ''),
      });
  }

  private cellsOf({ kind, row, cells }: Mutation): StoredCell[] {
    const now = this.sys.clock.wall();
    const seq = 0;

    return cells.map((cell) => {
      const { family, qualifier, type } = cell;
      const timestamp = cell.timestamp ?? now;
      // Uses `Object.assign` for speed: a spread would give each cell a separate hidden class in V8.
      if (kind === 'PUT') return Object.assign({}, cell, { timestamp, seq });

      const last = this.latest(row, cell);
      if (kind === 'DELETE') {
        // Without a time stamp, a single version is deleted: the latest one.
        const isLatest = type === 'Delete' && cell.timestamp === undefined;
        return { ...cell, timestamp: isLatest ? (last?.timestamp ?? now) : timestamp, seq };
      }

      const value = kind === 'APPEND' ? (last?.value ?? '') + cell.value : this.sum(last, cell);
      const later = Math.max(timestamp, last?.timestamp ?? 0);
      return { family, qualifier, type: 'Put', value, timestamp: later, seq };
    });
  }

  private latest(row: Bytes, column: MutationCell): StoredCell | undefined {
    const query = { columns: [column], maxVersions: 1 };
    return visibleCells(this.rows.cells(row), this.schema.families, query, this.sys.clock.wall())
      .sort(compareCells)
      .at(0);
  }

  private sum(last: StoredCell | undefined, { value }: MutationCell): Bytes {
    const present = last ? longOfBytes(last.value) : 0n;
    if (present !== undefined) return bytesOfLong(present + (longOfBytes(value) ?? 0n));
    const text = `Field is not a long, it's ${last?.value.length} bytes wide`;
    throw hbaseException('doNotRetry', text);
  }

  checkOpen(): void {
    if (!this.isClosing) return;
    throw hbaseException('notServingRegion', `${this.info.regionName} is closing`);
  }

  private checkRow(row: Bytes): void {
    if (containsRow(this.info, row)) return;
    const { regionName, startKey, endKey } = this.info;
    const range = `startKey='${startKey}', getEndKey()='${endKey}', row='${row}'`;
    const text = `Requested row out of range for row lock on HRegion ${regionName}, ${range}`;
    throw hbaseException('wrongRegion', text);
  }

  checkFamilies(columns: readonly { readonly family: Bytes }[]): void {
    const unknown = columns.find(({ family }) => !this.schema.families.has(family));
    if (!unknown) return;
    const where = `region ${this.info.regionName} in table ${tableText(this.schema.descriptor)}`;
    const text = `Column family ${unknown.family} does not exist in ${where}`;
    throw hbaseException('noSuchColumnFamily', text);
  }
}

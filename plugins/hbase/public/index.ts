/** `quorate/plugin/hbase`: the client of HBase. Its calls wait while a region moves or a server is dead. */

import type { SiteKeys, System } from '../../../core/plugin/index.ts';
import { HadoopProcess, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import { getRow, scanRows, valueIn } from '../client/operations.ts';
import type { Table } from '../client/table.ts';
import { HBASE_FILES } from '../conf/places.ts';
import {
  type Bytes,
  bytesOf,
  bytesOfLong,
  bytesOfText,
  longOfBytes,
  rawBytes,
  textOfBytes,
} from '../protocols/bytes.ts';
import type { CellType, Mutation, MutationCell, Result } from '../protocols/cells.ts';
import { familyDescriptor } from '../protocols/table-text.ts';

/** An HBase client. Any call can throw `JavaException`; a write that throws may still have been applied. */
export interface HBase {
  /** Creates a table and waits until it is ready. `splits` are the row keys at which its regions are divided. */
  createTable(name: string, families: readonly string[], splits?: readonly string[]): Promise<void>;
  /** Disables a table and deletes it. */
  deleteTable(name: string): Promise<void>;
  /** Lists the user tables. */
  tables(): Promise<string[]>;
  table(name: string): HBaseTable;
  /** Closes all connections. */
  close(): Promise<void>;
}

/** A table. Columns are named `family:qualifier`, and strings are stored as UTF-8. */
export interface HBaseTable {
  /** Returns a row's latest values, or undefined if it has none. */
  get(row: string): Promise<Row | undefined>;
  /** Writes columns of a row atomically. */
  put(row: string, values: Readonly<Record<string, Uint8Array | string>>): Promise<void>;
  /** Deletes the given columns or column families of a row, or the whole row by default. */
  delete(row: string, columns?: readonly string[]): Promise<void>;
  /** Adds `by` (default 1) to an 8-byte counter and returns the new value. A retried increment is applied only once. */
  increment(row: string, column: string, by?: number): Promise<number>;
  /** Reads rows in key order. */
  scan(range?: RowRange): Promise<Row[]>;
}

export interface RowRange {
  /** The start key, inclusive. */
  readonly start?: string;
  /** The stop key, exclusive. */
  readonly stop?: string;
  /** Restricts the scan to keys with this prefix. */
  readonly prefix?: string;
  /** The maximum number of rows. */
  readonly limit?: number;
}

export interface Row {
  /** The key of the row, as UTF-8. */
  readonly key: string;
  /** The columns that have a value, in order. */
  readonly columns: readonly string[];
  /** The value of a column as UTF-8. */
  text(column: string): string | undefined;
  bytes(column: string): Uint8Array | undefined;
}

/** Returns a client configured by this host's `hbase-site.xml`. It connects on its first call. */
export function connectHBase(sys: System, keys: SiteKeys = {}): HBase {
  const connection = new HBaseConnection(
    sys,
    new HadoopProcess(sys, ...HBASE_FILES).with(keys).conf,
  );
  const { admin } = connection;

  return {
    async createTable(tableName, families, splits = []) {
      const descriptor = {
        tableName,
        values: {},
        families: families.map((name) => familyDescriptor(bytesOfText(name))),
      };
      return admin.createTable(descriptor, splits.map(bytesOfText));
    },
    async deleteTable(tableName) {
      const isDisabled = (await admin.tableState(tableName)) === 'DISABLED';
      if (!isDisabled) await admin.run((master) => master.disableTable({ tableName }));
      await admin.run((master) => master.deleteTable({ tableName }));
    },
    async tables() {
      return (await admin.descriptors()).map(({ tableName }) => tableName);
    },
    table: (name) => tableOf(connection.table(name)),
    close: () => connection.close(),
  };
}

function tableOf(table: Table): HBaseTable {
  const mutate = (kind: Mutation['kind'], row: string, cells: readonly MutationCell[]) =>
    table.mutate({ kind, row: keyOf(row), cells });

  return {
    async get(row) {
      const result = await table.get(getRow(keyOf(row)));
      return result.cells.length > 0 ? rowOf(result) : undefined;
    },
    async put(row, values) {
      const cells = Object.entries(values).map(([column, value]) => putCell(column, value));
      if (cells.length === 0) throw new JavaException(JAVA.illegalArgument, 'No columns to insert');
      await mutate('PUT', row, cells);
    },
    async delete(row, columns) {
      const cells = columns?.map(deleteMarker);
      if (cells?.length !== 0) await mutate('DELETE', row, cells ?? []);
    },
    async increment(row, column, by = 1) {
      const amount = cellOf(column, 'Put', bytesOfLong(BigInt(by)));
      const { cells } = await mutate('INCREMENT', row, [amount]);
      return Number(longOfBytes(cells[0]!.value));
    },
    async scan(range = {}) {
      const bounds = scanBounds(range);
      if (!bounds) return [];

      const results = await table.scan(scanRows(bounds), range.limit).all();
      return results.map(rowOf);
    },
  };
}

/** Narrows the range to the keys with its prefix. Undefined if no key is left. An empty `stopRow` is no bound. */
function scanBounds({
  start = '',
  stop = '',
  prefix = '',
}: RowRange): { startRow: Bytes; stopRow: Bytes } | undefined {
  const prefixStart = bytesOfText(prefix);
  // 0xff never occurs in UTF-8, so the prefix followed by 0xff sorts after every key with that prefix.
  const prefixStop = prefixStart && `${prefixStart}\xff`;

  const startRow = [bytesOfText(start), prefixStart].sort().at(-1)!;
  const [stopRow = ''] = [bytesOfText(stop), prefixStop].filter(Boolean).sort();

  const isEmpty = stopRow !== '' && startRow >= stopRow;
  return isEmpty ? undefined : { startRow, stopRow };
}

function keyOf(row: string): Bytes {
  if (row === '') throw new JavaException(JAVA.illegalArgument, 'Row length is 0');
  return bytesOfText(row);
}

function putCell(column: string, value: Uint8Array | string): MutationCell {
  return cellOf(column, 'Put', typeof value === 'string' ? bytesOfText(value) : bytesOf(value));
}

function deleteMarker(columnOrFamily: string): MutationCell {
  return cellOf(columnOrFamily, columnOrFamily.includes(':') ? 'DeleteColumn' : 'DeleteFamily');
}

function cellOf(column: string, type: CellType, value: Bytes = ''): MutationCell {
  const [family = '', qualifier = ''] = bytesOfText(column).split(/:(.*)/s);
  return { family, qualifier, type, value };
}

function rowOf(result: Result): Row {
  const read = <T>(column: string, as: (value: Bytes) => T) => {
    const { family, qualifier } = cellOf(column, 'Put');
    const value = valueIn(result, family, qualifier);
    return value === undefined ? undefined : as(value);
  };
  return {
    key: textOfBytes(result.row),
    columns: result.cells.map(({ family, qualifier }) => textOfBytes(`${family}:${qualifier}`)),
    text: (column) => read(column, textOfBytes),
    bytes: (column) => read(column, rawBytes),
  };
}

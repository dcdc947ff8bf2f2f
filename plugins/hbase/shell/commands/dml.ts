/** Commands for rows. */

import { putCell } from '../../client/operations.ts';
import { type Bytes, bytesOfLong, longOfBytes, toStringBinary } from '../../protocols/bytes.ts';
import type { Cell, CellType, Mutation, MutationCell, Result } from '../../protocols/cells.ts';
import {
  argumentError,
  bytesArgument,
  cellColumn,
  columnArgument,
  columnsOption,
  integer,
  long,
  optionsArgument,
  refuseOptions,
  tableName,
} from '../arguments.ts';
import { cellText, columnText } from '../cell-text.ts';
import { ANY_NUMBER, type CommandGroup, type Shell } from '../command.ts';
import { getFromOptions, scanFromOptions } from '../query-options.ts';
import { type Hash, isHash, type Value } from '../ruby/values.ts';

const WRITE_OPTIONS = ['ATTRIBUTES', 'VISIBILITY', 'TTL'];
/** The default of `MAXLENGTH`, which truncates nothing. */
const NO_MAX_LENGTH = 2 ** 31;

export const dml: CommandGroup = {
  put: {
    takes: [4, 6],
    about: 'Write a cell: table, row, column, value, and perhaps a timestamp.',
    examples: ["put 't1', 'r1', 'c1', 'value'"],
    async run(shell, table, row, column, value, timestamp?: Value, options?: Value) {
      refuseOptions(optionsArgument(isHash(timestamp) ? timestamp : options), WRITE_OPTIONS);
      const put = putCell(bytesArgument(row), cellColumn(column), bytesArgument(value));
      const cells = put.cells.map((cell) => ({ ...cell, ...stamp(timestamp) }));
      await shell.connection.table(tableName(table)).mutate({ ...put, cells });
    },
  },
  get: {
    takes: [2, ANY_NUMBER],
    about: 'Read one row, or some of its columns or versions.',
    examples: [
      "get 't1', 'r1'",
      "get 't1', 'r1', 'cf:a', 'cf:b'",
      "get 't1', 'r1', {COLUMN => 'cf:a', TIMERANGE => [ts1, ts2], VERSIONS => 4}",
      "get 't1', 'r1', {FILTER => \"ValueFilter(=, 'binary:abc')\"}",
    ],
    async run(shell, table, row, ...wanted) {
      shell.console.header('COLUMN', 'CELL');
      const name = tableName(table);
      const options: Hash = isHash(wanted[0])
        ? wanted[0]
        : new Map(wanted.length > 0 ? [['COLUMNS', wanted.flat()]] : []);
      const result = await shell.connection
        .table(name)
        .get(getFromOptions(bytesArgument(row), options));
      for (const cell of result.cells)
        shell.console.row(columnText(cell), shownCell(cell, name, options));
      shell.console.footer(result.cells.length > 0 ? 1 : 0);
    },
  },
  scan: {
    takes: [1, 2],
    about:
      'Read rows in order. Options choose rows (STARTROW, STOPROW, ROWPREFIXFILTER, FILTER, LIMIT)\nand cells (COLUMNS, VERSIONS, TIMERANGE).',
    examples: [
      "scan 'hbase:meta'",
      "scan 't1', {COLUMNS => ['cf:a', 'cf:n:toLong'], LIMIT => 10, STARTROW => 'xyz'}",
      "scan 't1', {TIMERANGE => [1303668804000, 1303668904000]}",
      "scan 't1', {FILTER => \"PrefixFilter('row2') AND QualifierFilter(>=, 'binary:xyz')\"}",
      "scan 't1', {RAW => true, VERSIONS => 10}",
    ],
    async run(shell, table, given?: Value) {
      shell.console.header('ROW', 'COLUMN+CELL');
      const options = optionsArgument(given);
      const name = tableName(table);
      const rows = await eachRow(shell, name, options, (row) => {
        for (const cell of row.cells) {
          const text = shownCell(cell, name, options);
          shell.console.row(toStringBinary(row.row), `column=${columnText(cell)}, ${text}`);
        }
      });
      shell.console.footer(rows);
    },
  },
  count: {
    takes: [1, 2],
    about: 'Count rows, with a line of progress after each INTERVAL.',
    examples: ["count 't1'", "count 't1', INTERVAL => 100000"],
    async run(shell, table, given?: Value) {
      const options =
        typeof given === 'bigint' ? new Map([['INTERVAL', given]]) : optionsArgument(given);
      const interval = integer(options.get('INTERVAL') ?? 1_000n, 'INTERVAL');
      let counted = 0;
      const rows = await eachRow(shell, tableName(table), options, ({ row }) => {
        counted += 1;
        if (counted % interval !== 0) return;
        shell.console.row(`Current count: ${counted}, row: ${toStringBinary(row)}`);
      });
      shell.console.footer(rows);
      return BigInt(rows);
    },
  },
  delete: {
    takes: [3, 5],
    about: 'Hide the newest version of a cell, or the version with a timestamp.',
    examples: ["delete 't1', 'r1', 'cf:a'", "delete 't1', 'r1', 'cf:a', 1700000000000"],
    run: (shell, table, row, column, timestamp?: Value) =>
      deleteCells(shell, [table, row, column, timestamp], ['Delete', 'DeleteFamilyVersion']),
  },
  deleteall: {
    takes: [2, 5],
    about: 'Hide a whole row or column. ROWPREFIXFILTER does so for many rows.',
    examples: ["deleteall 't1', 'r1'", "deleteall 't1', 'r1', 'cf:a'"],
    run: (shell, table, row, column?: Value, timestamp?: Value) =>
      deleteCells(shell, [table, row, column, timestamp], ['DeleteColumn', 'DeleteFamily']),
  },
  incr: {
    takes: [3, 5],
    about: 'Add 1, or another number, to a counter.',
    examples: ["incr 't1', 'r1', 'cf:n'", "incr 't1', 'r1', 'cf:n', 10"],
    async run(shell, table, row, column, amount?: Value, options?: Value) {
      refuseOptions(optionsArgument(isHash(amount) ? amount : options), WRITE_OPTIONS);
      const by = isHash(amount) || amount === undefined ? 1n : long(amount ?? 1n, 'The value');
      const value = bytesOfLong(by);
      const result = await update(shell, 'INCREMENT', table, row, column, value);
      shell.console.line(`COUNTER VALUE = ${counterIn(result)}`);
    },
  },
  get_counter: {
    takes: [3, 3],
    about: 'Read a cell as a counter.',
    examples: ["get_counter 't1', 'r1', 'cf:n'"],
    async run(shell, table, row, column) {
      const options: Hash = new Map([['COLUMNS', column]]);
      const result = await shell.connection
        .table(tableName(table))
        .get(getFromOptions(bytesArgument(row), options));
      const value = counterIn(result);
      shell.console.line(
        value === undefined
          ? 'No counter found at specified coordinates'
          : `COUNTER VALUE = ${value}`,
      );
    },
  },
  append: {
    takes: [4, 5],
    about: 'Add bytes to the end of a cell.',
    examples: ["append 't1', 'r1', 'cf:a', 'value'"],
    async run(shell, table, row, column, value, options?: Value) {
      refuseOptions(optionsArgument(options), WRITE_OPTIONS);
      const result = await update(shell, 'APPEND', table, row, column, bytesArgument(value));
      shell.console.line(`CURRENT VALUE = ${toStringBinary(result.cells[0]?.value ?? '')}`);
    },
  },
  get_splits: {
    takes: [1, 1],
    about: 'Show the rows at which regions begin.',
    examples: ["get_splits 't1'"],
    async run(shell, table) {
      const regions = await shell.connection.admin.regions(tableName(table));
      const splits = regions.slice(1).map(({ region }) => toStringBinary(region.startKey));
      shell.console.line([`Total number of splits = ${regions.length}`, ...splits].join('\n'));
      return splits;
    },
  },
};

function stamp(timestamp: Value | undefined): { readonly timestamp?: number } {
  const isGiven = timestamp !== undefined && timestamp !== null && !isHash(timestamp);
  return isGiven ? { timestamp: integer(timestamp, 'The timestamp') } : {};
}

function shownCell(cell: Cell, table: string, options: Hash): string {
  const text = cellText(cell, table, columnsOption(options));
  return text.slice(0, integer(options.get('MAXLENGTH') ?? BigInt(NO_MAX_LENGTH), 'MAXLENGTH'));
}

/** Visits the rows of a scan, up to its `LIMIT`, and returns their number. */
async function eachRow(
  shell: Shell,
  table: string,
  options: Hash,
  visit: (row: Result) => void,
): Promise<number> {
  const limit = options.has('LIMIT') ? integer(options.get('LIMIT'), 'LIMIT') : -1;
  const target = shell.connection.table(table);
  const scanner = target.scan(scanFromOptions(options), limit > 0 ? limit : undefined);

  let count = 0;
  for (let rows = await scanner.next(); rows.length > 0; rows = await scanner.next()) {
    rows.forEach(visit);
    count += rows.length;
  }
  return count;
}

function update(
  shell: Shell,
  kind: 'INCREMENT' | 'APPEND',
  table: Value,
  row: Value,
  column: Value,
  value: Bytes,
): Promise<Result> {
  const cell: MutationCell = { ...cellColumn(column), type: 'Put', value };
  const mutation: Mutation = { kind, row: bytesArgument(row), cells: [cell] };
  return shell.connection.table(tableName(table)).mutate(mutation);
}

function counterIn({ cells: [cell] }: Result): bigint | undefined {
  if (!cell) return undefined;
  const value = longOfBytes(cell.value);
  if (value !== undefined) return value;
  throw argumentError(
    `offset (0) + length (8) exceed the capacity of the array: ${cell.value.length}`,
  );
}

/** Deletes cells. The last parameter gives the delete marker types to use for a column and for a family. */
async function deleteCells(
  shell: Shell,
  [table, row, column, timestamp]: readonly (Value | undefined)[],
  [ofColumn, ofFamily]: readonly [CellType, CellType],
): Promise<void> {
  const target = shell.connection.table(tableName(table));

  const deletion = (at: Bytes): Mutation => {
    if (!column) return { kind: 'DELETE', row: at, cells: [] };
    const { family, qualifier } = columnArgument(column);
    const type = qualifier === undefined ? ofFamily : ofColumn;
    const cell = { family, qualifier: qualifier ?? '', type, value: '', ...stamp(timestamp) };
    return { kind: 'DELETE', row: at, cells: [cell] };
  };

  if (!isHash(row)) {
    await target.mutate(deletion(bytesArgument(row)));
    return;
  }
  if (!row.has('ROWPREFIXFILTER')) throw argumentError('ROWPREFIXFILTER is missing');

  const rows = await target.scan(scanFromOptions(row)).all();
  for (const found of rows) await target.mutate(deletion(found.row));
}

/** Builds the operations on rows, with the defaults of `Get`, `Scan` and `Put`. */

import type { Bytes } from '../protocols/bytes.ts';
import type { Column, Get, Mutation, Result, Scan } from '../protocols/cells.ts';

export function getRow(row: Bytes, options: Partial<Get> = {}): Get {
  return { columns: [], maxVersions: 1, ...options, row };
}

export function scanRows(options: Partial<Scan> = {}): Scan {
  return {
    columns: [],
    maxVersions: 1,
    startRow: '',
    includeStartRow: true,
    stopRow: '',
    includeStopRow: false,
    reversed: false,
    raw: false,
    ...options,
  };
}

export function putCell(row: Bytes, column: Required<Column>, value: Bytes): Mutation {
  return { kind: 'PUT', row, cells: [{ ...column, type: 'Put', value }] };
}

/** `Result.getValue`: returns the newest value of a column. */
export function valueIn(result: Result, family: Bytes, qualifier: Bytes): Bytes | undefined {
  return result.cells.find((cell) => cell.family === family && cell.qualifier === qualifier)?.value;
}

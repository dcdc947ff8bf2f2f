/** Cells, and the operations on rows that clients send to a RegionServer. */

import type { Bytes } from './bytes.ts';

/** `KeyValue.Type`: a value (`Put`) or one of the delete markers. */
export type CellType = 'Put' | 'Delete' | 'DeleteColumn' | 'DeleteFamily' | 'DeleteFamilyVersion';

export interface Cell {
  readonly family: Bytes;
  readonly qualifier: Bytes;
  /** Wall-clock time in ms, unless the client chose another number. */
  readonly timestamp: number;
  readonly type: CellType;
  readonly value: Bytes;
}

/** `Result`: the cells of one row, sorted by family and qualifier, newest version first. */
export interface Result {
  readonly row: Bytes;
  readonly cells: readonly Cell[];
}

/** One column, or a whole family if `qualifier` is absent. */
export interface Column {
  readonly family: Bytes;
  readonly qualifier?: Bytes;
}

/** The fields that `Get` and `Scan` share. */
export interface Query {
  /** The columns to read. An empty list selects all families. */
  readonly columns: readonly Column[];
  readonly maxVersions: number;
  /** From the first time stamp inclusive to the second exclusive. */
  readonly timeRange?: readonly [from: number, to: number];
  /** A filter expression in the syntax of `ParseFilter`. */
  readonly filter?: Bytes;
}

export interface Get extends Query {
  readonly row: Bytes;
}

export interface Scan extends Query {
  /** An empty key starts the scan at the first row. */
  readonly startRow: Bytes;
  readonly includeStartRow: boolean;
  /** An empty key scans to the last row. A reversed scan goes from a high start row to a low stop row. */
  readonly stopRow: Bytes;
  readonly includeStopRow: boolean;
  readonly reversed: boolean;
  /** Whether to return delete markers too, and the cells that they hide. */
  readonly raw: boolean;
}

/** A cell to write. If `timestamp` is omitted, the server uses its current time (`LATEST_TIMESTAMP`). */
export interface MutationCell extends Omit<Cell, 'timestamp'> {
  readonly timestamp?: number;
}

/**
 * An atomic change to one row: `Put`, `Delete`, `Increment` (values are longs) or `Append`. A `DELETE`
 * without cells deletes the row.
 */
export interface Mutation {
  readonly kind: 'PUT' | 'DELETE' | 'INCREMENT' | 'APPEND';
  readonly row: Bytes;
  readonly cells: readonly MutationCell[];
  /** An id shared by all retries of an `INCREMENT` or `APPEND`, so that the server applies it only once. */
  readonly nonce?: string;
  /** The ids of the clusters that a replicated edit has already been through. */
  readonly clusters?: readonly string[];
}

/**
 * Which cells of a row a query sees. A value is visible unless a delete marker covers it, a later write
 * has the same time stamp, it is older than the TTL, or its column has enough newer versions.
 */

import type { Bytes } from '../protocols/bytes.ts';
import type { Cell, Column, Query } from '../protocols/cells.ts';
import type { ColumnFamilyDescriptor } from '../protocols/tables.ts';
import { firstWhere, type StoredCell } from './row-table.ts';

export type Families = ReadonlyMap<Bytes, ColumnFamilyDescriptor>;

/** The indexes of a column's cells; `end` is exclusive. */
interface ColumnRange {
  readonly start: number;
  readonly end: number;
}

/** The state of a query that reads one row, column by column. */
interface RowScan {
  readonly cells: readonly StoredCell[];
  readonly query: Query;
  /** The delete markers read so far. A marker sorts before all values that it covers. */
  readonly markers: StoredCell[];
}

type Marker = Exclude<StoredCell['type'], 'Put'>;

/** Whether a marker covers all columns of its family, and whether it also covers older time stamps. */
const REACH: Readonly<Record<Marker, { readonly family: boolean; readonly older: boolean }>> = {
  DeleteFamily: { family: true, older: true },
  DeleteFamilyVersion: { family: true, older: false },
  DeleteColumn: { family: false, older: true },
  Delete: { family: false, older: false },
};

/** Filters sorted `cells` for a query. Raw queries also see delete markers and the cells that they hide. */
export function visibleCells(
  cells: readonly StoredCell[],
  families: Families,
  query: Query & { readonly raw?: boolean },
  nowMs: number,
): StoredCell[] {
  if (query.raw) {
    const selected = cells.filter((cell) => isSelected(cell, query));
    return newestVersions(selected, query.maxVersions);
  }

  const scan: RowScan = { cells, query, markers: [] };
  const visible: StoredCell[] = [];
  for (const range of columnRanges(cells)) {
    const family = families.get(cells[range.start]!.family);
    if (!family) continue;

    const { VERSIONS = 1, MIN_VERSIONS = 0, TTL = Infinity } = family.values;
    const count = Math.min(query.maxVersions, Number(VERSIONS));
    const unexpired = readVersions(scan, range, family, count).filter(
      (cell, at) => at < Number(MIN_VERSIONS) || cell.timestamp + Number(TTL) * 1_000 > nowMs,
    );
    for (const cell of unexpired.slice(0, count)) visible.push(cell);
  }

  return visible;
}

/** A column's undeleted values, newest first. Stops after `count`, unless markers for other columns may follow. */
function readVersions(
  { cells, query, markers }: RowScan,
  { start, end }: ColumnRange,
  family: ColumnFamilyDescriptor,
  count: number,
): StoredCell[] {
  const hasFamilyMarkers = cells[start]!.qualifier === '';

  const versions: StoredCell[] = [];
  for (let at = start; at < end && (versions.length < count || hasFamilyMarkers); at++) {
    const cell = cells[at]!;
    if (cell.type !== 'Put') {
      if (markerApplies(cell, family, query)) markers.push(cell);
    } else if (
      isSelected(cell, query) &&
      !replaces(cells[at - 1], cell) &&
      !isDeleted(cell, markers)
    ) {
      versions.push(cell);
    }
  }
  return versions;
}

function isSelected(cell: StoredCell, query: Query): boolean {
  const { columns, timeRange } = query;
  const isChosen = columns.length === 0 || columns.some((column) => isIn(column, cell));
  return isChosen && (timeRange?.[0] ?? -Infinity) <= cell.timestamp && isBeforeEnd(cell, query);
}

function isBeforeEnd({ timestamp }: StoredCell, { timeRange }: Query): boolean {
  return timestamp < (timeRange?.[1] ?? Infinity);
}

/** With `KEEP_DELETED_CELLS`, a delete marker applies only if it is older than the end of the time range. */
function markerApplies(marker: StoredCell, family: ColumnFamilyDescriptor, query: Query): boolean {
  return !keepsDeleted(family) || isBeforeEnd(marker, query);
}

function isDeleted(cell: StoredCell, markers: readonly StoredCell[]): boolean {
  return markers.some((marker) => covers(marker, cell));
}

/** Where each column begins and ends in sorted `cells`. A row that is often written has thousands of versions. */
function columnRanges(cells: readonly Cell[]): ColumnRange[] {
  const ranges = [];
  for (let start = 0; start < cells.length;) {
    const first = cells[start]!;
    const end = firstWhere(cells, (cell) => !isSameColumn(first, cell), start);
    ranges.push({ start, end });
    start = end;
  }
  return ranges;
}

function isSameColumn(a: Cell, b: Cell): boolean {
  return a.family === b.family && a.qualifier === b.qualifier;
}

function replaces(later: Cell | undefined, cell: Cell): boolean {
  return later?.type === 'Put' && later.timestamp === cell.timestamp && isSameColumn(later, cell);
}

/** Keeps the newest `count` values of each column, and all delete markers. */
export function newestVersions<C extends Cell>(cells: readonly C[], count: number): C[] {
  const values = cells.filter(({ type }) => type === 'Put');
  const kept = new Set(byColumn(values).flatMap((versions) => versions.slice(0, count)));
  return cells.filter((cell) => cell.type !== 'Put' || kept.has(cell));
}

/** Returns the cells that a major compaction keeps. */
export function cellsAfterCompaction(
  cells: readonly StoredCell[],
  families: Families,
  nowMs: number,
) {
  const keeps = ({ family }: Cell): boolean => keepsDeleted(families.get(family));
  const undeleted = cells.filter((cell) => cell.type === 'Put' || !keeps(cell));
  const kept = new Set(
    visibleCells(undeleted, families, { columns: [], maxVersions: Infinity }, nowMs),
  );
  return cells.filter((cell) => kept.has(cell) || (cell.type !== 'Put' && keeps(cell)));
}

const keepsDeleted = (family: ColumnFamilyDescriptor | undefined): boolean =>
  (family?.values.KEEP_DELETED_CELLS ?? 'FALSE') !== 'FALSE';

function isIn({ family, qualifier }: Column, cell: Cell): boolean {
  const isWide = qualifier === undefined || (cell.type !== 'Put' && REACH[cell.type].family);
  return family === cell.family && (isWide || qualifier === cell.qualifier);
}

/** Whether `earlier` keeps a plain read from returning `put`, although `put` was written after it. */
export function hides(earlier: StoredCell, put: StoredCell): boolean {
  if (earlier.type !== 'Put') return covers(earlier, put);
  return isSameColumn(earlier, put) && earlier.timestamp > put.timestamp;
}

function covers(marker: StoredCell, cell: StoredCell): boolean {
  const age = marker.timestamp - cell.timestamp;
  return (age === 0 || (age > 0 && REACH[marker.type as Marker].older)) && isIn(cell, marker);
}

function byColumn<C extends Cell>(values: readonly C[]): readonly C[][] {
  const columns: C[][] = [];
  for (const cell of values) {
    const last = columns.at(-1);
    if (last && isIn(last[0]!, cell)) last.push(cell);
    else columns.push([cell]);
  }
  return columns;
}

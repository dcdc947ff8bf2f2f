/**
 * The rows of a region, from its memstore and its store files together. Rows are found by their key;
 * their order is only computed when a scan needs it.
 */

import type { Bytes } from '../protocols/bytes.ts';
import type { Cell } from '../protocols/cells.ts';

/** `seq` is the sequence id of the edit that wrote the cell. */
export interface StoredCell extends Cell {
  readonly seq: number;
}

/** `KeyValue.Type`: delete markers sort before puts with the same timestamp. */
const TYPE_ORDER: Readonly<Record<Cell['type'], number>> = {
  DeleteFamily: 0,
  DeleteColumn: 1,
  DeleteFamilyVersion: 2,
  Delete: 3,
  Put: 4,
};

/** `CellComparator`, within a row: newest first. */
export function compareCells(a: StoredCell, b: StoredCell): number {
  if (a.family !== b.family) return a.family < b.family ? -1 : 1;
  if (a.qualifier !== b.qualifier) return a.qualifier < b.qualifier ? -1 : 1;
  return b.timestamp - a.timestamp || TYPE_ORDER[a.type] - TYPE_ORDER[b.type] || b.seq - a.seq;
}

/** Binary search: the index of the first item that `isPast`, or the length. All later items must be past too. */
export function firstWhere<T>(items: readonly T[], isPast: (item: T) => boolean, from = 0): number {
  let low = from;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isPast(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}

type Order = (a: Bytes, b: Bytes) => number;

export class RowTable {
  private readonly rows = new Map<Bytes, StoredCell[]>();
  private sorted: Bytes[] = [];
  /** Rows that are not in {@link sorted} yet. */
  private added: Bytes[] = [];

  constructor(private readonly order: Order) {}

  add(row: Bytes, cells: readonly StoredCell[]): void {
    const present = this.rows.get(row);
    if (!present) this.added.push(row);
    const all = present ?? [];
    for (const cell of cells) {
      const place = firstWhere(all, (other) => compareCells(other, cell) > 0);
      all.splice(place, 0, cell);
    }
    this.rows.set(row, all);
  }

  cells(row: Bytes): readonly StoredCell[] {
    return this.rows.get(row) ?? [];
  }

  keys(): readonly Bytes[] {
    if (this.added.length > 0) {
      this.sorted = [...this.sorted, ...this.added].sort(this.order);
      this.added = [];
    }
    return this.sorted;
  }

  /** The index of the first key that is not below `row`. */
  indexOf(row: Bytes): number {
    return firstWhere(this.keys(), (key) => this.order(key, row) >= 0);
  }

  /** Replaces the cells of all rows, as a compaction does. */
  rewrite(kept: (cells: readonly StoredCell[]) => StoredCell[]): void {
    this.keys();
    for (const [row, cells] of this.rows) {
      const left = kept(cells);
      if (left.length > 0) this.rows.set(row, left);
      else this.rows.delete(row);
    }
    this.sorted = this.sorted.filter((row) => this.rows.has(row));
  }
}

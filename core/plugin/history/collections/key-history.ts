/** The history of one set or list, indexed by value. */

import { groupBy, maxBy } from '../../../base/util/lists.ts';
import { type HistoryOperation, isComplete, precedes } from '../model.ts';
import type { ModelInput } from '../models.ts';
import { valueKey } from '../value-key.ts';
import type { ReadAnomaly } from './types.ts';

export type KeyOperation = HistoryOperation<ModelInput>;

/** A value that a client has tried to add. */
export interface Element {
  /** Its position in {@link KeyHistory.elements}. */
  readonly id: number;
  readonly value: unknown;
  readonly write: KeyOperation;
  /** The first operation to end that proves the value present: its acknowledged write, or a read that has it. */
  witness: KeyOperation | undefined;
}

export interface Read {
  readonly operation: KeyOperation;
  /** The elements of its answer in order, without duplicates and unexpected values. */
  readonly ids: Int32Array;
}

export class KeyHistory {
  readonly elements: Element[] = [];
  /** The answered reads, in the order of their ends. */
  readonly reads: readonly Read[];
  /** The unexpected and duplicated values. */
  readonly anomalies: ReadAnomaly[] = [];
  private readonly byValue = new Map<unknown, Element>();
  /** By element: the number of the last pass over a read that has met it. This avoids a `Set` for each read. */
  private readonly marks: Int32Array;
  private pass = 0;

  /** @throws TypeError if a value is written twice, or a read's output is not a list */
  constructor(operations: readonly KeyOperation[]) {
    for (const operation of operations) if (operation.input.op !== 'read') this.addWrite(operation);
    this.marks = new Int32Array(this.elements.length);
    this.reads = operations
      .filter((operation) => operation.input.op === 'read' && isComplete(operation))
      .sort(byEnd)
      .map((operation) => this.indexRead(operation));
  }

  /** In the order of their acknowledgements. */
  get acknowledged(): Element[] {
    return this.elements
      .filter(({ write }) => isComplete(write))
      .sort((a, b) => byEnd(a.write, b.write));
  }

  /** The last final read of each server. Reads without a server may be of different ones, so they all count. */
  get finalReads(): Read[] {
    const finalReads = this.reads.filter(({ operation }) => operation.isFinal);
    return groupBy(finalReads, ({ operation }) => valueKey(operation.server)).flatMap((reads) =>
      reads[0]!.operation.server === undefined
        ? reads
        : maxBy(reads, ({ operation }) => operation.startMs)!,
    );
  }

  /** Returns a test of whether the read has an element. It is valid until the next call. */
  contentOf({ ids }: Read): (element: Element) => boolean {
    const { marks } = this;
    const pass = ++this.pass;
    for (const id of ids) marks[id] = pass;
    return ({ id }) => marks[id] === pass;
  }

  private addWrite(write: KeyOperation): void {
    const { op, value } = write.input;
    if (value === undefined) throw new TypeError(`an \`${op}\` has no value`);
    if (this.byValue.has(identityOf(value)))
      throw new TypeError(`${valueKey(value)} is written twice, but values must be unique`);
    const witness = isComplete(write) ? write : undefined;
    const element = { id: this.elements.length, value, write, witness };
    this.elements.push(element);
    this.byValue.set(identityOf(value), element);
  }

  private indexRead(read: KeyOperation): Read {
    const values = read.output ?? [];
    if (!Array.isArray(values)) throw new TypeError('the output of a `read` is not an array');

    const ids = new Int32Array(values.length);
    const pass = ++this.pass;

    let count = 0;
    let unexpected: ReadAnomaly | undefined;
    let duplicated: ReadAnomaly | undefined;
    for (const value of values) {
      const element = this.byValue.get(identityOf(value));
      if (!element || precedes(read, element.write)) {
        unexpected ??= { kind: 'unexpected', read, value };
      } else if (this.marks[element.id] === pass) {
        duplicated ??= { kind: 'duplicated', read, value };
      } else {
        this.marks[element.id] = pass;
        ids[count++] = element.id;
        if (!element.witness || byEnd(read, element.witness) < 0) element.witness = read;
      }
    }

    if (unexpected) this.anomalies.push(unexpected);
    if (duplicated) this.anomalies.push(duplicated);
    return { operation: read, ids: ids.subarray(0, count) };
  }
}

export function byEnd(a: HistoryOperation, b: HistoryOperation): number {
  return a.endMs! - b.endMs!;
}

function identityOf(value: unknown): unknown {
  return typeof value === 'number' ? value : valueKey(value);
}

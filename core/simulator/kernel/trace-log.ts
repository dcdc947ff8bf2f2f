/**
 * Stores the encoded trace records of all lanes, and decodes them on demand. Only records before the sealed time
 * are final. Later records are not yet hashed or passed to readers, even if a thread has run ahead.
 */

import { createHash } from 'node:crypto';
import { type ByteSource, type PageStore, RESIDENT_BYTES } from './page-store.ts';
import { RunningHash } from './running-hash.ts';
import type { Annotation, TraceRecord } from './trace.ts';
import { ALL_KINDS, type ReadPosition, type RecordSpan, TraceDecoder } from './trace-decoder.ts';

type KindFilter = (kind: string) => boolean;

export class TraceLog {
  private readonly lanes: readonly LaneLog[];
  private isClosed = false;
  private isDiscarding = false;
  sealedUntil = 0;

  /** @param keep how many records per lane to retain for {@link merged}; dropped records are still hashed */
  constructor(lanes: number, keep: number, pageStore?: PageStore) {
    this.lanes = Array.from({ length: lanes }, (_, lane) => new LaneLog(lane, keep, pageStore));
  }

  /** Appends a chunk of encoded records, and returns the records whose kind passes `wants`. */
  push(lane: number, chunk: Uint8Array, wants: KindFilter = ALL_KINDS): readonly TraceRecord[] {
    if (chunk.length === 0) return NONE;
    const log = this.lanes[lane]!;
    if (this.isDiscarding) return log.decode(chunk, wants);
    if (log.hasBacklog && !this.isClosed) log.seal(this.sealedUntil);
    return log.push(chunk, wants);
  }

  /** Finalizes the trace up to `time`: no earlier event will be added or dropped. */
  seal(time: number): void {
    this.sealedUntil = Math.max(this.sealedUntil, time);
  }

  /** Lanes hash their records in batches, so they must catch up before anything final is read. */
  private get sealedLanes(): readonly LaneLog[] {
    if (!this.isClosed) for (const lane of this.lanes) lane.seal(this.sealedUntil);
    return this.lanes;
  }

  /** Ends the trace at `time`. Timeline events at exactly `time` are included, because lane 0 sorts first. */
  close(time: number): void {
    if (this.isClosed) return;
    this.seal(time);
    this.sealedLanes[0]!.seal(time + 1);
    this.isClosed = true;
  }

  /** Makes the records since `close` a part of the trace, and accepts more. */
  reopen(): void {
    this.isClosed = false;
  }

  /** Call after `close` if the trace will not be reopened, so that it stops growing. */
  discardLater(): void {
    this.isDiscarding = true;
  }

  /** SHA-256 over the hashes of the lanes, in lane order. Covers all sealed records. */
  hash(): string {
    const whole = createHash('sha256');
    for (const lane of this.sealedLanes) whole.update(lane.digest());
    return whole.digest('hex');
  }

  get count(): number {
    return this.sealedLanes.reduce((sum, lane) => sum + lane.sealed, 0);
  }

  /** Returns all annotations before `time`, in merged order. Unlike records, they are never dropped. */
  annotations(time: number): Annotation[] {
    const annotations = this.lanes.flatMap(({ reader }) => reader.annotations);
    return annotations
      .filter((annotation) => annotation.time < time)
      .sort((a, b) => a.time - b.time);
  }

  /** Returns all retained records before `time` in merged order, including records that are not yet final. */
  before(time: number, wants: KindFilter = ALL_KINDS): TraceRecord[] {
    const records = this.lanes.flatMap((lane) => lane.records(wants));
    return inOrder(records.filter((record) => record.time < time));
  }

  /** Returns the final (sealed) records that are still retained, ordered by `(time, lane, sequence)`. */
  merged(wants: KindFilter = ALL_KINDS): TraceRecord[] {
    return inOrder(this.sealedLanes.flatMap((lane) => lane.records(wants, lane.sealed)));
  }

  /** Returns the longest suffix of the sealed trace with no dropped record, and the count of earlier records. */
  tail(): { readonly before: number; readonly records: readonly TraceRecord[] } {
    const lastDropped = Math.max(...this.lanes.map((lane) => lane.lastDroppedTime));
    const records = this.merged().filter((record) => record.time > lastDropped);
    return { before: this.count - records.length, records };
  }
}

function inOrder(records: TraceRecord[]): TraceRecord[] {
  return records.sort((a, b) => a.time - b.time || a.lane - b.lane || a.sequence - b.sequence);
}

const NONE: readonly TraceRecord[] = [];

/** How many records a lane collects before it hashes those that are final. */
const BATCH_RECORDS = 64;

/** Where a record that is not hashed yet lies in its block. */
interface PendingRecord {
  readonly time: number;
  readonly block: Block;
  readonly begin: number;
  readonly end: number;
}

class LaneLog {
  readonly reader: TraceDecoder;
  private readonly sum = new RunningHash();
  private pending: PendingRecord[] = [];
  private readonly blocks: Block[] = [];
  /** The size of all blocks but the last. */
  private fullBlockBytes = 0;
  sealed = 0;
  lastDroppedTime = -1;

  constructor(
    private readonly lane: number,
    private readonly keep: number,
    private readonly pageStore: PageStore | undefined,
  ) {
    this.reader = new TraceDecoder(lane);
  }

  get hasBacklog(): boolean {
    return this.pending.length >= BATCH_RECORDS;
  }

  push(chunk: Uint8Array, wants: KindFilter): readonly TraceRecord[] {
    const bytes = chunk.subarray(1);
    const block = this.blockFor(bytes.length);
    const offset = block.add(bytes);
    const spans = this.reader.read(bytes, wants, chunk[0] === 0);
    for (const { time, begin, end } of spans)
      this.pending.push({ time, block, begin: offset + begin, end: offset + end });
    return recordsOf(spans);
  }

  /** Like `push`, but the records do not become part of the trace. */
  decode(chunk: Uint8Array, wants: KindFilter): readonly TraceRecord[] {
    return recordsOf(this.reader.read(chunk.subarray(1), wants, chunk[0] === 0));
  }

  /** Hashes the records before `time`, and adjacent ones in one piece. */
  seal(time: number): void {
    const final = this.pending.filter((record) => record.time < time);
    this.pending = this.pending.slice(final.length);
    this.sealed += final.length;
    let first = 0;
    for (let at = 0; at < final.length; at++) {
      const { block, end } = final[at]!;
      const next = final[at + 1];
      if (next?.block === block && next.begin === end) continue;
      this.sum.add(block.range(final[first]!.begin, end));
      first = at + 1;
    }
  }

  /** Decodes the retained records whose sequence number is below `end`. */
  records(wants: KindFilter, end = Number.POSITIVE_INFINITY): TraceRecord[] {
    if (this.keep === 0) return [];
    return this.blocks.flatMap(({ from, written }) => {
      const reader = new TraceDecoder(this.lane, this.reader.names, from);
      const spans = reader.read(written, wants, false);
      return recordsOf(spans.slice(0, Math.max(0, end - from.sequence)));
    });
  }

  digest(): Uint8Array {
    return this.sum.digest();
  }

  /** Returns the last block if it has room, or else a new block. Drops old blocks that exceed the `keep` limit. */
  private blockFor(length: number): Block {
    const last = this.blocks.at(-1);
    if (last?.hasRoom(length)) return last;
    const { position } = this.reader;
    const block = new Block(position, last ? Math.max(BLOCK_BYTES, length) : length);
    this.blocks.push(block);
    this.fullBlockBytes += last?.written.length ?? 0;
    if (this.pageStore && this.fullBlockBytes > RESIDENT_BYTES) last?.evict(this.pageStore);
    while (this.blocks[1] && position.sequence - this.blocks[1].from.sequence >= this.keep) {
      this.lastDroppedTime = this.blocks[1].from.time;
      this.blocks.shift();
    }
    return block;
  }
}

function recordsOf(spans: readonly RecordSpan[]): TraceRecord[] {
  const records: TraceRecord[] = [];
  for (const { record } of spans) if (record) records.push(record);
  return records;
}

const BLOCK_BYTES = 65_536;

/** Consecutive encoded records of a lane. */
class Block {
  private bytes: Uint8Array;
  private evicted: ByteSource | undefined;
  private length = 0;

  constructor(
    readonly from: ReadPosition,
    size: number,
  ) {
    this.bytes = new Uint8Array(size);
  }

  hasRoom(length: number): boolean {
    return this.length + length <= Math.max(BLOCK_BYTES, this.bytes.length);
  }

  /** @returns the offset of the bytes in this block */
  add(bytes: Uint8Array): number {
    const length = this.length + bytes.length;
    if (length > this.bytes.length) {
      const larger = new Uint8Array(Math.min(BLOCK_BYTES, Math.max(length, 2 * this.bytes.length)));
      larger.set(this.written);
      this.bytes = larger;
    }
    this.bytes.set(bytes, this.length);
    this.length = length;
    return length - bytes.length;
  }

  range(begin: number, end: number): Uint8Array {
    return (this.evicted ?? this.bytes).subarray(begin, end);
  }

  /** Call only when a later block takes the new records. */
  evict(store: PageStore): void {
    this.evicted = store.store(this.written);
    if (this.evicted) this.bytes = new Uint8Array();
  }

  get written(): Uint8Array {
    return this.range(0, this.length);
  }
}

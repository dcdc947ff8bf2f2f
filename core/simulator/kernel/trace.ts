/**
 * The trace: one stream of typed events per lane. The lane's thread writes it, and the coordinator reads it.
 */

import { assert } from './assert.ts';
import { Encoder } from './codec.ts';
import type { DataOf, PluginKind, RecordData, RuntimeKind } from './events.ts';

export interface EventRef {
  readonly lane: number;
  readonly sequence: number;
}

/** The event that caused another, with an optional earlier event that explains a failure. */
export interface Cause extends EventRef {
  /** An explanatory event, e.g. the listener's exit for a refused connection. Kept until the next trace event. */
  readonly reason?: EventRef;
}

export function withReason(
  cause: Cause | undefined,
  reason: EventRef | undefined,
): Cause | undefined {
  if (!reason || !cause) return cause ?? reason;
  const { lane, sequence } = cause;
  return { lane, sequence, reason: { lane: reason.lane, sequence: reason.sequence } };
}

/** A record of any kind. Testing its `kind` narrows the type of its `data`. */
export type TraceRecord =
  { [K in RuntimeKind]: TypedRecord<K> }[RuntimeKind] | TypedRecord<PluginKind>;

/** A record of one of the kinds `K`. For a kind that the runtime does not declare, it is any record. */
export type RecordOf<K extends string> = K extends RuntimeKind ? TypedRecord<K> : TraceRecord;

interface TypedRecord<K extends string> {
  /** Virtual time in microseconds. */
  readonly time: number;
  readonly lane: number;
  readonly sequence: number;
  /** The process that emitted the record, or 0 for the host itself or the timeline. */
  readonly pid: number;
  readonly kind: K;
  /** Any field can be read, as a `PlainValue`, because scenarios and reports also handle events of unknown kinds. */
  readonly data: DataOf<K> & RecordData;
  readonly cause: Cause | undefined;
  /** The processes or peers that the event was waiting for. */
  readonly awaits: readonly string[];
}

/** Metadata that is stored with the trace, such as a caveat. It is not an event, and is not hashed. */
export interface Annotation {
  readonly time: number;
  readonly lane: number;
  readonly words: readonly string[];
}

/**
 * Encodes a lane's records as: length, time delta, pid, kind, cause, data. Two things are excluded from the hash:
 * - `reason`, `awaits` and `wording`, which precede their record and are marked by a length of 0;
 * - the first byte of each chunk, which is 1 if the chunk defines interned names.
 */
export class TraceWriter {
  private readonly encoder = new Encoder();
  private lastTime = 0;
  private written = 0;
  private names = 0;

  constructor(private readonly lane: number) {}

  write(
    time: number,
    pid: number,
    kind: string,
    data: RecordData,
    cause: Cause | undefined,
    awaits: readonly string[] = [],
    wording?: RecordData,
  ): EventRef {
    assert(time >= this.lastTime, 'the records of a lane are in order of time');
    const { encoder } = this;
    if (encoder.isCut) encoder.byte(0);

    const reason = cause?.reason;
    if (reason || awaits.length > 0 || wording) {
      encoder.patchLength(encoder.reserveLength());
      const hint = [reason ? [reason.lane, reason.sequence] : null, awaits];
      encoder.value(wording ? [...hint, null, wording] : hint);
    }

    const start = encoder.reserveLength();
    encoder.varint(time - this.lastTime);
    encoder.varint(pid);
    encoder.name(kind);
    encoder.varint(cause ? cause.lane + 1 : 0);
    if (cause) encoder.varint(cause.sequence);
    encoder.map(data);
    encoder.patchLength(start);
    this.lastTime = time;
    return { lane: this.lane, sequence: this.written++ };
  }

  annotate(time: number, words: readonly string[]): void {
    const { encoder } = this;
    if (encoder.isCut) encoder.byte(0);
    encoder.patchLength(encoder.reserveLength());
    encoder.value([null, words, time]);
  }

  take(): Uint8Array {
    const { encoder } = this;
    if (encoder.isCut) return EMPTY_BYTES;
    const chunk = encoder.cut();
    if (encoder.nameCount > this.names) chunk[0] = 1;
    this.names = encoder.nameCount;
    return chunk;
  }
}

export const EMPTY_BYTES = new Uint8Array(0);

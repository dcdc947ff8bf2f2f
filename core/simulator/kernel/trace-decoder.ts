/** Reads a lane's trace records. Most records are only hashed and stored, so their data is decoded on demand. */

import { assert } from './assert.ts';
import { Decoder } from './codec.ts';
import type { RecordData } from './events.ts';
import { type Annotation, type TraceRecord, withReason } from './trace.ts';

/** The byte range of a record in its chunk. */
export interface RecordSpan {
  readonly time: number;
  readonly begin: number;
  readonly end: number;
  /** Undefined if the record's kind was filtered out. */
  readonly record: TraceRecord | undefined;
}

/** The decoder's state at a record, from which reading can resume. */
export interface ReadPosition {
  readonly time: number;
  readonly sequence: number;
  readonly names: number;
}

const START: ReadPosition = { time: 0, sequence: 0, names: 0 };

type Hint = readonly [
  reason: readonly [lane: number, sequence: number] | null,
  words: readonly string[],
  annotationTime?: number | null,
  wording?: RecordData,
];
const NO_HINT: Hint = [null, []];

export const ALL_KINDS = (): boolean => true;

export class TraceDecoder {
  readonly annotations: Annotation[] = [];
  private readonly decoder: Decoder;
  private time: number;
  private sequence: number;

  /** @param names the interned names of the lane, shared by all its readers */
  constructor(
    private readonly lane: number,
    readonly names: string[] = [],
    from: ReadPosition = START,
  ) {
    this.decoder = new Decoder(names, from.names);
    this.time = from.time;
    this.sequence = from.sequence;
  }

  get position(): ReadPosition {
    return { time: this.time, sequence: this.sequence, names: this.decoder.nameCount };
  }

  /**
   * Reads a chunk of whole records. Chunks must be passed in order.
   * @param canSkip false if the chunk defines interned names, so that every record must be decoded
   */
  read(bytes: Uint8Array, wants: (kind: string) => boolean, canSkip: boolean): RecordSpan[] {
    const { decoder } = this;
    const spans: RecordSpan[] = [];
    decoder.feed(bytes);

    while (!decoder.done) {
      let length = decoder.length();
      const isHint = length === 0;
      const hint = isHint ? (decoder.value() as unknown as Hint) : NO_HINT;
      if (typeof hint[2] === 'number') {
        this.annotations.push({ time: hint[2], lane: this.lane, words: hint[1] });
        continue;
      }

      if (isHint) length = decoder.length();
      const begin = decoder.at - 4;
      const end = decoder.at + length;
      this.time += decoder.varint();

      const pid = decoder.varint();
      const kind = decoder.name();
      const isWanted = wants(kind);
      const record = isWanted || !canSkip ? this.decodeRecord(pid, kind, hint) : undefined;
      assert(record ? decoder.at === end : end <= bytes.length, 'a record has its stated length');
      spans.push({ time: this.time, begin, end, record: isWanted ? record : undefined });
      this.sequence++;
      decoder.at = end;
    }

    return spans;
  }

  private decodeRecord(pid: number, kind: string, [reason, awaits, , wording]: Hint): TraceRecord {
    const { decoder, time, lane, sequence } = this;
    const from = decoder.varint();
    const direct = from === 0 ? undefined : { lane: from - 1, sequence: decoder.varint() };
    const cause = reason ? withReason(direct, { lane: reason[0], sequence: reason[1] }) : direct;
    const data = wording ? { ...decoder.map(), ...wording } : decoder.map();
    return { time, lane, sequence, pid, kind, data, cause, awaits } as TraceRecord;
  }
}

/** Serializes look-ahead window requests and results for transfer between threads, as one buffer per message. */

import { Decoder, Encoder, type PlainValue } from '../simulator/kernel/codec.ts';
import type { WindowRequest, WindowResult } from '../simulator/kernel/executor.ts';
import type { LaneMessage } from '../simulator/kernel/message.ts';
import { withReason } from '../simulator/kernel/trace.ts';
import { isZeros } from '../simulator/kernel/zeros.ts';

/** A query that is sent to a host between two look-ahead windows. */
export interface HostQuery {
  readonly lane: number;
  readonly question: PlainValue;
}

/**
 * Tags a byte array that is all zeros after its header, such as a packet of a large file. Only its length and header
 * are sent. The number must differ from the tags in codec.ts.
 */
const PADDED = 11;
const HEADER_BYTES = 512;

class PaddingEncoder extends Encoder {
  override value(value: PlainValue): void {
    const isLong = value instanceof Uint8Array && value.length > HEADER_BYTES;
    if (!isLong || !isZeros(value.subarray(HEADER_BYTES))) return super.value(value);
    this.byte(PADDED);
    this.varint(value.length);
    this.raw(value.subarray(0, HEADER_BYTES));
  }
}

class PaddingDecoder extends Decoder {
  override value(): PlainValue {
    if (this.bytes[this.at] !== PADDED) return super.value();
    this.at++;
    const bytes = new Uint8Array(this.varint());
    bytes.set(this.raw());
    return bytes;
  }
}

/** The first byte of a message to a host thread. */
const REQUEST_TAG = { windows: 0, query: 1 } as const;

/** Encodes one direction of a mailbox. The encoder and its decoder live as long as the mailbox. */
export class TransportEncoder {
  private readonly encoder = new PaddingEncoder();

  plain(value: PlainValue): Uint8Array {
    this.encoder.value(value);
    return this.encoder.cut();
  }

  query({ lane, question }: HostQuery): Uint8Array {
    this.encoder.byte(REQUEST_TAG.query);
    this.encoder.varint(lane);
    return this.plain(question);
  }

  requests(requests: readonly WindowRequest[]): Uint8Array {
    const { encoder } = this;
    encoder.byte(REQUEST_TAG.windows);
    for (const { lane, end, inbox } of requests) {
      encoder.varint(lane);
      encoder.value(end);
      this.messages(inbox);
    }
    return encoder.cut();
  }

  results(results: readonly WindowResult[]): Uint8Array {
    const { encoder } = this;
    for (const { lane, next, fired, outbox, trace, detail } of results) {
      encoder.varint(lane);
      encoder.value(next);
      encoder.varint(fired);
      this.messages(outbox);
      encoder.value(trace);
      encoder.value(detail);
    }
    return encoder.cut();
  }

  private messages(messages: readonly LaneMessage[]): void {
    const { encoder } = this;
    encoder.varint(messages.length);
    for (const { to, time, source, sequence, cause, body } of messages) {
      encoder.varint(to);
      encoder.value(time);
      encoder.value(source);
      encoder.value(sequence);
      this.event(cause);
      this.event(cause?.reason);
      encoder.value(body);
    }
  }

  /** Writes the lane plus one, because 0 means that there is no event. */
  private event(event: LaneMessage['cause']): void {
    if (!event) return this.encoder.varint(0);
    this.encoder.varint(event.lane + 1);
    this.encoder.varint(event.sequence);
  }
}

/** Reads the fields in the order in which {@link TransportEncoder} writes them. */
export class TransportDecoder {
  private readonly decoder = new PaddingDecoder();

  plain(bytes: Uint8Array): PlainValue {
    this.decoder.feed(bytes);
    return this.decoder.value();
  }

  request(bytes: Uint8Array): WindowRequest[] | HostQuery {
    const { decoder } = this;
    decoder.feed(bytes);
    if (decoder.byte() === REQUEST_TAG.query)
      return { lane: decoder.varint(), question: decoder.value() };
    const requests: WindowRequest[] = [];
    while (!decoder.done)
      requests.push({ lane: decoder.varint(), end: this.number(), inbox: this.messages() });
    return requests;
  }

  results(bytes: Uint8Array): WindowResult[] {
    const { decoder } = this;
    decoder.feed(bytes);

    const results: WindowResult[] = [];
    while (!decoder.done) {
      results.push({
        lane: decoder.varint(),
        next: this.number(),
        fired: decoder.varint(),
        outbox: this.messages(),
        trace: decoder.value() as Uint8Array,
        detail: decoder.value() as string,
      });
    }

    return results;
  }

  private messages(): LaneMessage[] {
    const { decoder } = this;
    const messages: LaneMessage[] = [];
    for (let left = decoder.varint(); left > 0; left--) {
      messages.push({
        to: decoder.varint(),
        time: this.number(),
        source: this.number(),
        sequence: this.number(),
        cause: this.cause(),
        body: decoder.value(),
      });
    }

    return messages;
  }

  private cause(): LaneMessage['cause'] {
    const direct = this.event();
    const reason = this.event();
    return reason ? withReason(direct, reason) : direct;
  }

  private event(): LaneMessage['cause'] {
    const lane = this.decoder.varint() - 1;
    return lane < 0 ? undefined : { lane, sequence: this.decoder.varint() };
  }

  private number(): number {
    return this.decoder.value() as number;
  }
}

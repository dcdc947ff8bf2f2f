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

/** Tags a byte array that is all zeros after its header, such as a packet of a large file. */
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

/** Encodes one direction of a mailbox. The encoder and its decoder live as long as the mailbox. */
export class TransportEncoder {
  private readonly encoder = new PaddingEncoder();

  plain(value: PlainValue): Uint8Array {
    this.encoder.value(value);
    return this.encoder.take();
  }

  requests(requests: readonly WindowRequest[]): Uint8Array {
    return this.plain(requests.map(({ lane, end, inbox }) => [lane, end, inbox.map(pack)]));
  }

  results(results: readonly WindowResult[]): Uint8Array {
    return this.plain(results.map(packResult));
  }
}

export class TransportDecoder {
  private readonly decoder = new PaddingDecoder();

  request(bytes: Uint8Array): WindowRequest[] | HostQuery {
    const request = this.plain(bytes);
    if (!Array.isArray(request)) return request as unknown as HostQuery;
    return request.map((item) => {
      const [lane, end, inbox] = item as [number, number, PackedMessage[]];
      return { lane, end, inbox: inbox.map(unpack) };
    });
  }

  results(bytes: Uint8Array): WindowResult[] {
    const packed = this.plain(bytes) as ReturnType<typeof packResult>[];
    return packed.map(([lane, next, outbox, trace, detail]) => {
      return { lane, next, outbox: outbox.map(unpack), trace, detail };
    });
  }

  plain(bytes: Uint8Array): PlainValue {
    this.decoder.feed(bytes);
    return this.decoder.value();
  }
}

function packResult({ lane, next, outbox, trace, detail }: WindowResult) {
  return [lane, next, outbox.map(pack), trace, detail] as const;
}

type PackedMessage = ReturnType<typeof pack>;

function pack({ to, time, source, sequence, cause, body }: LaneMessage) {
  const { reason } = cause ?? {};
  const why = reason ? ([reason.lane, reason.sequence] as const) : null;
  return [to, time, source, sequence, cause?.lane ?? -1, cause?.sequence ?? 0, body, why] as const;
}

function unpack([to, time, source, sequence, lane, at, body, why]: PackedMessage): LaneMessage {
  const own = lane < 0 ? undefined : { lane, sequence: at };
  const cause = why ? withReason(own, { lane: why[0], sequence: why[1] }) : own;
  return { to, time, source, sequence, cause, body };
}

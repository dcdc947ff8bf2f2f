/**
 * A connection to a DataNode's streaming port. A message is its length, the header length, the
 * header as JSON, and packet contents. Errors become the exceptions of Java streams.
 */

import {
  type Connection,
  ERRNO_TEXT,
  type System,
  type SystemError,
  type Timer,
} from '../../../core/plugin/index.ts';
import {
  allocateBytes,
  encodeUtf8,
  isZeros,
  msg,
  type TimerOrigin,
} from '../../../core/plugin/internal.ts';
import { JAVA, JavaException, joinBytes } from '../../hadoop-common/api.ts';

/** A timeout and the configuration property that sets it. */
export interface KeyedTimeout {
  readonly ms: number;
  readonly key: string;
}

export interface Message<H> {
  readonly header: H;
  readonly data: Uint8Array;
  /** All bytes of the message. */
  readonly frame: Uint8Array;
}

interface Waiting {
  readonly timer: Timer | undefined;
  resolve(message: Message<unknown>): void;
  reject(error: JavaException): void;
}

const NOTHING = new Uint8Array(0);
const fromUtf8 = new TextDecoder();
const PREFIX_BYTES = 6;
/** Shared by all messages, because creating a `DataView` for each one is slow. */
const PREFIX = new Uint8Array(PREFIX_BYTES);
const LENGTHS = new DataView(PREFIX.buffer);
/** Unsent data allowed before a sender waits, similar to a socket's send buffer. */
const SEND_BUFFER_BYTES = 128 * 1024;

export class DataChannel {
  /** Chunks of an incomplete message, joined when it is complete. */
  private readonly received: Uint8Array[] = [];
  private receivedBytes = 0;
  /** Bytes needed before the next message can be parsed. */
  private wantedBytes = PREFIX_BYTES;
  private readonly messages: Message<unknown>[] = [];
  private waiting: Waiting | undefined;
  /** Every channel ends, but few are used afterwards, so the exception is created on demand. */
  private createFailure: (() => JavaException) | undefined;
  private createdFailure: JavaException | undefined;
  private drained: (() => void) | undefined;
  readonly remote: string;
  private readonly readOrigin: TimerOrigin;

  constructor(
    private readonly sys: System,
    private readonly connection: Connection,
  ) {
    this.remote = `/${connection.remote.address}:${connection.remote.port}`;
    this.readOrigin = {
      label: `nothing from ${this.remote}`,
      description: msg`[nothing-from] data from ${this.remote}`,
    };
    connection.onData = (bytes) => this.take(bytes);
    connection.onEnd = () => this.fail(() => new JavaException(JAVA.eof, UNEXPECTED_EOF));
    connection.onError = (error) => this.fail(() => exceptionOf(error));
    connection.onDrain = () => this.drained?.();
  }

  /** @throws JavaException ConnectException, ConnectTimeoutException, NoRouteToHostException */
  static connect(
    sys: System,
    address: string,
    port: number,
    patience: KeyedTimeout,
  ): Promise<DataChannel> {
    return sys.promise((resolve, reject) => {
      const options = { timeoutMs: patience.ms, timeoutKey: patience.key };
      const connection = sys.net.connect(address, port, options);
      connection.onOpen = () => resolve(new DataChannel(sys, connection));
      connection.onError = (error) =>
        reject(connectException(error, `/${address}:${port}`, patience));
    });
  }

  get local(): string {
    const { address, port } = this.connection.local;
    return `/${address}:${port}`;
  }

  send(header: object, data: Uint8Array = NOTHING): void {
    const head = encodeUtf8(JSON.stringify(header));
    const frame = allocateBytes(PREFIX_BYTES + head.length + data.length);
    LENGTHS.setUint32(0, head.length + data.length);
    LENGTHS.setUint16(4, head.length);
    frame.set(PREFIX);
    frame.set(head, PREFIX_BYTES);
    if (data.length > 0 && !isZeros(data)) frame.set(data, PREFIX_BYTES + head.length);
    this.connection.write(frame);
  }

  /** Sends a message that another channel has received. */
  forward({ frame }: Message<unknown>): void {
    this.connection.write(frame);
  }

  /** Waits until the peer has received enough data. @throws JavaException SocketTimeoutException */
  async flush(patience: KeyedTimeout): Promise<void> {
    if (this.failure) throw this.failure;
    if (this.connection.pendingBytes <= SEND_BUFFER_BYTES) return;

    await this.sys.promise<void>((resolve, reject) => {
      const timer = this.sys.timer(patience.ms, () => reject(this.timedOut(patience, 'write')), {
        label: `nothing taken by ${this.remote}`,
        description: msg`[nothing-taken] ${this.remote} to accept data`,
        awaits: this.connection,
        key: patience.key,
      });
      this.drained = () => {
        this.drained = undefined;
        timer.cancel();
        if (this.failure) reject(this.failure);
        else resolve();
      };
    });
  }

  /** @throws JavaException EOFException, SocketTimeoutException, IOException */
  receive<H>(patience?: KeyedTimeout): Promise<Message<H>> {
    return this.sys.promise<Message<unknown>>((resolve, reject) => {
      const ready = this.messages.shift();
      if (ready) return resolve(ready);
      if (this.failure) return reject(this.failure);

      const timer =
        patience &&
        this.sys.timer(patience.ms, () => this.endWait()?.reject(this.timedOut(patience, 'read')), {
          label: this.readOrigin.label,
          description: this.readOrigin.description,
          awaits: this.connection,
          key: patience.key,
        });
      this.waiting = { resolve, reject, timer };
    }) as Promise<Message<H>>;
  }

  close(): void {
    this.connection.close();
    this.fail(() => new JavaException(CLOSED_CHANNEL, ''));
  }

  private take(bytes: Uint8Array): void {
    this.receivedBytes += bytes.length;
    if (this.receivedBytes < this.wantedBytes) return void this.received.push(bytes);
    // Nearly every chunk is one whole message.
    const all = this.received.length === 0 ? bytes : joinBytes([...this.received.splice(0), bytes]);
    const rest = this.read(all);
    if (rest.length > 0) this.received.push(rest);
    this.receivedBytes = rest.length;
  }

  private read(bytes: Uint8Array): Uint8Array {
    let rest = bytes;
    this.wantedBytes = PREFIX_BYTES;

    while (rest.length >= PREFIX_BYTES) {
      for (let at = 0; at < PREFIX_BYTES; at++) PREFIX[at] = rest[at]!;
      const end = PREFIX_BYTES + LENGTHS.getUint32(0);
      if (rest.length < end) {
        this.wantedBytes = end;
        break;
      }

      const body = PREFIX_BYTES + LENGTHS.getUint16(4);
      const text = fromUtf8.decode(rest.subarray(PREFIX_BYTES, body));
      const frame = rest.length === end ? rest : rest.subarray(0, end);
      const data = body === end ? NOTHING : frame.subarray(body);
      const message = { header: JSON.parse(text), data, frame };
      rest = rest.length === end ? NOTHING : rest.subarray(end);

      const waiting = this.endWait();
      if (waiting) waiting.resolve(message);
      else this.messages.push(message);
    }

    return rest;
  }

  private endWait(): Waiting | undefined {
    const { waiting } = this;
    this.waiting = undefined;
    waiting?.timer?.cancel();
    return waiting;
  }

  private get failure(): JavaException | undefined {
    this.createdFailure ??= this.createFailure?.();
    return this.createdFailure;
  }

  private fail(create: () => JavaException): void {
    this.createFailure ??= create;
    this.endWait()?.reject(this.failure!);
    this.drained?.();
  }

  private timedOut(patience: KeyedTimeout, what: 'read' | 'write'): JavaException {
    const state = `connected local=${this.local} remote=${this.remote}`;
    return new JavaException(JAVA.socketTimeout, timeoutText(patience, what, state));
  }
}

const UNEXPECTED_EOF = 'Unexpected EOF while trying to read response from server';
export const CLOSED_CHANNEL = 'java.nio.channels.ClosedChannelException';

/** The `java.net` exception for an errno on an open connection. */
function exceptionOf({ code }: SystemError): JavaException {
  return new JavaException(code === 'ETIMEDOUT' ? JAVA.connect : JAVA.io, ERRNO_TEXT[code]);
}

function connectException(
  { code }: SystemError,
  remote: string,
  patience: KeyedTimeout,
): JavaException {
  if (code === 'EHOSTUNREACH') return new JavaException(JAVA.noRoute, ERRNO_TEXT[code]);
  if (code !== 'ETIMEDOUT') return new JavaException(JAVA.connect, ERRNO_TEXT[code]);
  const text = timeoutText(patience, 'connect', `connection-pending remote=${remote}`);
  return new JavaException(JAVA.connectTimeout, text);
}

function timeoutText({ ms }: KeyedTimeout, operation: string, state: string): string {
  return `${ms} millis timeout while waiting for channel to be ready for ${operation}. ch : java.nio.channels.SocketChannel[${state}]`;
}

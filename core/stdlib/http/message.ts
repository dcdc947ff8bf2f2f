/** Encodes and parses HTTP/1.1 messages. */

import { concatBytes } from '../../simulator/host/process/streams.ts';
import { encodeUtf8 } from '../../simulator/kernel/utf8.ts';

export interface HttpMessage {
  /** First line, headers and the blank line, unmodified. */
  readonly head: string;
  /** The request line or status line. */
  readonly first: string;
  /** Keys are in lower case. `set-cookie` has a line for each cookie. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: Uint8Array;
}

const decoder = new TextDecoder();
const BLANK_LINE = [13, 10, 13, 10];
const LINE_FEED = 10;
const LINE_END_BYTES = 2;
const STATUS_WITHOUT_BODY = /^\S+ (1\d\d|204|304)\b/;

/** Serializes a message with exactly the given headers. The caller must include `Content-Length`. */
export function writeMessage(
  first: string,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
): Uint8Array {
  let head = `${first}\r\n`;
  for (const name of Object.keys(headers)) head += `${name}: ${headers[name]}\r\n`;
  return concatBytes([encodeUtf8(`${head}\r\n`), body]);
}

/** Encodes a message with `Content-Length` and `Connection: close`. */
export function encodeMessage(
  first: string,
  headers: Readonly<Record<string, string>>,
  body: Uint8Array,
): Uint8Array {
  const length = String(body.length);
  return writeMessage(first, { ...headers, 'Content-Length': length, Connection: 'close' }, body);
}

type Headers = HttpMessage['headers'];

interface MessageReaderOptions {
  /** Set to false when reading responses to HEAD, which have no body despite their `Content-Length`. */
  readonly hasBodies?: boolean;
  /** A response without a length or chunks ends with its connection, and {@link MessageReader.end} returns it. */
  readonly readsResponses?: boolean;
  /** Called when the head has arrived but the body is still incomplete. */
  readonly onHead?: (headers: Headers) => void;
}

export class MessageReader {
  private chunks: Uint8Array[] = [];
  private length = 0;
  /** The offset at which the search for the end of the head resumes. */
  private searched = 0;
  /** The parsed head of the current message, and the offset of its body. */
  private head: (Omit<HttpMessage, 'body'> & { readonly end: number }) | undefined;

  constructor(private readonly options: MessageReaderOptions = {}) {}

  /** The bytes received so far of a message with an incomplete head. */
  get unfinished(): Uint8Array {
    return this.head === undefined ? this.all() : new Uint8Array(0);
  }

  /** Buffers `bytes`, and returns the next complete message, if any. Push an empty array to drain further messages. */
  push(bytes: Uint8Array): HttpMessage | undefined {
    this.chunks.push(bytes);
    this.length += bytes.length;

    const earlierHead = this.head;
    this.head ??= this.readHead();
    if (!this.head) return undefined;

    const { head, first, headers, end } = this.head;
    if (this.endsWithConnection(this.head)) return undefined;

    const content = this.hasBody(first) ? this.readBody(headers, end) : NO_BODY;
    if (!content) {
      if (!earlierHead) this.options.onHead?.(headers);
      return undefined;
    }

    const messageEnd = end + content.size;
    this.chunks = [this.all().slice(messageEnd)];
    this.length -= messageEnd;
    this.searched = 0;
    this.head = undefined;
    return { head, first, headers, body: content.body };
  }

  /** Call when the peer has closed the connection. Returns the response that this completes, if any. */
  end(): HttpMessage | undefined {
    if (!this.head || !this.endsWithConnection(this.head)) return undefined;
    const { end, ...head } = this.head;
    return { ...head, body: this.all().slice(end) };
  }

  private hasBody(first: string): boolean {
    const { hasBodies = true, readsResponses } = this.options;
    return hasBodies && !(readsResponses && STATUS_WITHOUT_BODY.test(first));
  }

  /** RFC 9112, section 6.3. */
  private endsWithConnection({ first, headers }: Omit<HttpMessage, 'body'>): boolean {
    if (!this.options.readsResponses || !this.hasBody(first)) return false;
    return !isChunked(headers) && !headers.has('content-length');
  }

  private readBody(headers: Headers, start: number): Content | undefined {
    if (isChunked(headers)) {
      // A chunked body ends with a line feed, so skip parsing after a packet that does not.
      return this.chunks.at(-1)?.at(-1) === LINE_FEED ? joinChunks(this.all(), start) : undefined;
    }
    const size = sizeOf(headers);
    if (this.length < start + size) return undefined;
    return { size, body: this.all().slice(start, start + size) };
  }

  private readHead(): MessageReader['head'] {
    const bytes = this.all();
    const blank = blankLine(bytes, this.searched);
    this.searched = Math.max(0, bytes.length - BLANK_LINE.length + 1);
    if (blank < 0) return undefined;

    const end = blank + BLANK_LINE.length;
    const headText = decoder.decode(bytes.subarray(0, end));
    const [first = '', ...lines] = headText.slice(0, -BLANK_LINE.length).split('\r\n');

    const headers = new Map<string, string>();
    for (const line of lines) {
      const colon = line.indexOf(':');
      const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()];
      const earlierCookies = name === 'set-cookie' && headers.get(name);
      headers.set(name, earlierCookies ? `${earlierCookies}\n${value}` : value);
    }
    return { head: headText, first, headers, end };
  }

  private all(): Uint8Array {
    if (this.chunks.length !== 1) this.chunks = [concatBytes(this.chunks)];
    return this.chunks[0]!;
  }
}

function isChunked(headers: Headers): boolean {
  return headers.get('transfer-encoding')?.toLowerCase() === 'chunked';
}

function blankLine(bytes: Uint8Array, from: number): number {
  let at = bytes.indexOf(BLANK_LINE[0]!, from);
  while (at >= 0 && !BLANK_LINE.every((byte, i) => bytes[at + i] === byte)) {
    at = bytes.indexOf(BLANK_LINE[0]!, at + 1);
  }
  return at;
}

interface Content {
  readonly body: Uint8Array;
  /** The size of the body on the wire, including chunk headers. */
  readonly size: number;
}

const NO_BODY: Content = { body: new Uint8Array(0), size: 0 };

/** Decodes a body with `Transfer-Encoding: chunked`. Returns undefined until all chunks have arrived. */
function joinChunks(bytes: Uint8Array, start: number): Content | undefined {
  const parts: Uint8Array[] = [];
  for (let at = start; ;) {
    const line = bytes.indexOf(LINE_FEED, at);
    if (line < 0) return undefined;
    const size = Number.parseInt(decoder.decode(bytes.subarray(at, line)), 16) || 0;
    const from = line + 1;
    const end = from + size + LINE_END_BYTES;
    if (bytes.length < end) return undefined;
    if (size === 0) return { body: concatBytes(parts), size: end - start };
    parts.push(bytes.subarray(from, from + size));
    at = end;
  }
}

/** Returns the `Content-Length`, or 0 if it is invalid. The following bytes then count as a new message. */
function sizeOf(headers: Headers): number {
  const declared = headers.get('content-length') ?? '';
  return /^\d+$/.test(declared) ? Number(declared) : 0;
}

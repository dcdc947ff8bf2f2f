/** An HTTP server on a simulated port. Its error responses and header order are those of Jetty. */

import type {
  Connection,
  Listener,
  ListenOptions,
  System,
  Timer,
} from '../../simulator/host/system.ts';
import { type HttpMessage, MessageReader, writeMessage } from './message.ts';

export interface HttpRequest {
  readonly method: string;
  /** Path and query as sent. */
  readonly target: string;
  /** Without the query: `/imagetransfer`. */
  readonly path: string;
  /** The first value of each query parameter, URL-decoded unless it contains an invalid escape. */
  readonly query: ReadonlyMap<string, string>;
  /** Keys are in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: Uint8Array;
  /** Client address in dotted-quad form. */
  readonly address: string;
}

export interface HttpResponse {
  readonly status: number;
  /** The reason phrase. Defaults to the standard one for the status code. */
  readonly reason?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array | string;
  /** If true, the connection closes after this response, even with keep-alive. */
  readonly closes?: boolean;
}

export type HttpHandler = (request: HttpRequest) => HttpResponse | Promise<HttpResponse>;

export interface HttpServerOptions extends Pick<ListenOptions, 'onForeignClient'> {
  readonly port: number;
  /** The address to bind to. Defaults to `0.0.0.0`. */
  readonly address?: string | undefined;
  /** The value of the `Server` response header. */
  readonly name?: string;
  /** If unset, a connection closes after one response. `label` and `key` name the time-out in failure reports. */
  readonly keepAlive?: { readonly idleMs: number; readonly label: string; readonly key: string };
  /** Size limits. A larger head gets an error response; a larger request closes the connection. */
  readonly limits?: { readonly headBytes: number; readonly requestBytes: number };
  /** Builds the response when the handler throws. If unset, the error crashes the process. */
  readonly onError?: (error: unknown) => HttpResponse;
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  302: 'Found',
  307: 'Temporary Redirect',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  500: 'Server Error',
  501: 'Not Implemented',
  503: 'Service Unavailable',
};

const TLS_HANDSHAKE = 22;
const NO_BYTES = new Uint8Array(0);

/** @throws SystemError if the port cannot be opened */
export function serveHttp(sys: System, options: HttpServerOptions, handler: HttpHandler): Listener {
  const { port, address = '0.0.0.0', onForeignClient } = options;
  const accept = (connection: Connection) => serveConnection(sys, connection, options, handler);
  return sys.net.listen(port, accept, {
    onForeignClient,
    ...(address !== '0.0.0.0' && { address }),
  });
}

function serveConnection(
  sys: System,
  connection: Connection,
  options: HttpServerOptions,
  handler: HttpHandler,
): void {
  const { keepAlive, limits, onError = rethrow } = options;
  const { headBytes = Number.POSITIVE_INFINITY, requestBytes = headBytes } = limits ?? {};
  const reader = new MessageReader({
    onHead: (headers) => {
      if (limits || headers.get('expect')?.toLowerCase() !== '100-continue') return;
      connection.write(writeMessage('HTTP/1.1 100 Continue', {}, NO_BYTES));
    },
  });

  let received = 0;
  let idle: Timer | undefined;
  let isOver = false;
  const end = () => {
    isOver = true;
    idle?.cancel();
    connection.close();
  };

  const waitForMore = () => {
    if (!keepAlive) return;
    const { idleMs, ...origin } = keepAlive;
    idle?.cancel();
    idle = sys.timer(idleMs, end, { ...origin, awaits: connection });
  };

  const reply = (response: HttpResponse, message?: HttpMessage) => {
    if (connection.state !== 'open') return;
    const { bytes, closes } = encodeResponse(response, message, options);
    connection.write(bytes);
    if (closes) end();
  };

  const serve = (message: HttpMessage) => {
    const send = (response: HttpResponse) => reply(response, message);
    if (message.head.length > headBytes) return send(tooLong(message.head, headBytes));

    const request = requestOf(message, connection.remote.address);
    if (!request) return send(badMessage(400, 'No URI'));

    let response: ReturnType<HttpHandler>;
    try {
      response = handler(request);
    } catch (error) {
      response = onError(error);
    }

    if (response instanceof Promise) response.then(send, (error) => send(onError(error)));
    else send(response);
  };

  connection.onEnd = end;
  connection.onError = () => idle?.cancel();
  connection.onData = (bytes) => {
    waitForMore();
    received += bytes.length;
    if (received > requestBytes) return end();

    for (let message = reader.push(bytes); message; message = reader.push(NO_BYTES)) {
      received = 0;
      serve(message);
      if (isOver) return;
    }

    const { unfinished } = reader;
    // Close the connection if the client starts a TLS handshake, or it would wait forever.
    if (unfinished[0] === TLS_HANDSHAKE) end();
    else if (unfinished.length > headBytes) {
      reply(tooLong(new TextDecoder().decode(unfinished), headBytes));
    }
  };
  waitForMore();
}

function rethrow(error: unknown): never {
  throw error;
}

/** Returns undefined if the first line is not a valid request line. */
function requestOf(
  { first, headers, body }: HttpMessage,
  address: string,
): HttpRequest | undefined {
  const [method = '', target, version] = first.split(' ');
  if (target === undefined || version === undefined) return undefined;
  const [path = '', text = ''] = target.split(/\?(.*)/s);
  const query = new Map<string, string>();
  for (const pair of text.split('&').filter((part) => part !== '')) {
    const [name = '', value = ''] = pair.split(/=(.*)/s).map(urlDecoded);
    if (!query.has(name)) query.set(name, value);
  }
  return { method, target, path, query, headers, body, address };
}

/** Decodes URL escapes. Returns the text unchanged if an escape is invalid. */
export function urlDecoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}

function encodeResponse(
  response: HttpResponse,
  request: HttpMessage | undefined,
  { keepAlive, name }: HttpServerOptions,
): { readonly bytes: Uint8Array; readonly closes: boolean } {
  const { status, reason = REASONS[status] ?? '', body = '' } = response;
  const [method, , version] = request?.first.split(' ') ?? [];
  const connectionHeader = request?.headers.get('connection')?.toLowerCase();
  const clientCloses = keepAlive !== undefined && connectionHeader === 'close';
  const serverCloses = keepAlive === undefined || response.closes === true;
  const content = typeof body === 'string' ? new TextEncoder().encode(body) : body;
  const headers = {
    ...(clientCloses && { Connection: 'close' }),
    ...response.headers,
    'Content-Length': `${content.length}`,
    ...(serverCloses && { Connection: 'close' }),
    ...(name !== undefined && { Server: name }),
  };

  // Collapse line breaks, since the reason phrase may be a multi-line exception message.
  const statusLine = `HTTP/1.1 ${status} ${reason.replaceAll(/[\r\n]+/g, ' ')}`;
  return {
    bytes: writeMessage(statusLine, headers, method === 'HEAD' ? NO_BYTES : content),
    closes:
      clientCloses || serverCloses || (version === 'HTTP/1.0' && connectionHeader !== 'keep-alive'),
  };
}

function badMessage(status: number, reason: string): HttpResponse {
  const headers = { 'Content-Type': 'text/html;charset=iso-8859-1' };
  const body = `<h1>Bad Message ${status}</h1><pre>reason: ${reason}</pre>`;
  return { status, reason, headers, body, closes: true };
}

function tooLong(head: string, headBytes: number): HttpResponse {
  const isInTarget = /^\S+ \S*$/.test(head.slice(0, headBytes));
  return isInTarget
    ? badMessage(414, 'URI Too Long')
    : badMessage(431, 'Request Header Fields Too Large');
}

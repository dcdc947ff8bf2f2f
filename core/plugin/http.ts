/** `quorate/plugin/http`: an HTTP server and client for programs on simulated hosts. */

import { msg } from '../base/errors/message.ts';
import type { RemoteCall } from '../simulator/host/system.ts';
import { type Listener, ProgramError, type System } from '../simulator/host/system.ts';
import { exchange, HttpFailure, type HttpResult, hostHeader } from '../stdlib/http/client.ts';
import {
  type HttpResponse,
  type HttpRequest as Received,
  serveHttp as serve,
  urlDecoded,
} from '../stdlib/http/server.ts';

/** The headers and body of a received request or response. */
export interface Content {
  /** Names are in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  /** Empty if the message has no body. */
  readonly body: Uint8Array;
  /** The body as UTF-8. */
  text(): string;
  /** Parses the body as JSON. In a route handler, invalid JSON causes a 400 response. @throws ProgramError */
  json<T = unknown>(): T;
}

/** The headers and body of a request or reply to send. */
export interface OutgoingContent {
  /** `Content-Length` is added automatically. */
  readonly headers?: Readonly<Record<string, string>>;
  /** A string is sent as UTF-8. */
  readonly body?: Uint8Array | string;
  /** Sent as JSON, instead of `body`. */
  readonly json?: unknown;
}

export interface ServerRequest extends Content {
  /** The HTTP method, such as `GET`. `HEAD` requests are handled by the `GET` route. */
  readonly method: string;
  /** The URL path, without the query string. */
  readonly path: string;
  /** The decoded path segments that the route's `:name` and `*` matched. */
  readonly params: Readonly<Record<string, string>>;
  /** The query parameters. If a name is repeated, its first value is used. */
  readonly query: ReadonlyMap<string, string>;
  /** The address of the client. */
  readonly address: string;
}

export interface Reply extends OutgoingContent {
  /** Default: 200. */
  readonly status?: number;
}

/** Maps a route such as `GET /jobs/:id` to its handler. A trailing `*` matches the rest of the path. */
export type Routes = Readonly<Record<string, (request: ServerRequest) => Reply | Promise<Reply>>>;

export interface RequestOptions extends OutgoingContent {
  /** Default: `POST` if there is a body, otherwise `GET`. */
  readonly method?: string;
  /** The timeout for each response, measured from the start of its connection. Default: 30 s. */
  readonly timeoutMs?: number;
  /** The configuration property that sets `timeoutMs`, for reports. */
  readonly timeoutKey?: string;
  /** Default: true. */
  readonly followRedirects?: boolean;
  /** Names the request for [faults at a call](docs/reference/calls.md). */
  readonly call?: RemoteCall;
  /** Returns the error to record in the call log for a response, if any. Default: the status, if it is 400 or higher. */
  readonly errorOf?: (response: ClientResponse) => string | undefined;
}

export interface ClientResponse extends Content {
  /** The HTTP status code, such as 404. */
  readonly status: number;
  /** Whether the status is in the range 200 to 299. */
  readonly ok: boolean;
}

/** Thrown when a request gets no response. */
export class HttpError extends ProgramError {
  override readonly name = 'HttpError';

  constructor(
    message: string,
    /** False if no connection was established, which means that the server cannot have processed the request. */
    readonly wasSent: boolean,
    /** True if the client gave up waiting. */
    readonly isTimeout = false,
  ) {
    super(message);
  }
}

class NotJson extends ProgramError {}

const ROUTE = /^([A-Z]+) (\/[^\s*?]*\*?)$/;
const PARAMETER_OR_PUNCTUATION = /(?<=\/):(\w+)|\W/g;
const REDIRECTS = [301, 302, 303, 307, 308];
const MAX_REDIRECTS = 20;

/**
 * Serves HTTP on a port. The first matching route handles each request. If a handler throws a
 * `ProgramError`, the response is a 500. @throws SystemError EADDRINUSE
 */
export function serveHttp(sys: System, port: number, routes: Routes): Listener {
  const table = Object.entries(routes).map(([route, handle]) => ({ ...parseRoute(route), handle }));
  return serve(sys, { port, onError: errorResponse }, async (received): Promise<HttpResponse> => {
    // Await a kernel promise, so that the kernel waits for async handlers even in an event-driven process.
    await sys.promise<void>((resolve) => resolve());
    const { method, path } = received;
    const matchingRoutes = table.filter(({ pattern }) => pattern.test(path));
    const route = matchingRoutes.find(
      (entry) => entry.method === method || (entry.method === 'GET' && method === 'HEAD'),
    );

    if (matchingRoutes.length === 0) return { status: 404, body: `no route for ${path}\n` };
    if (!route)
      return {
        status: 405,
        headers: { Allow: matchingRoutes.map((entry) => entry.method).join(', ') },
      };

    const reply = await route.handle(requestOf(received, route));
    return { status: reply.status ?? 200, ...encodeContent(reply) };
  });
}

/** Sends a request to `http://host:port/path`. Error statuses are returned, not thrown. @throws HttpError */
export async function request(
  sys: System,
  url: string,
  options: RequestOptions = {},
): Promise<ClientResponse> {
  const hasBody = options.body !== undefined || options.json !== undefined;
  let nextRequest = {
    ...options,
    method: options.method?.toUpperCase() ?? (hasBody ? 'POST' : 'GET'),
  };
  let target = parseUrl(url);
  let mayHaveRun = false;
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    const response = await send(sys, target, nextRequest, mayHaveRun);
    const { status, headers } = response;
    const location = REDIRECTS.includes(status) ? headers.get('location') : undefined;
    if (location === undefined || options.followRedirects === false) return response;
    target = parseUrl(location, target);
    const becomesGet = status === 303 || (status < 303 && nextRequest.method === 'POST');
    // The server may have executed the request before it redirected to the result.
    mayHaveRun ||= becomesGet;
    if (becomesGet)
      nextRequest = { ...nextRequest, method: 'GET', body: undefined, json: undefined };
  }

  throw new HttpError(`${url}: more than ${MAX_REDIRECTS} redirects`, true);
}

async function send(
  sys: System,
  url: URL,
  options: RequestOptions & { method: string },
  mayHaveRun: boolean,
): Promise<ClientResponse> {
  const { method, timeoutMs = 30_000, timeoutKey, errorOf } = options;
  const target = {
    host: url.hostname,
    port: Number(url.port || 80),
    path: url.pathname + url.search,
  };
  const { headers, body } = encodeContent(options);

  let wasSent = mayHaveRun;
  try {
    const answer = await exchange(sys, target, {
      method,
      body,
      timeoutMs,
      timeoutKey,
      headers: {
        Host: hostHeader(target),
        ...headers,
        'Content-Length': `${body.length}`,
        Connection: 'close',
      },
      call: options.call,
      errorOf: errorOf && ((answer) => errorOf(responseOf(answer))),
      timeoutOrigin: {
        label: `no answer from ${hostHeader(target)}`,
        description: msg`[no-answer-from] an answer from ${hostHeader(target)}`,
      },
      onOpen: () => {
        wasSent = true;
      },
    });
    return responseOf(answer);
  } catch (error) {
    if (!(error instanceof HttpFailure)) throw error;
    const isTimeout = error.kind === 'late';
    const reason = isTimeout ? `no answer in ${timeoutMs} ms` : 'closed without an answer';
    const message = error.error?.message ?? `${hostHeader(target)}: ${reason}`;
    throw new HttpError(message, wasSent, isTimeout);
  }
}

function responseOf(answer: HttpResult): ClientResponse {
  const { status } = answer;
  return { status, ok: status >= 200 && status < 300, ...contentOf(answer) };
}

function parseUrl(text: string, base?: URL): URL {
  const url = tryParseUrl(text, base);
  if (url?.protocol === 'http:') return url;
  const why =
    url?.protocol === 'https:' ? 'https is not modelled' : 'not of the form http://host:port/path';
  throw new HttpError(`${text}: ${why}`, base !== undefined);
}

/** `URL.canParse` would parse it twice, and `URL.parse` is missing from some supported runtimes. */
function tryParseUrl(text: string, base?: URL): URL | undefined {
  try {
    return new URL(text, base);
  } catch {
    return undefined;
  }
}

/**
 * Compiles a route's path to a regular expression: `:id` captures one segment, `*` captures the rest, and other
 * punctuation is escaped. `names` lists the captures in order.
 */
function parseRoute(route: string) {
  const [, method, path] = ROUTE.exec(route) ?? [];
  if (!method || !path)
    throw new TypeError(`the route \`${route}\` is not of the form \`GET /jobs/:id\``);
  const names: string[] = [];
  const source = path.replace(PARAMETER_OR_PUNCTUATION, (token, name: string | undefined) => {
    if (name === undefined && token !== '*') return `\\${token}`;
    names.push(name ?? token);
    return name ? '([^/]+)' : '(.*)';
  });
  return { method, names, pattern: new RegExp(`^${source}$`) };
}

function requestOf(
  received: Received,
  { names, pattern }: ReturnType<typeof parseRoute>,
): ServerRequest {
  const { method, path, query, address } = received;
  const [, ...parts] = pattern.exec(path)!;
  // Escape `+` before decoding, because it means a space only in a query string, not in a path.
  const decoded = parts.map((part) => urlDecoded(part.replaceAll('+', '%2B')));
  const params = Object.fromEntries(names.map((name, index) => [name, decoded[index]!]));
  return { method, path, params, query, address, ...contentOf(received) };
}

function contentOf({ headers, body }: Pick<Content, 'headers' | 'body'>): Content {
  const text = () => new TextDecoder().decode(body);
  const json = () => {
    try {
      return JSON.parse(text());
    } catch {
      // Use a fixed message, because the parser's message differs between versions of Node.
      throw new NotJson('the body is not JSON');
    }
  };
  return { headers, body, text, json };
}

function encodeContent({ headers = {}, body = '', json }: OutgoingContent) {
  const names = Object.keys(headers);
  const multilineHeader = names.find((name) => /[\r\n]/.test(`${name}${headers[name]}`));
  if (multilineHeader !== undefined)
    throw new ProgramError(`the header \`${multilineHeader}\` has a line break`);
  const needsType = json !== undefined && !names.some((name) => /^content-type$/i.test(name));
  const content = json === undefined ? body : JSON.stringify(json);
  return {
    headers: { ...(needsType && { 'Content-Type': 'application/json' }), ...headers },
    body: typeof content === 'string' ? new TextEncoder().encode(content) : content,
  };
}

function errorResponse(error: unknown): HttpResponse {
  if (!(error instanceof ProgramError)) throw error;
  return { status: error instanceof NotJson ? 400 : 500, body: `${error.message}\n` };
}

/** `HttpServer2`: serves images and edits to daemons, and pages to commands. */

import { JAVA, JavaException } from '../../../core/java/index.ts';
import {
  type Connection,
  encodeMessage,
  type HttpMessage,
  type Listener,
  MessageReader,
  type System,
  SystemError,
} from '../../../core/plugin/index.ts';
import { boundTo } from '../ipc/net-utils.ts';

const METHODS = ['GET', 'PUT', 'POST', 'DELETE'] as const;

export interface HttpRequest {
  /** `GET` also for those that have no meaning here, such as `HEAD`. */
  readonly method: (typeof METHODS)[number];
  /** Without the query: `/imagetransfer`. */
  readonly path: string;
  readonly query: ReadonlyMap<string, string>;
  /** Keys are in lower case. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: Uint8Array;
  /** Path and query as sent. */
  readonly target: string;
  /** Client address in dotted-quad form. */
  readonly address: string;
}

export interface HttpResponse {
  readonly status: number;
  /** The reason phrase: `HttpURLConnection.getResponseMessage`. */
  readonly reason?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array | string;
}

export type HttpHandler = (request: HttpRequest) => HttpResponse | Promise<HttpResponse>;

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  302: 'Found',
  307: 'Temporary Redirect',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  500: 'Server Error',
  501: 'Not Implemented',
};

const TLS_HANDSHAKE = 22;
const CONTINUE = new TextEncoder().encode('HTTP/1.1 100 Continue\r\n\r\n');

export class HttpServer {
  private readonly handlers = new Map<string, HttpHandler>();
  private others: HttpHandler = () => ({ status: 404 });
  private listener: Listener | undefined;

  constructor(
    private readonly sys: System,
    private readonly options: { readonly port: number; readonly bind?: string },
  ) {}

  /** @param path the full path: `/getJournal`, or `/webhdfs/v1/*` for all below */
  handle(path: string, handler: HttpHandler): void {
    this.handlers.set(path, handler);
  }

  /** For all paths without a handler of their own. */
  handleOthers(handler: HttpHandler): void {
    this.others = handler;
  }

  /** The port that it listens on. */
  get port(): number {
    return this.listener?.port ?? this.options.port;
  }

  /** @throws JavaException BindException, wrapped as for Jetty */
  start(): void {
    const { port } = this.options;
    const bind = boundTo(this.options.bind);
    try {
      const options = bind === undefined ? {} : { address: bind };
      this.listener = this.sys.net.listen(port, (connection) => this.accept(connection), options);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      throw new JavaException(JAVA.bind, `Port in use: ${bind ?? '0.0.0.0'}:${port}`);
    }
  }

  stop(): void {
    this.listener?.close();
    this.listener = undefined;
  }

  private accept(connection: Connection): void {
    const reader = new MessageReader({
      onHead: (headers) => {
        if (headers.get('expect')?.toLowerCase() === '100-continue') connection.write(CONTINUE);
      },
    });
    connection.onData = (bytes) => {
      const message = reader.push(bytes);
      // A client with TLS would wait for ever.
      if (reader.unfinished[0] === TLS_HANDSHAKE) connection.close();
      if (!message) return;
      const hasBody = !message.first.startsWith('HEAD ');
      const reply = (response: HttpResponse) => answer(connection, response, hasBody);
      try {
        this.serve(requestOf(message, connection.remote.address), reply);
      } catch (error) {
        if (!(error instanceof URIError)) throw error;
        reply({ status: 400 });
      }
    };
    connection.onEnd = () => connection.close();
  }

  private handlerOf(path: string): HttpHandler {
    const own = this.handlers.get(path);
    if (own) return own;
    for (const [pattern, handler] of this.handlers) {
      if (pattern.endsWith('/*') && `${path}/`.startsWith(pattern.slice(0, -1))) return handler;
    }
    return this.others;
  }

  private serve(request: HttpRequest, reply: (response: HttpResponse) => void): void {
    const handler = this.handlerOf(request.path);
    const fail = (error: unknown): void => {
      if (!(error instanceof JavaException || error instanceof SystemError)) throw error;
      reply({ status: 500, reason: error.message });
    };
    let response: HttpResponse | Promise<HttpResponse>;
    try {
      response = handler(request);
    } catch (error) {
      return fail(error);
    }
    if (!(response instanceof Promise)) return reply(response);
    response.then(reply, fail);
  }
}

/** @throws URIError for a query with an incomplete `%` */
function requestOf({ first, headers, body }: HttpMessage, address: string): HttpRequest {
  const [method, target = '/'] = first.split(' ');
  // The query may have further question marks.
  const [, path = '/', text = ''] = /^([^?]*)\??(.*)$/s.exec(target) ?? [];
  const query = new Map<string, string>();
  for (const pair of text.split('&').filter((one) => one !== '')) {
    const [, ...words] = /^([^=]*)=?(.*)$/s.exec(pair.replaceAll('+', ' ')) ?? [];
    const [name = '', value = ''] = words.map(decodeURIComponent);
    // `getParameter` returns the first value.
    if (!query.has(name)) query.set(name, value);
  }
  const known = METHODS.find((one) => one === method) ?? 'GET';
  return { method: known, path, query, headers, body, target, address };
}

function answer(connection: Connection, response: HttpResponse, hasBody: boolean): void {
  if (connection.state !== 'open') return;
  const { status, reason = REASONS[status] ?? '', headers = {}, body = '' } = response;
  const bytes = typeof body === 'string' ? new TextEncoder().encode(body) : body;
  // The reason must be one line, but exception messages may have several.
  const line = `HTTP/1.1 ${status} ${reason.replaceAll(/[\r\n]+/g, ' ')}`;
  const message = encodeMessage(line, headers, bytes);
  // The answer to `HEAD` has the length of the body, but not the body.
  connection.write(hasBody ? message : message.subarray(0, message.length - bytes.length));
  connection.close();
}

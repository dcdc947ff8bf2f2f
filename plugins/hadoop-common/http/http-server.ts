/** `HttpServer2`: a daemon's web server, which serves fsimages, edit logs and web pages. */

import {
  type Connection,
  type Listener,
  type System,
  SystemError,
} from '../../../core/plugin/index.ts';
import { msg, recordRefusal } from '../../../core/plugin/internal.ts';
import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  serveHttp,
  urlDecoded,
} from '../../../core/stdlib/http/index.ts';
import { JAVA, JavaException } from '../../../core/stdlib/java/index.ts';
import { boundTo } from '../ipc/net-utils.ts';
import { type AbsentRoutes, ignoredParameters, refusedRoute } from './absent-routes.ts';
import { hasValidTicket } from './requestor.ts';
import { policyOf, type TlsPolicy, tlsAddressOf } from './tls-ports.ts';

export type { HttpHandler, HttpRequest, HttpResponse };

interface Route {
  readonly handler: HttpHandler;
  readonly methods: readonly string[];
}

interface ServerOptions {
  readonly port: number;
  /** A second port with the same pages. */
  readonly extraPort?: number | undefined;
  readonly bind?: string;
  /** The daemon's name, for messages. */
  readonly daemon: string;
  readonly absent?: AbsentRoutes;
  /** The keytab of the authentication filter, if the real server asks for tickets. */
  readonly keytab?: string | undefined;
  readonly policy?: TlsPolicy;
}

export const ALL_METHODS = ['GET', 'PUT', 'POST', 'DELETE'];

/** YARN's response to an unsupported method or content type, where other servers send 405 or 415. */
export const REST_ERROR: HttpResponse = {
  status: 500,
  headers: { 'Content-Type': 'application/json' },
  body: '{"RemoteException":{"exception":"WebApplicationException","javaClassName":"javax.ws.rs.WebApplicationException"}}',
};

/** The 501 response to a request that the real daemon serves but Quorate does not model. */
export function refusalPage(
  sys: System,
  daemon: string,
  what: string,
  hint?: string,
): HttpResponse {
  const headers = { 'Content-Type': 'text/plain;charset=utf-8' };
  return { status: 501, headers, body: `${recordRefusal(sys, daemon, what, hint)}\n` };
}

export class HttpServer {
  private readonly handlers = new Map<string, Route>();
  private others: Route = { handler: () => ({ status: 404 }), methods: ['GET'] };
  /** The first one has the usual port. */
  private listeners: Listener[] = [];

  constructor(
    private readonly sys: System,
    private readonly options: ServerOptions,
  ) {}

  /** Registers a handler. @param path an exact path such as `/getJournal`, or a prefix such as `/webhdfs/v1/*` */
  handle(path: string, handler: HttpHandler, methods: readonly string[] = ['GET']): void {
    this.handlers.set(path, { handler, methods });
  }

  /** Registers the fallback handler for paths that match no other handler. */
  handleOthers(handler: HttpHandler, methods: readonly string[] = ['GET']): void {
    this.others = { handler, methods };
  }

  /** The port that the server listens on. */
  get port(): number {
    return this.listeners[0]?.port ?? this.options.port;
  }

  /** @throws JavaException BindException, with the message that Jetty gives it */
  start(): void {
    const { sys } = this;
    const { port, extraPort, policy } = this.options;

    const onForeignClient = this.isTlsOnly ? () => this.notePlainHttp() : undefined;
    for (const plainPort of extraPort === undefined ? [port] : [port, extraPort]) {
      this.listen(plainPort, (address) => {
        const options = { port: plainPort, address, onError: serverError, onForeignClient };
        return serveHttp(sys, options, (request) => this.serve(request));
      });
    }

    if (!policy || !policyOf(policy).includes('HTTPS')) return;
    const tls = tlsAddressOf(sys, policy);
    const accept = (connection: Connection) => this.acceptTls(connection);
    this.listen(tls.port, () =>
      sys.net.listen(tls.port, accept, tls.isLoopback ? { address: '127.0.0.1' } : {}),
    );
  }

  private listen(port: number, open: (address: string | undefined) => Listener): void {
    const bind = boundTo(this.options.bind);
    try {
      this.listeners.push(open(bind));
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      throw new JavaException(JAVA.bind, `Port in use: ${bind ?? '0.0.0.0'}:${port}`);
    }
  }

  stop(): void {
    for (const listener of this.listeners) listener.close();
    this.listeners = [];
  }

  /**
   * If true, the real server leaves the port for plain HTTP closed. It is open here, since the simulated daemons and
   * tools know no TLS. So it is missing from lists of sockets, and any other use of it makes the run UNKNOWN.
   */
  private get isTlsOnly(): boolean {
    const { policy } = this.options;
    return policy !== undefined && policyOf(policy) === 'HTTPS_ONLY';
  }

  /** The port answers a probe, but no request. */
  private acceptTls(connection: Connection): void {
    connection.onEnd = () => connection.close();
    connection.onData = () => {
      this.sys.caveat({
        notModelled: `TLS (${this.options.daemon})`,
        what: msg`[https-port-is-silent] the simulated server closes a connection to its HTTPS port at the first data`,
      });
      connection.close();
    };
  }

  private routeOf(path: string): Route {
    const own = this.handlers.get(path);
    if (own) return own;
    for (const [pattern, route] of this.handlers) {
      if (pattern.endsWith('/*') && `${path}/`.startsWith(pattern.slice(0, -1))) return route;
    }
    return this.others;
  }

  private noteMissingTicket(request: HttpRequest): void {
    const { daemon, keytab } = this.options;
    // WebHDFS authenticates its own requests.
    if (keytab === undefined || request.path.startsWith('/webhdfs/')) return;
    if (hasValidTicket(this.sys, request, keytab)) return;

    this.sys.caveat({
      notModelled: `SPNEGO (${daemon})`,
      what: msg`[page-needs-ticket] the request for ${request.path} has no valid ticket, so the real server can reject it`,
      isLenient: true,
    });
  }

  private notePlainHttp(): void {
    const { daemon, policy } = this.options;
    if (!policy || !this.isTlsOnly) return;

    this.sys.caveat({
      notModelled: `TLS (${daemon})`,
      what: msg`[page-needs-https] under ${policy.policyKey}=HTTPS_ONLY, the real server's port for plain HTTP is closed`,
    });
  }

  /** Routes a request to its handler. A `HEAD` request is passed on as `GET`. */
  private serve(request: HttpRequest): ReturnType<HttpHandler> {
    const query = request.target.slice(request.path.length);
    if (query.includes('%') && urlDecoded(query) === query) return { status: 400 };

    const { sys, options } = this;
    const { daemon, absent = { refused: '' } } = options;
    const { path } = request;
    const method = request.method === 'HEAD' ? 'GET' : request.method;
    const refused = refusedRoute(absent, method, path);
    if (refused !== undefined) return refusalPage(sys, daemon, refused);

    if (!isFromHadoop(request)) this.notePlainHttp();
    this.noteMissingTicket(request);
    for (const name of ignoredParameters(absent, path)) {
      if (!request.query.has(name)) continue;
      sys.caveat({
        notModelled: `${daemon} ?${name}`,
        what: msg`[answer-without] it is ignored, so the response is unchanged`,
      });
    }

    const { handler, methods } = this.routeOf(path);
    if (methods.includes(method)) return handler({ ...request, method });

    // Unsupported method: REST paths return YARN's error. For servlets, Hadoop's response is not modelled.
    const isRest = path.startsWith('/ws/') && ALL_METHODS.includes(method);
    return isRest ? REST_ERROR : refusalPage(sys, daemon, `${method} ${path}`);
  }
}

/** The simulated client of Hadoop's daemons and tools always states a length, and never a user agent. */
function isFromHadoop({ headers }: HttpRequest): boolean {
  return headers.has('content-length') && !headers.has('user-agent');
}

function serverError(error: unknown): HttpResponse {
  if (!(error instanceof JavaException || error instanceof SystemError)) throw error;
  return { status: 500, reason: error.message };
}

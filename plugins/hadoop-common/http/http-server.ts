/** `HttpServer2`: serves images and edits to daemons, and pages to commands. */

import {
  type HttpHandler,
  type HttpRequest,
  type HttpResponse,
  serveHttp,
  urlDecoded,
} from '../../../core/http/index.ts';
import { JAVA, JavaException } from '../../../core/java/index.ts';
import { type Listener, type System, SystemError } from '../../../core/plugin/index.ts';
import { boundTo } from '../ipc/net-utils.ts';

export type { HttpHandler, HttpRequest, HttpResponse };

const CHANGES = ['PUT', 'POST', 'DELETE'];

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
      const options = { port, address: bind, onError: serverError };
      this.listener = serveHttp(this.sys, options, (request) => this.serve(request));
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      throw new JavaException(JAVA.bind, `Port in use: ${bind ?? '0.0.0.0'}:${port}`);
    }
  }

  stop(): void {
    this.listener?.close();
    this.listener = undefined;
  }

  private handlerOf(path: string): HttpHandler {
    const own = this.handlers.get(path);
    if (own) return own;
    for (const [pattern, handler] of this.handlers) {
      if (pattern.endsWith('/*') && `${path}/`.startsWith(pattern.slice(0, -1))) return handler;
    }
    return this.others;
  }

  /** Handlers see `GET` also for methods that have no meaning here, such as `HEAD`. */
  private serve(request: HttpRequest): ReturnType<HttpHandler> {
    const query = request.target.slice(request.path.length);
    if (query.includes('%') && urlDecoded(query) === query) return { status: 400 };
    const method = CHANGES.includes(request.method) ? request.method : 'GET';
    return this.handlerOf(request.path)({ ...request, method });
  }
}

function serverError(error: unknown): HttpResponse {
  if (!(error instanceof JavaException || error instanceof SystemError)) throw error;
  return { status: 500, reason: error.message };
}

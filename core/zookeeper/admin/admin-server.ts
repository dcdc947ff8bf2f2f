/** The admin server (`JettyAdminServer`): JSON over HTTP on its own port, whatever the server's quorum role. */

import {
  type HttpRequest,
  type HttpResponse,
  serveHttp,
  urlDecoded,
} from '../../stdlib/http/index.ts';
import { httpDate, prettyJson } from '../../stdlib/java/index.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import type { AdminConfig } from '../zoo-cfg/quorum-config.ts';
import { COMMAND_NAMES, CommandCrash, runAdminCommand } from './commands.ts';
import { commandLinks, errorPage, SERVER } from './pages.ts';

/** `headBytes` is Jetty's default limit for request headers. Bodies are ignored. */
const LIMITS = { headBytes: 8192, requestBytes: 1_000_000 };

/** @throws SystemError if the port cannot be opened */
export function serveAdmin(clients: ConnectedClients, config: AdminConfig): void {
  const { address, port, commandUrl, idleTimeoutMs: idleMs } = config;
  const keepAlive = { idleMs, label: 'no request to the admin server', key: 'admin.idleTimeout' };
  const options = { address, port, name: SERVER, keepAlive, limits: LIMITS };
  serveHttp(clients.sys, options, (request) => answer(clients, commandUrl, request));
}

function answer(clients: ConnectedClients, base: string, request: HttpRequest): HttpResponse {
  const { method, path, query } = request;

  // As in Jetty, error responses have no `Date` header.
  const ok = (body: string, headers?: HttpResponse['headers']): HttpResponse => ({
    status: 200,
    headers: { Date: httpDate(clients.sys.clock.wall()), ...headers },
    body,
  });
  if (method === 'TRACE') return { status: 403 };

  const isCommand = path === base || path.startsWith(`${base}/`);
  if (!isCommand) return page(404, 'Not Found', path, { isCommand });
  if (method === 'OPTIONS') return ok('', { Allow: 'GET, HEAD, TRACE, OPTIONS' });
  if (method === 'PUT' || method === 'DELETE') return { status: 405 };
  if (method === 'POST') {
    return page(405, 'HTTP method POST is not supported by this URL', path, { isCommand });
  }
  if (method !== 'GET' && method !== 'HEAD') return { status: 501 };

  const name = urlDecoded(path.slice(base.length + 1));
  if (name === '') return ok(commandLinks(base, COMMAND_NAMES));

  try {
    const result = runAdminCommand(name, clients, query);
    return ok(prettyJson(result), { 'Content-Type': 'application/json' });
  } catch (error) {
    if (!(error instanceof CommandCrash)) throw error;
    const { message } = error;
    return { ...page(500, message, path, { isCommand, cause: message }), closes: true };
  }
}

function page(...about: Parameters<typeof errorPage>): HttpResponse {
  const headers = {
    'Cache-Control': 'must-revalidate,no-cache,no-store',
    'Content-Type': 'text/html;charset=iso-8859-1',
  };
  return { status: about[0], headers, body: errorPage(...about) };
}

/** The control endpoint of `quorate serve`: an HTTP server on loopback that accepts scenario steps and queries. */

import { createServer, type ServerResponse } from 'node:http';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { ERRORS, type ErrorCode } from '../../../core/base/errors/table.ts';
import { listenOnLoopback } from '../../machine/network/loopback.ts';
import { checkAccess, createToken } from './guard.ts';
import { ControlRoutes, jsonResponse, type RouteContext, type RouteResponse } from './routes.ts';
import { WrongStep } from './step-request.ts';

export interface ControlOptions extends RouteContext {
  /** The port to listen on. 0 picks a free port. */
  readonly port: number;
  /** The user's own token, which must not be printed. Without one, the URL contains a random token. */
  readonly token: string | undefined;
}

export interface ControlServer {
  /** The base URL, such as `http://127.0.0.1:40123/TOKEN`. */
  readonly url: string;
  close(): Promise<void>;
}

/** The HTTP status for each error code. Any other `QuorateError` gets 400, and an unexpected exception gets 500. */
const STATUS: Partial<Record<ErrorCode, number>> = {
  'serve/no-token': 401,
  'serve/foreign-host': 403,
  'serve/foreign-origin': 403,
  'serve/no-such-path': 404,
  'serve/no-such-method': 405,
  'serve/ended': 410,
  'serve/too-large': 413,
  'serve/bad-type': 415,
};
const INTERNAL_ERROR = 500;
const HEADERS = { 'cache-control': 'no-store', 'x-content-type-options': 'nosniff' };

/** @throws QuorateError serve/port-in-use, serve/port-refused */
export async function startControlServer(options: ControlOptions): Promise<ControlServer> {
  const routes = new ControlRoutes(options);
  const token = options.token ?? createToken();
  const server = createServer(async (request, response) => {
    try {
      const target = checkAccess(request, port, token);
      send(response, await routes.answer(target, request));
    } catch (error) {
      send(response, errorResponse(error));
    }
  });
  const port = await listenOnLoopback(server, options.port, 'the control endpoint');

  return {
    url: `http://127.0.0.1:${port}${options.token === undefined ? `/${token}` : ''}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function errorResponse(error: unknown): RouteResponse {
  const isQuorateError = error instanceof QuorateError;
  const code = isQuorateError ? error.code : 'command-line/defect';
  const message = isQuorateError ? error.message : String(error);
  const hint = isQuorateError ? error.hint : ERRORS[code].hint;
  const answer = jsonResponse({
    error: { code, message, hint },
    ...(error instanceof WrongStep && stepErrorDetails(error)),
  });
  const status = STATUS[code] ?? (isQuorateError ? 400 : INTERNAL_ERROR);

  const headers: Record<string, string> = {};
  if (code === 'serve/no-token') headers['WWW-Authenticate'] = 'Bearer';
  if (isQuorateError && code === 'serve/no-such-method')
    headers.Allow = String(error.parameters.allowed);
  // Close the connection to avoid reading the rest of an oversized body.
  if (code === 'serve/too-large') headers.Connection = 'close';
  return { ...answer, status, headers };
}

function stepErrorDetails({ problems, text }: WrongStep) {
  return {
    problems: problems.map(({ code, message, hint, at: { line, column, length } }) => {
      return { code, message, hint, line, column, length };
    }),
    text,
  };
}

function send(response: ServerResponse, { status, type, body, headers }: RouteResponse): void {
  const bytes = Buffer.from(body);
  response.writeHead(status, {
    ...HEADERS,
    'content-type': `${type}; charset=utf-8`,
    'content-length': bytes.length,
    ...headers,
  });
  response.end(bytes);
}

/**
 * The local server of `quorate ui`: one page, and an event stream of file changes. It listens on
 * 127.0.0.1, requires the token of its link, and never serves files by path.
 */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import {
  createToken,
  isOwnHost,
  isOwnOrigin,
  matchesToken,
} from '../../../features/live/control/guard.ts';
import { listenOnLoopback } from '../../../features/machine/network/loopback.ts';
import type { LiveUpdate } from '../../../report/web/embedded.ts';

const HEADERS = {
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'content-security-policy': "frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
};
const REFUSED = 'Open the link that `quorate ui` printed when it started last.\n';

export class PageServer {
  private readonly token = createToken();
  private readonly listeners = new Set<ServerResponse>();
  private readonly server = createServer((request, response) => {
    // A failed request must not crash the server.
    this.answer(request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else end(response, 500, 'text/plain', `The page cannot be built: ${error}\n`);
    });
  });
  /** Counts updates, so that a page can catch up on changes made before it opened the event stream. */
  private version = 0;
  private latest: LiveUpdate | undefined;
  private port = 0;

  /** @param buildPage called for each request, with the URL of the event stream */
  constructor(private readonly buildPage: (changes: string) => Promise<string>) {}

  /** Returns the link. Port 0 selects a free port. @throws QuorateError serve/port-in-use, serve/port-refused */
  async open(port: number): Promise<string> {
    this.port = await listenOnLoopback(this.server, port, 'the page');
    return `http://127.0.0.1:${this.port}/?token=${this.token}`;
  }

  broadcast(update: LiveUpdate): void {
    this.version++;
    this.latest = update;
    for (const listener of this.listeners) this.send(listener);
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { headers, method = '', url = '/' } = request;
    const [pathname, ...query] = url.split('?');
    const searchParams = new URLSearchParams(query.join('?'));
    const isAdmitted =
      isOwnHost(headers, this.port) &&
      isOwnOrigin(headers, this.port) &&
      matchesToken(searchParams.get('token') ?? '', this.token);
    if (!isAdmitted) return end(response, 403, 'text/plain', REFUSED);
    if (method !== 'GET') return end(response, 405, 'text/plain', 'Only GET is supported.\n');
    if (pathname === '/changes') {
      return this.listen(response, Number(headers['last-event-id'] ?? searchParams.get('seen')));
    }
    if (pathname !== '/') return end(response, 404, 'text/plain', 'There is no such page.\n');

    const changes = `changes?token=${this.token}&seen=${this.version}`;
    end(response, 200, 'text/html', await this.buildPage(changes));
  }

  private listen(response: ServerResponse, seen: number): void {
    response.writeHead(200, { ...HEADERS, 'content-type': 'text/event-stream; charset=utf-8' });
    response.write(':\n\n');
    this.listeners.add(response);
    response.once('close', () => this.listeners.delete(response));
    if (seen !== this.version) this.send(response);
  }

  private send(listener: ServerResponse): void {
    if (this.latest)
      listener.write(`id: ${this.version}\ndata: ${JSON.stringify(this.latest)}\n\n`);
  }
}

function end(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, { ...HEADERS, 'content-type': `${type}; charset=utf-8` });
  response.end(body);
}

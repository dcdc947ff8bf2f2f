/** A local TCP port that forwards to a port of a simulated host. It listens only while the simulated port does. */

import { createServer, type Server, type Socket } from 'node:net';
import { LOOPBACK, listenOnLoopback } from '../../machine/network/loopback.ts';
import type { Endpoint, PortForward } from './endpoints.ts';

/** Delay before the next attempt, if another program took the port while it was closed. */
const RETRY_MS = 50;
// Saved before the simulation replaces the global timers.
const realSetTimeout = setTimeout;

export class PortListener {
  private readonly server: Server;
  /** The actual port, once known. */
  private localPort = 0;
  /** The wanted state. `server.listening` is the actual one. */
  private open = true;
  /** True until the result of opening the port is known. */
  private opening = false;
  private retry: NodeJS.Timeout | undefined;

  constructor(
    readonly plan: PortForward,
    accept: (socket: Socket) => void,
  ) {
    this.server = createServer({ allowHalfOpen: true, noDelay: true }, accept);
  }

  /** Opens the port. @throws QuorateError serve/port-in-use, serve/port-refused */
  async reserve(): Promise<Endpoint> {
    const { host, port, at } = this.plan;
    this.localPort = await listenOnLoopback(this.server, at, host);
    const onOpenFinished = () => {
      this.opening = false;
    };
    this.server.on('listening', onOpenFinished);
    // If reopening fails, `opening` stays set for a moment. The first `settle` after that tries again.
    this.server.removeAllListeners('error').on('error', () => {
      this.retry = realSetTimeout(onOpenFinished, RETRY_MS);
    });
    return { host, port, address: `${LOOPBACK}:${this.localPort}` };
  }

  /** Opens or closes the port; existing connections stay. Returns true once the change is complete. */
  set(open: boolean): boolean {
    this.open = open;
    return this.settle();
  }

  /** Continues a pending open or close; true if none is left. Must not be called from simulated code. */
  settle(): boolean {
    const { server, open } = this;
    if (this.localPort === 0 || this.opening) return false;
    if (open === server.listening) return true;
    this.opening = open;
    if (open) server.listen(this.localPort, LOOPBACK);
    else server.close();
    // Closing takes effect at once, whereas opening is confirmed by a later call.
    return !open;
  }

  close(): Promise<void> {
    clearTimeout(this.retry);
    this.open = false;
    return new Promise((resolve) => this.server.close(() => resolve()));
  }
}

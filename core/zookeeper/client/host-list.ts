/**
 * The order in which a client tries the servers of its connect string: shuffled once, then round
 * robin. After a whole round without a session, the client waits a second. Reconnects also get a random
 * delay, so that the clients of a dead server do not all reconnect at once.
 */

import type { Random } from '../../simulator/host/system.ts';

export interface ServerAddress {
  readonly host: string;
  readonly port: number;
}

const ROUND_DELAY_MS = 1000;
const MAX_JITTER_MS = 999;

export class HostList {
  /** Rotated so that the next server to try is first and the current server is last. */
  readonly #servers: ServerAddress[];
  readonly #random: Random;
  /** Connection attempts since a session was last established. The very first attempt does not count. */
  #attempts = -1;
  #keepsCurrent = false;

  constructor(servers: readonly ServerAddress[], random: Random) {
    this.#servers = [...random.shuffle(servers)];
    this.#random = random;
  }

  /** The share of the session time-out that one server gets to respond. */
  shareOf(timeoutMs: number): number {
    return Math.trunc(timeoutMs / this.#servers.length);
  }

  /** The server for the next connection, and the delay before it. */
  next(isReconnect: boolean): { readonly server: ServerAddress; readonly delayMs: number } {
    const moves = !this.#keepsCurrent;
    this.#keepsCurrent = false;
    if (moves) this.advance();
    const isRoundOver = moves && this.#attempts > 0 && this.#attempts % this.#servers.length === 0;
    const jitterMs = isReconnect ? this.#random.int(0, MAX_JITTER_MS) : 0;
    const server = this.#servers.at(-1) as ServerAddress;
    return { server, delayMs: jitterMs + (isRoundOver ? ROUND_DELAY_MS : 0) };
  }

  /** Moves to the next server without a delay. Also used to probe for a read-write server. */
  advance(): ServerAddress {
    const server = this.#servers.shift() as ServerAddress;
    this.#servers.push(server);
    this.#attempts++;
    return server;
  }

  /** Makes the next connection go to the server that {@link advance} returned last. */
  keepCurrent(): void {
    this.#keepsCurrent = true;
  }

  connected(): void {
    this.#attempts = 0;
  }
}

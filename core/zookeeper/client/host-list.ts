/**
 * The order in which a client tries the servers of its connect string: shuffled once, then in turn.
 * After a whole round without a session it rests a second. Once it has had a connection, it also
 * waits a random time before each attempt, so that the clients of a dead server spread out.
 */

import type { Random } from '../../machine/system.ts';

export interface ServerAddress {
  readonly host: string;
  readonly port: number;
}

const ROUND_REST_MS = 1000;
const SPREAD_MAX_MS = 999;

export class HostList {
  /** The next server is first, the present one last. */
  readonly #line: ServerAddress[];
  readonly #random: Random;
  /** Turns since the last session. The very first turn does not count. */
  #turns = -1;
  #staysHere = false;

  constructor(servers: readonly ServerAddress[], random: Random) {
    this.#line = [...random.shuffle(servers)];
    this.#random = random;
  }

  /** Time for one server to respond. */
  shareOf(timeoutMs: number): number {
    return Math.trunc(timeoutMs / this.#line.length);
  }

  /** The server for the next connection, and the delay before it. */
  next(isReconnect: boolean): { readonly server: ServerAddress; readonly delayMs: number } {
    const moves = !this.#staysHere;
    this.#staysHere = false;
    if (moves) this.advance();
    const isRoundOver = moves && this.#turns > 0 && this.#turns % this.#line.length === 0;
    const spreadMs = isReconnect ? this.#random.int(0, SPREAD_MAX_MS) : 0;
    const server = this.#line.at(-1) as ServerAddress;
    return { server, delayMs: spreadMs + (isRoundOver ? ROUND_REST_MS : 0) };
  }

  /** The next server without a delay, for a question that needs no session. */
  advance(): ServerAddress {
    const server = this.#line.shift() as ServerAddress;
    this.#line.push(server);
    this.#turns++;
    return server;
  }

  /** The server from {@link advance} is to get the next connection. */
  found(): void {
    this.#staysHere = true;
  }

  connected(): void {
    this.#turns = 0;
  }
}

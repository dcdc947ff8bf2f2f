/** The interface through which the server and its reports use a client connection. */

import type { Connection, SocketAddress } from '../../simulator/host/system.ts';
import type { JuteWriter } from '../protocol/jute.ts';
import type { Id } from '../protocol/records.ts';
import type { ServerWatcher } from '../tree/watches.ts';
import type { ConnectionStats } from './server-stats.ts';

export interface ConnectedClient extends ServerWatcher {
  /** The session id, or 0n until the session is established. */
  session: bigint;
  readonly timeoutMs: number;
  readonly tcp: Connection;
  readonly remote: SocketAddress;
  /** Whether the client connected to the TLS port. `cons` and `stat` list only the clients of the queried port. */
  readonly isSecure: boolean;
  /** The authenticated ids. Every client has at least its IP address. */
  readonly ids: readonly Id[];
  stats: ConnectionStats;
  /** Requests that are not answered yet. */
  outstanding: number;
  /** Answers the handshake. An invalid session gets a time-out of 0, and the connection closes. */
  established(valid: boolean): void;
  /** Sends one frame; `body` writes what follows the reply header. */
  reply(xid: number, zxid: bigint, err: number, body?: (output: JuteWriter) => void): void;
  /** Like {@link reply}, and counted in the metric `response_bytes`. */
  respond(xid: number, zxid: bigint, err: number, body?: (output: JuteWriter) => void): void;
  close(): void;
}

/**
 * The connection to one peer's election port. Only the newest vote matters, so there is no queue:
 * that vote is resent on each new connection, because the previous connection may have lost it.
 */

import type { Connection } from '../../simulator/host/system.ts';
import { Deframer, withLengthPrefix } from './messages.ts';

export class PeerChannel {
  /** `unused`: no vote or connection yet. `pending`: a vote waits for a connection. */
  state: 'unused' | 'pending' | 'sent' = 'unused';
  /** A connection that is being opened. */
  attempt: Connection | undefined;
  /** The `host:port` from the peer's handshake. Used if the peer is not in any known membership. */
  advertisedAddress: string | undefined;
  private link: Connection | undefined;
  private vote: Uint8Array | undefined;

  constructor(private readonly receive: (payload: Uint8Array) => void) {}

  get needsConnection(): boolean {
    return !this.link && !this.attempt;
  }

  send(payload: Uint8Array): void {
    this.vote = withLengthPrefix(payload);
    this.link?.write(this.vote);
    this.state = this.link ? 'sent' : 'pending';
  }

  /** Replaces the connection. @param first bytes that were received after the handshake */
  use(connection: Connection, first: Uint8Array = new Uint8Array(0)): void {
    this.disconnect();
    this.link = connection;
    this.state = 'sent';

    const deframer = new Deframer();
    const end = () => this.disconnect(connection);

    const feed = (bytes: Uint8Array) => {
      const payloads = deframer.push(bytes);
      if (payloads === 'invalid') end();
      else for (const payload of payloads) this.receive(payload);
    };

    connection.onData = feed;
    connection.onEnd = end;
    connection.onError = end;
    if (this.vote) connection.write(this.vote);
    feed(first);
  }

  disconnect(connection = this.link): void {
    connection?.close();
    if (this.link === connection) this.link = undefined;
  }
}

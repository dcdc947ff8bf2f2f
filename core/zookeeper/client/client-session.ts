/**
 * A client's session across connections. A session created by a read-only server is never resumed,
 * because the rest of the ensemble does not know about it.
 */
import type { ConnectRequest, ConnectResponse } from '../protocol/records.ts';

/** The credentials with which another client instance can resume a session. */
export interface SessionTicket {
  /** The session ID. */
  readonly id: bigint;
  /** The password that the server assigned to the session. */
  readonly password: Uint8Array;
}

export class ClientSession {
  id = 0n;
  password: Uint8Array = new Uint8Array(16);
  lastZxid = 0n;
  timeoutMs: number;
  private seenReadWrite = false;
  /** The session id that a server assigned most recently. */
  private lastAssignedId = 0n;

  /** @param readOnly whether the client accepts a read-only server, which has no quorum */
  constructor(
    readonly requestedTimeoutMs: number,
    private readonly readOnly: boolean,
    ticket: SessionTicket | undefined,
  ) {
    this.timeoutMs = requestedTimeoutMs;
    if (!ticket) return;
    this.id = ticket.id;
    this.password = ticket.password;
    this.seenReadWrite = true;
  }

  request(): ConnectRequest {
    return {
      protocolVersion: 0,
      lastZxidSeen: this.lastZxid,
      timeoutMs: this.requestedTimeoutMs,
      sessionId: this.seenReadWrite ? this.id : 0n,
      password: this.password,
      readOnly: this.readOnly,
    };
  }

  /** Stores the server's connect response. Returns true if the session is new to this client. */
  accept({ sessionId, password, timeoutMs, readOnly }: ConnectResponse): boolean {
    const isNew = sessionId !== this.lastAssignedId;
    this.lastAssignedId = sessionId;
    this.id = sessionId;
    this.password = Uint8Array.from(password);
    this.timeoutMs = timeoutMs;
    if (!readOnly) this.seenReadWrite = true;
    return isNew;
  }
}

/**
 * A client's session across connections. The ensemble does not know a session that a read-only
 * server created, so the client does not try to resume it.
 */
import type { ConnectRequest, ConnectResponse } from '../protocol/records.ts';

/** Data to continue the session of another handle. */
export interface SessionTicket {
  readonly id: bigint;
  readonly password: Uint8Array;
}

export class ClientSession {
  id = 0n;
  password: Uint8Array = new Uint8Array(16);
  lastZxid = 0n;
  timeoutMs: number;
  private seenReadWrite = false;
  /** The last session id from a server. */
  private lastAssignedId = 0n;

  /** @param readOnly whether a server without a quorum is acceptable */
  constructor(
    private readonly requestedTimeoutMs: number,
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

  /** Stores the server's response. Returns true if the session is new for this handle. */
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

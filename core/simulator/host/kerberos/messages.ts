/**
 * The messages between clients and the KDC, one line of JSON each. Nothing is encrypted: keys are
 * compared as strings.
 */

export const KDC_PORT = 88;
/** How far the clocks of two hosts may differ (`clockskew`). */
export const MAX_SKEW_MS = 300_000;

/** A ticket for one service. The service accepts it only if it has the same `key`. */
export interface ServiceTicket {
  /** A principal, such as `alice@LAB`. */
  readonly client: string;
  /** `nn/m1@LAB`, or `krbtgt/LAB@LAB` for the KDC itself. */
  readonly server: string;
  readonly startsMs: number;
  readonly endsMs: number;
  /** `kinit -R` can renew the ticket until this time. */
  readonly renewUntilMs?: number;
  readonly kvno: number;
  readonly key: string;
}

export interface KdcRequest {
  /** Set only in the initial request. Later requests identify the client by `ticket`. */
  readonly client?: string;
  readonly server: string;
  /** The client's time. MIT's tools omit it, because they compensate for their skew from the KDC. */
  readonly nowMs?: number;
  readonly ticket?: ServiceTicket;
  readonly renews?: true;
  readonly lifetimeMs?: number;
  readonly renewableMs?: number;
}

export type KdcReply =
  /** `sealedWith` is the client's key, which a real KDC would use to encrypt the reply. */
  { readonly ticket: ServiceTicket; readonly sealedWith: string } | { readonly error: KdcError };

export type KdcError = keyof typeof KDC_ERRORS;

/** The message for each KDC error, first as the MIT Kerberos tools print it, then as Java does. */
export const KDC_ERRORS = {
  CLIENT_EXPIRED: [
    "Client's entry in database has expired",
    "Client's entry in database has expired (1) - CLIENT EXPIRED",
  ],
  CLIENT_NOT_FOUND: [
    "Client '%' not found in Kerberos database",
    'Client not found in Kerberos database (6) - CLIENT_NOT_FOUND',
  ],
  SERVER_NOT_FOUND: [
    'Server % not found in Kerberos database',
    'Server not found in Kerberos database (7) - LOOKING_UP_SERVER',
  ],
  CANNOT_RENEW: [
    "KDC can't fulfill requested option",
    'KDC cannot accommodate requested option (13)',
  ],
  CLIENT_REVOKED: [
    "Client's credentials have been revoked",
    'Clients credentials have been revoked (18) - CLIENT LOCKED OUT',
  ],
  WRONG_KEY: [
    'Decrypt integrity check failed',
    'Integrity check on decrypted field failed (31) - PROCESS_TGS',
  ],
  TICKET_EXPIRED: ['Ticket expired', 'Ticket expired (32) - PROCESS_TGS'],
  NO_DATABASE: [
    'Generic error (see e-text)',
    'Generic error (description in e-text) (60) - LOOKING_UP_CLIENT',
  ],
  CLOCK_SKEW: ['Clock skew too great', 'Clock skew too great (37) - PROCESS_TGS'],
} as const;

export function encodeKdcMessage(message: KdcRequest | KdcReply): string {
  return `${JSON.stringify(message)}\n`;
}

export class KdcMessageReader<M> {
  private readonly decoder = new TextDecoder();
  private text = '';

  /** Returns the message, undefined while it is incomplete, or null if the data is malformed. */
  push(bytes: Uint8Array): M | null | undefined {
    this.text += this.decoder.decode(bytes, { stream: true });
    const end = this.text.indexOf('\n');
    if (end < 0) return /^[^{]/.test(this.text) ? null : undefined;
    try {
      const message: unknown = JSON.parse(this.text.slice(0, end));
      return typeof message === 'object' ? (message as M | null) : null;
    } catch {
      return null;
    }
  }
}

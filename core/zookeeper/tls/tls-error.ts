/** Errors of a TLS handshake. */

import { SystemError } from '../../simulator/host/system.ts';

/** The TLS alert that one side sends when it aborts the handshake. */
export type Alert =
  'bad_certificate' | 'certificate_expired' | 'certificate_unknown' | 'handshake_failure';

/** Why a certificate is refused. */
export interface CertificateRejection {
  readonly alert: Alert;
  /** The message of the `SSLHandshakeException`. */
  readonly message: string;
  /** The messages of the chained Java exceptions (`Caused by`). */
  readonly causes: readonly string[];
}

export class TlsError extends SystemError {
  /** @param exception the text of the Java exception, with one cause per line */
  constructor(
    subject: string,
    readonly exception: string,
    /** The other side does not speak TLS. */
    readonly isPlain = false,
  ) {
    super('ECONNRESET', subject);
    this.message = exception;
  }

  /** Whether the local key store or trust store failed to load. */
  get isSetup(): boolean {
    return /^(org\.apache\.zookeeper|java\.lang\.Ill)/.test(this.exception);
  }

  /** Whether the peer closed the connection during the handshake without sending an alert. */
  get isEnd(): boolean {
    return this.exception.endsWith(HANDSHAKE_TERMINATED);
  }

  /** The exception without its causes. */
  get why(): string {
    return this.exception.split('\n')[0]!;
  }
}

/** The exception message when the peer closes the connection during the handshake. */
export const HANDSHAKE_TERMINATED = 'Remote host terminated the handshake';
export const HANDSHAKE_EXCEPTION = 'javax.net.ssl.SSLHandshakeException: ';

export function formatHandshakeException({ message, causes }: CertificateRejection): string {
  return [`${HANDSHAKE_EXCEPTION}${message}`, ...causes].join('\nCaused by: ');
}

/** Returns the log's wording for a failed connection: `secure channel` after a key store error, else `channel`. */
export function describeFailedChannel(error: SystemError): string {
  return error instanceof TlsError && error.isSetup ? 'secure channel' : 'channel';
}

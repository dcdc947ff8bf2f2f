/**
 * Terminates TLS for real clients on one port, and passes the client's identity to the simulated
 * server. Plaintext clients are forwarded unchanged, for the server to accept or reject.
 */

import type { Socket } from 'node:net';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import { encodeMessage, HANDSHAKE, type TlsMessage } from '../../../core/zookeeper/tls/messages.ts';
import { PKIX_NO_PATH, PKIX_NOT_VALID } from '../../../core/zookeeper/tls/trust.ts';
import type { TlsPort } from './tls-port.ts';
import { secureContextOptions } from './tls-port.ts';

export interface TlsTerminatorHandlers {
  /** Called when a client has connected. `first` must reach the server ahead of the client's own data. */
  open(socket: Socket, first?: Uint8Array): void;
  /** Called when a TLS handshake has failed. */
  fail(from: number, why: Uint8Array): void;
}

export class TlsTerminator {
  private readonly server: Server;

  constructor(
    { identity, ca, clientAuth, versions }: TlsPort,
    private readonly handlers: TlsTerminatorHandlers,
  ) {
    this.server = createServer({
      ...secureContextOptions(identity),
      ca: [...ca],
      minVersion: versions[0],
      maxVersion: versions[1],
      requestCert: clientAuth !== 'none',
      rejectUnauthorized: clientAuth === 'need',
      allowHalfOpen: true,
      noDelay: true,
    });

    this.server.on('secureConnection', (socket: TLSSocket) => {
      const certificate = socket.authorized ? socket.getPeerX509Certificate()?.raw : undefined;
      const chain = certificate ? [certificate.toString('base64')] : [];
      handlers.open(socket, message({ chain }));
    });
    this.server.on('tlsClientError', (error: Error, socket: TLSSocket) => {
      const failure = javaMessage(String(socket.authorizationError ?? error.message));
      handlers.fail(socket.remotePort ?? 0, message({ failure }));
    });
  }

  /** Peeks at the first byte to tell TLS from plaintext. */
  accept(socket: Socket): void {
    const ignore = () => {};
    socket.on('error', ignore);
    socket.once('readable', () => {
      const firstChunk = socket.read() as Buffer | null;
      if (firstChunk === null) return socket.destroy();
      socket.off('error', ignore);
      socket.unshift(firstChunk);
      if (firstChunk[0] === HANDSHAKE) this.server.emit('connection', socket);
      else this.handlers.open(socket);
    });
  }
}

const message = (outside: NonNullable<TlsMessage['outside']>) => encodeMessage({ outside });

/** Translates an OpenSSL error to the message that Java would log. */
function javaMessage(text: string): string {
  if (/did not return a certificate/.test(text)) return 'Empty client certificate chain';
  if (/CERT_HAS_EXPIRED|NOT_YET_VALID/.test(text)) return PKIX_NOT_VALID;
  if (/SELF_SIGNED|UNABLE_TO/.test(text)) return PKIX_NO_PATH;
  const alert = /alert ([a-z ]+)/.exec(text)?.[1];
  return alert ? `Received fatal alert: ${alert.trim().replaceAll(' ', '_')}` : text;
}

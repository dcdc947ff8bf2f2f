/** TLS for clients (`NettyServerCnxnFactory`, `X509AuthenticationProvider`). */

import { msg } from '../../base/errors/message.ts';
import type { Connection } from '../../simulator/host/system.ts';
import type { Id } from '../protocol/records.ts';
import type { Certificate } from '../tls/certificate.ts';
import { SecureConnection } from '../tls/secure-connection.ts';
import type { TlsError } from '../tls/tls-error.ts';
import { type TlsContext, TlsSettings, TlsSetupError } from '../tls/tls-settings.ts';
import type { ConnectedClients } from './connected-clients.ts';

const PROVIDER = 'X509AuthenticationProvider';
const FACTORY = 'NettyServerCnxnFactory';
/** The TLS handshake time-out, which is the default of Netty's `SslHandler`. */
const HANDSHAKE_MS = 10_000;
const TIMED_OUT = 'javax.net.ssl.SSLException: handshake timed out';

export class ClientTls {
  private readonly settings: TlsSettings;

  constructor(private readonly clients: ConnectedClients) {
    const { sys, config, logger } = clients;
    const warn = (text: string) => logger.warn('X509Util', text);
    this.settings = new TlsSettings(sys, config.jvmProperties, 'zookeeper.ssl.', warn);
  }

  /** Loads the key and trust stores once at start-up, and logs an error if that fails. */
  check(): void {
    const { config, sys, logger } = this.clients;
    try {
      new TlsSettings(sys, config.jvmProperties, 'zookeeper.ssl.').get();
    } catch (error) {
      if (!(error instanceof TlsSetupError)) throw error;
      const [, ...causes] = error.message.split('\nCaused by: ');
      const what = causes[0]?.includes('KeyManager') ? 'key' : 'trust';
      if (causes.length > 0) {
        logger.error(PROVIDER, `Failed to create ${what} manager`, causes.join('\nCaused by: '));
      }
    }
  }

  /** @param accept receives the connection after the handshake, and the client's authenticated ids */
  begin(
    tcp: Connection,
    allowsPlain: boolean,
    accept: (secured: Connection, ids: readonly Id[]) => void,
  ): void {
    const context = this.contextFor(tcp);
    if (context === undefined) return tcp.close();

    const { sys } = this.clients;
    const role = { context: () => context, allowsPlain, nowMs: () => sys.clock.wall() };
    const secured = new SecureConnection(tcp, role);
    secured.limitHandshake(sys, HANDSHAKE_MS, TIMED_OUT, {
      label: 'no TLS handshake from a client',
      description: msg`[awaits-client-tls] a TLS handshake from a client`,
    });
    secured.onOpen = () => accept(secured, this.idsOf(secured.peer[0]));
    secured.onFailure = (error) => this.failed(error);
  }

  private contextFor({ local, remote }: Connection): TlsContext | undefined {
    try {
      return this.settings.get();
    } catch (error) {
      if (!(error instanceof TlsSetupError)) throw error;
      const ends = `L:/${local.address}:${local.port} - R:/${remote.address}:${remote.port}`;
      const text = `Failed to initialize a channel. Closing: [${ends}]`;
      this.clients.logger.warn('ChannelInitializer', text, error.message);
      return undefined;
    }
  }

  private failed({ exception, why }: TlsError): void {
    const { logger, metrics } = this.clients;
    metrics.unsuccessful_handshake.add();
    logger.error(FACTORY, 'Unsuccessful handshake with session 0x0');
    const cause = `io.netty.handler.codec.DecoderException: ${why}\nCaused by: ${exception}`;
    logger.warn(FACTORY, 'Exception caught', cause);
  }

  private idsOf(certificate: Certificate | undefined): readonly Id[] {
    const { logger, config } = this.clients;
    if (certificate === undefined || config.auth.x509 === undefined) return [];
    const id = certificate.subject;
    const isSuper = id === config.auth.x509.superUser;
    if (isSuper) logger.info(PROVIDER, `Authenticated Id '${id}' as super user`);
    logger.info(PROVIDER, `Authenticated Id '${id}' for Scheme 'x509'`);
    return [...(isSuper ? [{ scheme: 'super', id: '' }] : []), { scheme: 'x509', id }];
  }
}

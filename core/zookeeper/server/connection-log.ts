/** Log messages about client connections, as in `NIOServerCnxn` and `ZooKeeperServer`. */

import { hexId } from '../../stdlib/java/index.ts';
import { decodeUtf8, JuteError } from '../protocol/jute.ts';
import type { Id } from '../protocol/records.ts';
import type { Logger } from './logger.ts';
import { javaException } from './request-log.ts';

export class ConnectionLog {
  /** The client's address as Java prints it, such as `/10.0.0.1:40322`. */
  private readonly remote: string;

  constructor(
    private readonly logger: Logger,
    private readonly peer: { readonly address: string; readonly port: number },
  ) {
    this.remote = `/${peer.address}:${peer.port}`;
  }

  badLength(session: bigint, length: number, limit: number): void {
    const what = `A message from ${this.remote} with advertised length of ${length}`;
    const why = 'is either a malformed message or too large to process';
    const bound = `(length is greater than jute.maxbuffer=${limit})`;
    this.closing(session, new JuteError(`Len error. ${what} ${why} ${bound}`));
  }

  notRunning(session: bigint): void {
    this.closing(session, new JuteError('ZooKeeperServer not running'));
  }

  closing(session: bigint, error: JuteError): void {
    this.logger.warn(
      'NIOServerCnxn',
      `Close of session ${hexId(session)}\n${javaException(error)}`,
    );
  }

  oldClient(): void {
    const what = `Connection request from old client ${this.remote}`;
    this.logger.warn('ZooKeeperServer', `${what}; will be dropped if server is in r-o mode`);
  }

  zxidAhead(seen: bigint, ours: bigint): void {
    const what = `Refusing session request for client ${this.remote} as it has seen zxid ${hexId(seen)}`;
    const why = `our last zxid is ${hexId(ours)} client must try another server`;
    this.logger.info('ZooKeeperServer', `${what} ${why}`);
  }

  wrongPassword(session: bigint): void {
    const text = `Incorrect password from ${this.remote} for session ${hexId(session)}`;
    this.logger.warn('ZooKeeperServer', text);
  }

  invalidSession(session: bigint): void {
    const text = `Invalid session ${hexId(session)} for client ${this.remote}, probably expired`;
    this.logger.info('ZooKeeperServer', text);
  }

  authPacket(): void {
    this.logger.info('ZooKeeperServer', `got auth packet ${this.remote}`);
  }

  authenticated(session: bigint, scheme: string): void {
    const text = `auth success for scheme ${scheme} and address ${this.remote}`;
    this.logger.info('ZooKeeperServer', `Session ${hexId(session)}: ${text}`);
  }

  loggedIn(session: bigint, user: string): void {
    const text = `adding SASL authorization for authorizationID: ${user}`;
    this.logger.info('ZooKeeperServer', `Session ${hexId(session)}: ${text}`);
  }

  superUser(session: bigint, user: string): void {
    const text = `Authenticated Id '${user}' as super user`;
    this.logger.info('ZooKeeperServer', `Session ${hexId(session)}: ${text}`);
  }

  loginFailed(why: string): void {
    const text = `Client ${this.remote} failed to SASL authenticate: {}`;
    this.logger.warn('ZooKeeperServer', text, `javax.security.sasl.SaslException: ${why}`);
  }

  notLoggedIn(ids: readonly Id[], wanted: readonly string[]): void {
    const [has, needs] = [ids.map(({ scheme }) => scheme), wanted].map((all) => all.join(', '));
    const text = `Client authentication scheme(s) [${has}] does not match with any of the expected authentication scheme [${needs}], closing session.`;
    this.logger.error('AuthenticationHelper', text);
  }

  noLogin(): void {
    const why = 'cnxn object did not initialize its saslServer properly.';
    this.logger.error('ZooKeeperServer', `cnxn.saslServer is null: ${why}`);
  }

  wrongEnsemble(name: Uint8Array): void {
    const text = `Unexpected ensemble name: ensemble name: ${decodeUtf8(name)} client ip: ${this.peer.address}`;
    this.logger.warn('EnsembleAuthenticationProvider', text);
  }

  /** Logs a failed authentication. `schemes` lists the schemes that the server supports. */
  authFailed(scheme: string | null, schemes: readonly string[]): void {
    const text =
      scheme !== null && schemes.includes(scheme)
        ? `Authentication failed for scheme: ${scheme}`
        : `No authentication provider for scheme: ${scheme} has ${schemes.join(' ')} `;
    this.logger.warn('ZooKeeperServer', text);
  }
}

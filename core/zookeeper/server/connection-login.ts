/** The server's side of the SASL login on one connection, and the enforcement of authentication. */

import { javaBoolean } from '../../stdlib/java/index.ts';
import { Code } from '../protocol/codes.ts';
import type { Id } from '../protocol/records.ts';
import { SaslError } from '../sasl/mechanism.ts';
import type { SaslServer } from '../sasl/server-login.ts';
import type { ConnectedClients } from './connected-clients.ts';
import type { ConnectionLog } from './connection-log.ts';

const SUPER_USER = /^zookeeper\.superUser(\.|$)/;

interface SaslReply {
  readonly token: Uint8Array | null;
  /** The ids that this token authenticates. */
  readonly ids: readonly Id[];
}

const EMPTY_REPLY: SaslReply = { token: null, ids: [] };

export class ConnectionLogin {
  private readonly server: SaslServer | undefined;

  constructor(
    private readonly clients: ConnectedClients,
    private readonly log: ConnectionLog,
  ) {
    this.server = clients.login?.begin();
  }

  /** @returns the reply to a SASL token, or an error code after which the connection is closed */
  answer(token: Uint8Array, session: bigint): SaslReply | number {
    const { server } = this;
    if (!server) {
      this.log.noLogin();
      return EMPTY_REPLY;
    }

    try {
      const answer = server.answer(token) ?? null;
      if (!server.isComplete) return { token: answer, ids: [] };
      this.log.loggedIn(session, server.user);
      return { token: answer, ids: this.idsOf(server.user, session) };
    } catch (error) {
      if (!(error instanceof SaslError)) throw error;
      const { auth, jvmProperties } = this.clients.config;
      this.log.loginFailed(error.message);
      if (auth.enforced.includes('sasl')) return Code.sessionClosedRequireSaslAuth;
      const keeps = javaBoolean(jvmProperties.get('zookeeper.allowSaslFailedClients'));
      return keeps ? EMPTY_REPLY : Code.authFailed;
    }
  }

  /** @returns an error code if the client has none of the enforced schemes */
  checkEnforcedSchemes(ids: readonly Id[]): number | undefined {
    const { enforced } = this.clients.config.auth;
    if (enforced.length === 0 || ids.some(({ scheme }) => enforced.includes(scheme))) return;
    this.log.notLoggedIn(ids, enforced);
    return Code.sessionClosedRequireSaslAuth;
  }

  private idsOf(user: string, session: bigint): readonly Id[] {
    const id = { scheme: 'sasl', id: user };
    const isSuper = [...this.clients.config.jvmProperties].some(
      ([key, value]) => SUPER_USER.test(key) && value === user,
    );
    if (!isSuper) return [id];
    this.log.superUser(session, user);
    return [id, { scheme: 'super', id: '' }];
  }
}

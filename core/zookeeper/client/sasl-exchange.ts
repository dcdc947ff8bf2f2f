/** A client's SASL login on each of its connections. Requests wait until it has finished. */

import { ownProperties } from '../../simulator/host/process/java-properties.ts';
import type { System } from '../../simulator/host/system.ts';
import { digestRefusal, refusesDigest } from '../fips-mode.ts';
import { Code } from '../protocol/codes.ts';
import type { JuteReader, JuteWriter } from '../protocol/jute.ts';
import { KeeperState, Op } from '../protocol/opcodes.ts';
import type { ReplyHeader } from '../protocol/records.ts';
import { SaslToken } from '../protocol/requests.ts';
import { clientLogin, loginContextOf, type SaslClient } from '../sasl/client-login.ts';
import { JaasError } from '../sasl/jaas.ts';
import { checkKerberosLogin } from '../sasl/kerberos-notes.ts';
import { LoginError } from '../sasl/login.ts';
import { traceOf } from '../trace.ts';
import type { EventThread } from './event-thread.ts';
import { sessionEvent } from './events.ts';
import type { ClientOptions } from './options.ts';
import type { ClientPacket } from './packets.ts';

interface Handlers {
  send(packet: Pick<ClientPacket, 'type' | 'write'>): void;
  /** The login succeeded, so queued requests can be sent. */
  accepted(): void;
  /** The server or the client's own FIPS mode refuses the login. */
  refused(): void;
}

export class SaslExchange {
  isRunning = false;
  #client: SaslClient | undefined;
  readonly #properties: ReadonlyMap<string, string>;
  readonly #logger: ClientOptions['logger'];

  constructor(
    private readonly sys: System,
    { properties, logger }: ClientOptions,
    private readonly events: EventThread,
    private readonly handlers: Handlers,
  ) {
    this.#properties = properties ?? ownProperties(sys);
    this.#logger = logger;
  }

  /** Called before each connection. Without a usable login, the client connects unauthenticated. */
  prepare(): void {
    this.isRunning = false;
    this.#client = undefined;
    try {
      this.#client = clientLogin(this.sys, this.#properties);
      if (this.#isForbidden) this.#logger?.warn('SecurityUtils', digestRefusal('Client'));
    } catch (error) {
      if (!(error instanceof LoginError || error instanceof JaasError)) throw error;
      traceOf(this.sys).observe('zookeeper/login-failed', { why: error.message });
      this.events.queueEvent(sessionEvent(KeeperState.authFailed));
    }
  }

  /** Sends the first token, once the session is established. */
  begin(): void {
    const client = this.#client;
    if (!client) return;
    if (this.#isForbidden) return this.#failInFipsMode();
    this.isRunning = true;

    // Wait for the KDC, or a short-lived client would exit before its note.
    const check = client.kerberos && checkKerberosLogin(this.sys, client.kerberos, 'log-in');
    if (!check) return this.#send(client.first);
    void check.then(() => {
      if (this.isRunning && this.#client === client) this.#send(client.first);
    });
  }

  /** @throws JuteError */
  onReply({ err }: ReplyHeader, body: JuteReader): void {
    const client = this.#client;
    const { token } = SaslToken.read(body);

    if (!client || err !== Code.ok) {
      this.isRunning = false;
      this.#logger?.error(
        'ZooKeeperSaslClient',
        `SASL authentication failed using login context '${loginContextOf(this.#properties)}'.`,
        "javax.security.sasl.SaslException: Error in authenticating with a Zookeeper Quorum member: the quorum member's saslToken is null.",
      );
      traceOf(this.sys).observe('zookeeper/login-failed', {
        why: `the server refuses ${client?.user}`,
      });
      return this.handlers.refused();
    }

    const answer = client.answer(token ?? new Uint8Array(0));
    if (answer) this.#send(answer);
    if (!client.isComplete) return;

    this.isRunning = false;
    traceOf(this.sys).observe('zookeeper/logged-in', { id: client.user });
    this.events.queueEvent(sessionEvent(KeeperState.saslAuthenticated));
    this.handlers.accepted();
  }

  get #isForbidden(): boolean {
    return (
      this.#client?.mechanism === 'DIGEST-MD5' &&
      refusesDigest(this.sys, this.#properties, 'client')
    );
  }

  #failInFipsMode(): void {
    const cause =
      "javax.security.sasl.SaslException: saslClient failed to initialize properly: it's null.";
    this.#logger?.error(
      'ClientCnxn',
      'SASL authentication with Zookeeper Quorum member failed.',
      cause,
    );
    traceOf(this.sys).observe('zookeeper/login-failed', { why: digestRefusal('Client') });
    this.handlers.refused();
  }

  #send(token: Uint8Array): void {
    const write = (output: JuteWriter) => SaslToken.write(output, { token });
    this.handlers.send({ type: Op.sasl, write });
  }
}

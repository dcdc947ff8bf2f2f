/**
 * One TCP connection of a client (`NIOServerCnxn`). It answers four-letter words, the handshake and
 * auth packets itself, and hands all other requests to the server.
 */

import type { Connection, SocketAddress } from '../../simulator/host/system.ts';
import { mutant } from '../mutants.ts';
import { Code } from '../protocol/codes.ts';
import { beginFrame, encodeFrame, endFrame } from '../protocol/frame.ts';
import { JuteError, JuteReader, type JuteWriter, NULL_FIELD } from '../protocol/jute.ts';
import { KeeperState, Op, Perm, Xid } from '../protocol/opcodes.ts';
import type { DecodedValue } from '../protocol/record.ts';
import { type Acl, ConnectRequest, ConnectResponse, type Id } from '../protocol/records.ts';
import { AuthPacket, SaslToken } from '../protocol/requests.ts';
import {
  authenticate,
  enabledAuthSchemes,
  ensembleCheck,
  isAllowed,
  mergeIds,
} from '../tree/acl.ts';
import { BEHAVIOURS } from '../version.ts';
import type { ConnectedClient } from './connected-client.ts';
import type { ConnectedClients } from './connected-clients.ts';
import { ConnectionLog } from './connection-log.ts';
import { ConnectionLogin } from './connection-login.ts';
import { decodeFourLetterWord, runFourLetterWord } from './four-letter.ts';
import { PacketReader } from './packet-reader.ts';
import { Request } from './request.ts';
import { ConnectionStats } from './server-stats.ts';
import { sessionPassword } from './session-id.ts';

const NO_PASSWORD = new Uint8Array(16);

export class ClientConnection implements ConnectedClient {
  session = 0n;
  timeoutMs = 0;
  ids: readonly Id[];
  closed = false;
  stats: ConnectionStats;
  outstanding = 0;
  readonly remote: SocketAddress;
  private readonly intake: PacketReader;
  private readonly log: ConnectionLog;
  private readonly login: ConnectionLogin;
  private initialized = false;
  private sendsReadOnly = true;
  /** Number of unanswered requests with a positive xid. */
  private unanswered = 0;

  constructor(
    private readonly clients: ConnectedClients,
    readonly tcp: Connection,
    /** The ids that the client's TLS certificate authenticates. */
    certificateIds: readonly Id[],
    readonly isSecure: boolean,
  ) {
    this.stats = new ConnectionStats(clients.sys.clock.wall());
    this.remote = tcp.remote;

    const address = tcp.isLoopback ? '127.0.0.1' : tcp.remote.address;
    this.ids = mergeIds([{ scheme: 'ip', id: address }], certificateIds);
    this.log = new ConnectionLog(clients.logger, this.remote);
    this.login = new ConnectionLogin(clients, this.log);

    const handlers = {
      frame: (bytes: Uint8Array) => this.frame(bytes),
      unreadable: (error: JuteError) => this.unreadable(error),
      badLength: (length: number) => this.badLength(length),
      firstWord: (word: number, rest: Uint8Array) => this.firstWord(word, rest),
    };
    this.intake = new PacketReader(clients.sys, tcp, handlers, clients.config.maxBufferBytes);
    tcp.onEnd = () => this.dropped();
    tcp.onError = () => this.close();
  }

  /** Sends a reply. @returns the size of the frame in bytes, excluding the length prefix */
  reply(xid: number, zxid: bigint, err: number, body?: (output: JuteWriter) => void): number {
    const { output } = this.clients;
    const frame = beginFrame(output);
    output.int(xid);
    output.long(zxid);
    output.int(err);
    body?.(output);
    endFrame(output, frame);

    const bytes = output.take();
    this.send(bytes);
    if (xid > 0 && !this.closed) this.requestAnswered();

    const size = bytes.length - 4;
    this.clients.stats.responses.add(size);
    return size;
  }

  respond(xid: number, zxid: bigint, err: number, body?: (output: JuteWriter) => void): void {
    const size = this.reply(xid, zxid, err, body);
    if (xid !== Xid.ping) this.clients.metrics.response_bytes.add(size);
  }

  send(bytes: Uint8Array): void {
    if (this.closed) return;
    this.stats.sent++;
    this.clients.stats.sent++;
    this.tcp.write(bytes);
  }

  /** Sends a watch event, unless the client may not read the node. */
  notify(type: number, path: string, acl?: readonly Acl[], zxid = -1n): void {
    const { sys } = this.clients;
    const { skipACL, auth } = this.clients.config;
    const isHidden = acl !== undefined && !skipACL && !isAllowed(acl, Perm.read, this.ids, auth);
    if (isHidden && !mutant(sys, 'tell-without-permission')) return;
    if (mutant(sys, 'watch-after-data')) return sys.soon(() => this.sendEvent(type, path, zxid));
    if (mutant(sys, 'watch-fires-twice')) this.sendEvent(type, path, zxid);
    this.sendEvent(type, path, zxid);
  }

  private sendEvent(type: number, path: string, zxid: bigint): void {
    const hasZxid = this.clients.sys.release.behaviours.includes(BEHAVIOURS.zxidInWatchEvents);
    const size = this.reply(Xid.notification, hasZxid ? zxid : -1n, Code.ok, (output) => {
      output.int(type);
      output.int(KeeperState.syncConnected);
      output.string(path);
    });
    this.clients.metrics.watch_bytes.add(size);
  }

  established(valid: boolean): void {
    if (this.closed) return;
    const response = {
      protocolVersion: 0,
      timeoutMs: valid ? this.timeoutMs : 0,
      sessionId: valid ? this.session : 0n,
      password: valid ? sessionPassword(this.session) : NO_PASSWORD,
      readOnly: this.sendsReadOnly ? (this.clients.server?.readOnly ?? false) : undefined,
    };
    this.send(encodeFrame(this.clients.output, (out) => ConnectResponse.write(out, response)));
    if (valid) return this.intake.resume();
    this.log.invalidSession(this.session);
    this.close();
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.intake.end();
    this.tcp.close();
    this.clients.forget(this);
  }

  /** Called when the client disconnects without closing its session. */
  private dropped(): void {
    if (!this.closed) this.clients.metrics.connection_drop_count.add();
    this.close();
  }

  private badLength(length: number): void {
    this.log.badLength(this.session, length, this.clients.config.maxBufferBytes);
    this.close();
  }

  private unreadable(error: JuteError): void {
    this.log.closing(this.session, error);
    this.close();
  }

  /** Handles the first four bytes. @returns false if they start a packet that this server can read */
  private firstWord(code: number, rest: Uint8Array): boolean {
    const word = decodeFourLetterWord(code, this.clients.sys);
    if (word !== undefined) {
      const answer = runFourLetterWord(word, { clients: this.clients, client: this }, rest);
      if (answer !== undefined) this.tcp.write(new TextEncoder().encode(answer));
    } else if (this.clients.server === undefined) this.log.notRunning(this.session);
    else return false;
    this.close();
    return true;
  }

  private frame(bytes: Uint8Array): void {
    if (this.closed) return;
    if (this.clients.server === undefined) return this.close();
    this.stats.received++;
    this.clients.stats.received++;
    this.clients.metrics.bytes_received_count.add(4 + bytes.length);
    this.clients.touch(this);
    if (this.initialized) this.packet(bytes);
    else
      this.handshake(
        ConnectRequest.read(new JuteReader(bytes, 0, this.clients.config.maxFieldBytes)),
      );
  }

  private handshake(request: ConnectRequest): void {
    const { server, config, metrics } = this.clients;
    if (server === undefined) return this.close();

    metrics.connection_token_deficit.add(0);
    metrics.connection_request_count.add();
    this.sendsReadOnly = request.readOnly !== undefined;
    if (!this.sendsReadOnly) this.log.oldClient();
    if (server.readOnly && request.readOnly !== true) return this.close();

    // Refuse a client that has seen a later zxid than this server has. Its reads would go back in time.
    const isAhead = request.lastZxidSeen > server.db.lastZxid;
    if (isAhead && !mutant(this.clients.sys, 'ignore-last-zxid-seen')) {
      this.clients.lastClientAhead = {
        host: this.tcp.remote.host,
        seenZxid: request.lastZxidSeen,
        expiresMs: this.clients.sys.clock.monotonic() + request.timeoutMs,
      };
      this.log.zxidAhead(request.lastZxidSeen, server.db.lastZxid);
      return this.close();
    }

    const requestedMs = Math.max(request.timeoutMs, config.minSessionTimeoutMs);
    this.timeoutMs = Math.min(requestedMs, config.maxSessionTimeoutMs);
    this.initialized = true;
    this.intake.pause();
    server.openSession(this, request.sessionId, request.password, this.log);
  }

  /** Counts a request, and stops reading from the socket while the server is overloaded. */
  private requestStarted(): void {
    this.unanswered++;
    if (this.clients.server?.isOverloaded) this.intake.throttle();
  }

  /** Counts a reply. Resumes reading unless the server is overloaded and this client has unanswered requests. */
  private requestAnswered(): void {
    this.unanswered--;
    if (this.unanswered <= 0 || !this.clients.server?.isOverloaded) this.intake.resume();
  }

  private packet(bytes: Uint8Array): void {
    const input = new JuteReader(bytes);
    const xid = input.int();
    const type = input.int();
    if (xid > 0) this.requestStarted();
    if (type === Op.sasl) return this.saslPacket(xid, SaslToken.read(input));
    if (type === Op.auth) return this.authPacket(xid, AuthPacket.read(input));
    const refusal = this.login.checkEnforcedSchemes(this.ids);
    if (refusal !== undefined) return this.refuse(xid, refusal);
    const request = new Request(this.session, xid, type, input.rest(), this.ids, this);
    this.clients.server?.submit(request);
  }

  private authPacket(xid: number, packet: AuthPacket): void {
    const { config, metrics } = this.clients;
    this.log.authPacket();
    const check = ensembleCheck(packet.scheme, packet.auth, config.auth);
    if (check !== undefined) metrics[`ensemble_auth_${check}`].add();

    if (check === 'fail') {
      this.log.wrongEnsemble(packet.auth as Uint8Array);
      return this.close();
    }

    const ids = authenticate(packet.scheme, packet.auth, config.auth);
    this.reply(xid, 0n, ids === undefined ? Code.authFailed : Code.ok);

    if (ids === undefined) {
      this.clients.stats.authFailed++;
      this.log.authFailed(packet.scheme, enabledAuthSchemes(config.auth));
      return this.close();
    }

    this.log.authenticated(this.session, packet.scheme);
    this.ids = mergeIds(this.ids, ids);
  }

  /** @throws JuteError */
  private saslPacket(xid: number, { token }: DecodedValue<typeof SaslToken>): void {
    if (token === null) throw new JuteError(NULL_FIELD);
    const answer = this.login.answer(token, this.session);
    if (typeof answer === 'number') return this.refuse(xid, answer, noToken);
    this.ids = mergeIds(this.ids, answer.ids);
    this.reply(xid, 0n, Code.ok, (output) => SaslToken.write(output, { token: answer.token }));
  }

  private refuse(xid: number, code: number, body?: (output: JuteWriter) => void): void {
    this.reply(xid, 0n, code, body);
    this.close();
  }
}

const noToken = (output: JuteWriter) => SaslToken.write(output, { token: null });

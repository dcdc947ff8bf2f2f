/**
 * The election port. Two servers keep one connection, which the one with the larger id opens: the
 * other one only knocks, with a handshake, and is called back.
 *
 * - Handshakes are read one at a time, so a silent caller holds up the others until its time-out.
 * - A caller with the server's own id is left waiting (ZOOKEEPER-2164).
 * - A port that cannot be opened is tried each second, `electionPortBindRetry` times in all.
 */

import {
  type Connection,
  type Listener,
  type System,
  SystemError,
  type Timer,
} from '../../machine/system.ts';
import { concat } from '../protocol/frame.ts';
import type { Membership } from '../quorum/membership.ts';
import type { PeerNetwork } from '../quorum/peer-network.ts';
import { javaAddress, javaError, Logger } from '../server/logger.ts';
import { channel as kindOfChannel } from '../tls/tls-error.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { Channel } from './channel.ts';
import { decodeHandshake, encodeHandshake } from './messages.ts';

const BIND_RETRY_MS = 1000;
const EXIT_UNABLE_TO_BIND = 14;

/** A connection whose handshake is not read yet. */
interface Caller {
  readonly connection: Connection;
  bytes: Uint8Array;
  isOver: boolean;
  limit?: Timer;
}

export class ElectionConnections {
  private readonly channels = new Map<number, Channel>();
  private readonly callers: Caller[] = [];
  /** Payloads for the next event, which hands them on. */
  private readonly arrived: (readonly [sid: number, payload: Uint8Array])[] = [];
  private listener: Listener | undefined;
  private retry: Timer | undefined;
  private isStopped = false;
  private readonly logger: Logger;

  /** @param receive gets all payloads, including those that this server sends to itself */
  constructor(
    private readonly sys: System,
    private readonly config: QuorumConfig,
    private readonly members: Membership,
    private readonly net: PeerNetwork,
    private readonly receive: (sid: number, payload: Uint8Array) => void,
  ) {
    this.logger = new Logger(sys);
    this.logger.thread = `QuorumConnectionThread-[myid=${members.sid}]-1`;
  }

  start(attempt = 1): void {
    const own = this.members.self;
    if (!own) return;
    const options = this.config.quorumListenOnAllIPs ? {} : { address: own.host };
    try {
      this.listener = this.net.listen(own.electionPort, (tcp) => this.called(tcp), options);
    } catch (error) {
      if (!(error instanceof SystemError)) throw error;
      const text = `Exception while listening to address ${javaAddress(this.sys, own.host, own.electionPort)}`;
      const place = 'QuorumCnxManager$Listener$ListenerHandler';
      const isUnknown = error.code === 'ENOTFOUND';
      this.logger.error(
        place,
        text,
        isUnknown ? 'java.net.SocketException: Unresolved address' : javaError(error),
      );
      const most = this.config.electionPortBindRetry;
      if (most !== 0 && attempt >= most) {
        const cure = 'Use zookeeper.electionPortBindRetry property to increase retry count.';
        this.logger.error(
          place,
          `Leaving listener thread for address ${own.host}:${own.electionPort} after ${attempt} errors. ${cure}`,
        );
        this.sys.exit(EXIT_UNABLE_TO_BIND);
      }
      this.retry = this.sys.timer(BIND_RETRY_MS, () => this.start(attempt + 1));
    }
  }

  stop(): void {
    this.isStopped = true;
    this.listener?.close();
    this.retry?.cancel();
    for (const { connection, limit } of this.callers) {
      limit?.cancel();
      connection.close();
    }
    for (const channel of this.channels.values()) {
      channel.attempt?.close();
      channel.hangUp();
    }
  }

  send(sid: number, payload: Uint8Array): void {
    if (sid === this.members.sid) return this.handOn(sid, payload);
    this.channelTo(sid).send(payload);
    this.connectTo(sid);
  }

  /** Whether at least one peer has been sent all that there is for it. */
  get isAnyoneServed(): boolean {
    return [...this.channels.values()].some(({ state }) => state === 'served');
  }

  reconnect(): void {
    for (const [sid, { state }] of this.channels) if (state !== 'unused') this.connectTo(sid);
  }

  connectTo(sid: number): void {
    if (sid === this.members.sid || this.isStopped) return;
    const channel = this.channelTo(sid);
    const [, host, port] = /^(.*):(\d+)$/.exec(this.addressOf(sid) ?? channel.saysAt ?? '') ?? [];
    if (host === undefined || !channel.needsConnection) return;
    const limit = { timeoutMs: this.config.cnxTimeoutMs, timeoutKey: 'cnxTimeout' };
    const connection = this.net.connect(host, Number(port), limit);
    channel.attempt = connection;
    connection.onError = (error) => {
      channel.attempt = undefined;

      const text = `Cannot open ${kindOfChannel(error)} to ${sid} at election address ${javaAddress(this.sys, host, Number(port))}`;
      this.logger.warn('QuorumCnxManager', text, javaError(error));
    };
    connection.onOpen = () => {
      const { sid: own, self } = this.members;
      channel.attempt = undefined;
      connection.write(encodeHandshake(own, self ? `${self.host}:${self.electionPort}` : ''));
      if (sid > own) connection.close();
      else channel.use(connection);
    };
  }

  private addressOf(sid: number): string | undefined {
    const server = this.members.member(sid);
    return server && `${server.host}:${server.electionPort}`;
  }

  private channelTo(sid: number): Channel {
    const channel = this.channels.get(sid) ?? new Channel((payload) => this.handOn(sid, payload));
    this.channels.set(sid, channel);
    return channel;
  }

  private handOn(sid: number, payload: Uint8Array): void {
    if (this.arrived.push([sid, payload]) > 1) return;
    this.sys.soon(() => {
      for (const one of this.arrived.splice(0)) if (!this.isStopped) this.receive(...one);
    });
  }

  private called(connection: Connection): void {
    const caller: Caller = { connection, bytes: new Uint8Array(0), isOver: false };
    connection.onData = (bytes) => {
      caller.bytes = concat(caller.bytes, bytes);
      this.serveCallers();
    };
    connection.onEnd = () => this.giveUp(caller);
    connection.onError = () => this.giveUp(caller);
    this.callers.push(caller);
    this.serveCallers();
  }

  private giveUp(caller: Caller): void {
    caller.isOver = true;
    this.serveCallers();
  }

  private serveCallers(): void {
    for (let caller = this.callers[0]; caller; caller = this.callers[0]) {
      const { connection, bytes } = caller;
      const read = decodeHandshake(bytes);
      if (read === undefined && !caller.isOver) {
        caller.limit ??= this.limitFor(caller);
        return;
      }
      caller.limit?.cancel();
      this.callers.shift();
      if (read === undefined || read === 'invalid') {
        connection.close();
        continue;
      }
      const { sid, addresses } = read.handshake;
      if (sid === this.members.sid) continue;
      const channel = this.channelTo(sid);
      if (sid > this.members.sid) {
        channel.use(connection, bytes.subarray(read.size));
        if (caller.isOver) channel.hangUp(connection);
      } else {
        channel.saysAt = addresses[0];
        channel.hangUp();
        connection.close();
        this.connectTo(sid);
      }
    }
  }

  private limitFor(caller: Caller): Timer {
    const { quorumCnxnTimeoutMs, tickTimeMs, syncLimit } = this.config;
    const [ms, key] =
      quorumCnxnTimeoutMs > 0
        ? [quorumCnxnTimeoutMs, 'quorumCnxnTimeoutMs']
        : [tickTimeMs * syncLimit, 'syncLimit * tickTime'];
    const origin = { label: 'no handshake on the election port', key, awaits: caller.connection };
    return this.sys.timer(ms, () => this.giveUp(caller), origin);
  }
}

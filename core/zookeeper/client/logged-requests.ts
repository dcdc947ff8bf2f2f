/** Puts a client's handshakes, requests and watch events into the call log. Pings are left out. */

import type {
  CallAttempt,
  CallOrigin,
  RemoteCall,
  SocketAddress,
  System,
} from '../../simulator/host/system.ts';
import { Code, errorCodeName } from '../protocol/codes.ts';
import { EVENT_NAMES, Op } from '../protocol/opcodes.ts';
import type { ClientPacket } from './packets.ts';

const PROTOCOL = 'zookeeper';

export class LoggedRequests {
  /** The latest attempt to open or resume the session. */
  handshake: CallAttempt | undefined;
  #server: SocketAddress | undefined;
  /** Where the client was created. It reconnects by itself, with none of the user's code on the stack. */
  readonly #origin: CallOrigin | undefined;
  readonly #sys: System;

  constructor(sys: System) {
    this.#sys = sys;
    this.#origin = sys.callOrigin();
  }

  connecting(server: SocketAddress, queued: readonly ClientPacket[]): void {
    const call = { protocol: PROTOCOL, method: 'connect', paths: () => [], origin: this.#origin };
    this.#server = server;
    this.handshake = this.#sys.logCall(call);
    this.handshake.to(server);
    for (const { attempt } of queued) attempt?.to(server);
  }

  begin(call: RemoteCall | undefined): CallAttempt | undefined {
    const attempt = call && this.#sys.logCall(call);
    if (this.#server) attempt?.to(this.#server);
    return attempt;
  }

  /** For `exists`, a missing node is an answer like any other. */
  replied({ attempt, type }: ClientPacket, err: number, zxid: bigint): void {
    if (err === Code.ok || (type === Op.exists && err === Code.noNode))
      attempt?.end('answered', '', zxid);
    else attempt?.end('error', errorCodeName(err));
  }

  /** The client itself has failed the request. */
  failed({ attempt, late }: ClientPacket, err: number): void {
    if (late) attempt?.end('timed-out');
    else attempt?.end('lost', errorCodeName(err));
  }

  timedOut(sent: readonly ClientPacket[]): void {
    this.handshake?.end('timed-out');
    for (const { attempt } of sent) attempt?.end('timed-out', errorCodeName(Code.connectionLoss));
  }

  /** @param exception with its Java class. Undefined if the connection was closed */
  connectionLost(exception = 'closed without an answer'): void {
    this.handshake?.end('lost', exception.replace(/^[\w.]+Exception: /, ''));
  }

  notified(type: number, path: string): void {
    const method = EVENT_NAMES.get(type) ?? `${type}`;
    const message = { protocol: PROTOCOL, method, paths: () => [path] };
    if (this.#server) this.#sys.logNotification(message, this.#server);
  }
}

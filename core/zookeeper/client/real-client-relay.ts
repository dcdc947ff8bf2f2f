/** Relays the connection of a real client frame by frame, and reports its session and calls as the simulated client does. */

import type { ClientRelay } from '../../simulator/host/outside/external-connections.ts';
import type { CallAttempt, Connection, RemoteCall, System } from '../../simulator/host/system.ts';
import { Code, errorCodeName } from '../protocol/codes.ts';
import { encodeFrame, FrameAssembler } from '../protocol/frame.ts';
import { JuteError, JuteReader, JuteWriter, NO_BYTES } from '../protocol/jute.ts';
import { EVENT_NAMES, Op, Xid } from '../protocol/opcodes.ts';
import { ConnectRequest, ConnectResponse, ReplyHeader, WatcherEvent } from '../protocol/records.ts';
import { HANDSHAKE } from '../tls/messages.ts';
import { traceOf } from '../trace.ts';
import { describeReceivedCall } from './calls.ts';

/** Larger than any frame that a server accepts, and smaller than any four-letter command. */
const MAX_FRAME_BYTES = 2 ** 28;

interface OpenCall {
  readonly type: number;
  readonly call: RemoteCall;
  readonly attempt: CallAttempt;
}

export class RealClientRelay implements ClientRelay {
  private readonly requests: FrameAssembler;
  private readonly replies: FrameAssembler;
  private readonly scratch = new JuteWriter();
  private readonly openCalls = new Map<number, OpenCall>();
  private handshake: { readonly attempt: CallAttempt; readonly isNew: boolean } | undefined;
  private hasSession = false;
  /** True after a four-letter command or a bad length. From then on, bytes are passed on unread. */
  private isRaw = false;
  private isFirstChunk = true;

  constructor(
    private readonly sys: System,
    private readonly connection: Connection,
    private readonly toClient: (bytes: Uint8Array) => void,
  ) {
    const badLength = (length: number) => this.passUnread(length, NO_BYTES);

    const firstWord = (word: number, rest: Uint8Array) => {
      if (word > MAX_FRAME_BYTES) this.passUnread(word, rest);
      return this.isRaw;
    };

    const onRequest = (frame: Uint8Array) => this.onRequest(frame);
    const onReply = (frame: Uint8Array) => this.onReply(frame);
    this.requests = new FrameAssembler({ frame: onRequest, badLength, firstWord }, MAX_FRAME_BYTES);
    this.replies = new FrameAssembler({ frame: onReply, badLength: () => {} }, MAX_FRAME_BYTES);
  }

  onOpen(): void {
    this.handshake?.attempt.sent(this.connection.remote);
    for (const { attempt } of this.openCalls.values()) attempt.sent(this.connection.remote);
  }

  fromClient(bytes: Uint8Array): void {
    // On a port with TLS, the gateway first sends the result of the handshake.
    const isTlsResult = this.isFirstChunk && bytes[0] === HANDSHAKE;
    this.isFirstChunk = false;
    if (this.isRaw || isTlsResult) this.connection.write(bytes);
    else this.requests.push(bytes);
  }

  fromServer(bytes: Uint8Array): void {
    if (this.isRaw) this.toClient(bytes);
    else this.replies.push(bytes);
  }

  onLost(why: string): void {
    this.handshake?.attempt.end('lost', why);
    for (const { attempt } of this.openCalls.values()) attempt.end('lost', why);
    this.openCalls.clear();
  }

  private passUnread(word: number, rest: Uint8Array): void {
    this.isRaw = true;
    this.scratch.int(word);
    this.scratch.raw(rest);
    this.connection.write(this.scratch.take());
  }

  private onRequest(frame: Uint8Array): void {
    const input = new JuteReader(frame);
    ignoringMalformed(() => (this.handshake ? this.beginCall(input) : this.beginHandshake(input)));
    this.connection.write(this.framed(frame));
  }

  private beginHandshake(input: JuteReader): void {
    const isNew = ConnectRequest.read(input).sessionId === 0n;
    const attempt = this.log({ protocol: 'zookeeper', method: 'connect', paths: () => [] });
    this.handshake = { attempt, isNew };
  }

  private beginCall(input: JuteReader): void {
    const [xid, type] = [input.int(), input.int()];
    const call = describeReceivedCall(type, input);
    if (!call) return;
    this.openCalls.set(xid, { type, call, attempt: this.log(call) });
    // A request behind one that a fault has failed is never sent, so it must not count for another fault.
    if (this.connection.state !== 'closed') this.sys.beginCall(call, this.connection);
  }

  private log(call: RemoteCall): CallAttempt {
    const { remote, state } = this.connection;
    const attempt = this.sys.logCall(call);
    if (state === 'open') attempt.sent(remote);
    else attempt.to(remote);
    return attempt;
  }

  private onReply(frame: Uint8Array): void {
    const input = new JuteReader(frame);
    ignoringMalformed(() => (this.hasSession ? this.endCall(input) : this.endHandshake(input)));
    // A fault that loses the answer has reset the connection.
    if (this.connection.state === 'closed') this.replies.end();
    else this.toClient(this.framed(frame));
  }

  private endHandshake(input: JuteReader): void {
    const { sessionId: session, timeoutMs } = ConnectResponse.read(input);
    this.hasSession = true;
    if (timeoutMs <= 0)
      return this.handshake?.attempt.end('error', errorCodeName(Code.sessionExpired));
    this.handshake?.attempt.end('answered');
    if (this.handshake?.isNew)
      traceOf(this.sys).observe('zookeeper/session-held', { session, timeoutMs });
  }

  private endCall(input: JuteReader): void {
    const { xid, err } = ReplyHeader.read(input);
    if (xid === Xid.notification) return this.logNotification(WatcherEvent.read(input));
    const open = this.openCalls.get(xid);
    if (!open) return;
    const hasSucceeded = err === Code.ok || (open.type === Op.exists && err === Code.noNode);
    if (hasSucceeded && !this.sys.endCall(open.call, this.connection)) return;
    this.openCalls.delete(xid);
    if (hasSucceeded) open.attempt.end('answered');
    else open.attempt.end('error', errorCodeName(err));
  }

  private logNotification({ type, path }: WatcherEvent): void {
    const method = EVENT_NAMES.get(type) ?? `${type}`;
    const message = { protocol: 'zookeeper', method, paths: () => [path] };
    this.sys.logNotification(message, this.connection.remote);
  }

  private framed(frame: Uint8Array): Uint8Array {
    return encodeFrame(this.scratch, (output) => output.raw(frame));
  }
}

/** The frame is passed on all the same, and the server reacts to it. */
function ignoringMalformed(read: () => void): void {
  try {
    read();
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
  }
}

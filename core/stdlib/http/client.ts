/** An HTTP client for simulated programs. It opens a new connection for each request. */

import {
  type Connection,
  ERRNO_TEXT,
  ProgramError,
  type RemoteCall,
  type System,
  type SystemError,
  type Timer,
  type TimerOrigin,
} from '../../simulator/host/system.ts';
import { type HttpMessage, MessageReader, writeMessage } from './message.ts';

export interface HttpTarget {
  readonly host: string;
  readonly port: number;
  /** Path and query. */
  readonly path: string;
}

export interface HttpCall {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** False if the response has no body, as for HEAD. */
  readonly hasAnswerBody?: boolean;
  /** The overall time-out, from connecting to the end of the response. */
  readonly timeoutMs?: number;
  /** The connect time-out. Defaults to Linux's TCP connect time-out. */
  readonly connectTimeoutMs?: number;
  /** The maximum time without receiving data. */
  readonly readTimeoutMs?: number;
  /** How the trace and failure reports name `timeoutMs`. */
  readonly timeoutOrigin?: TimerOrigin;
  /** The configuration property that sets these time-outs. Failure reports cite it. */
  readonly timeoutKey?: string;
  /** Identifies the request for call faults. */
  readonly call?: RemoteCall | undefined;
  /** Returns the error that a response stands for in the call log. Default: the status, from 400 on. */
  readonly errorOf?: ((response: HttpResult) => string | undefined) | undefined;
  readonly onOpen?: () => void;
  /** Called with the head of a `100 Continue` response. If set, the request body is sent only after that response. */
  readonly onContinue?: (head: string) => void;
}

export interface HttpResult extends HttpMessage {
  readonly status: number;
  readonly reason: string;
}

/** The request got no response. `error` is undefined after a time-out or an orderly close. */
export class HttpFailure extends ProgramError {
  constructor(
    readonly kind: 'not connected' | 'reset' | 'closed' | 'late',
    readonly error?: SystemError,
  ) {
    super(kind);
  }
}

/** Returns the value of the `Host` header, which omits port 80. */
export function hostHeader({ host, port }: HttpTarget): string {
  return port === 80 ? host : `${host}:${port}`;
}

/** Sends a request and waits for the answer. @throws HttpFailure */
export function exchange(sys: System, target: HttpTarget, request: HttpCall): Promise<HttpResult> {
  return sys.promise((resolve, reject) => {
    new Exchange(sys, target, request, { resolve, reject }).start();
  });
}

const CONTINUE_STATUS_LINE = /^\S+ 100 /;

interface Completion {
  resolve(response: HttpResult): void;
  reject(failure: HttpFailure): void;
}

/** One request and its response, on a connection of their own. */
class Exchange {
  private readonly connection: Connection;
  private readonly attempt: ReturnType<System['logCall']>;
  private readonly reader: MessageReader;
  private readonly body: Uint8Array;
  private isOpen = false;
  private deadline: Timer | undefined;
  private readTimer: Timer | undefined;

  constructor(
    private readonly sys: System,
    private readonly target: HttpTarget,
    private readonly request: HttpCall,
    private readonly completion: Completion,
  ) {
    const { method, hasAnswerBody = method !== 'HEAD', connectTimeoutMs, timeoutKey } = request;
    this.body = request.body ?? new Uint8Array(0);
    this.reader = new MessageReader({ hasBodies: hasAnswerBody, readsResponses: true });

    this.connection = sys.net.connect(target.host, target.port, {
      ...(connectTimeoutMs ? { timeoutMs: connectTimeoutMs } : {}),
      ...(timeoutKey !== undefined && { timeoutKey }),
    });
    this.attempt = sys.logCall(request.call ?? describeRequest(sys, method, target));
    this.attempt.to(this.connection.remote);
  }

  start(): void {
    const { timeoutMs, timeoutOrigin } = this.request;
    if (timeoutMs !== undefined) this.deadline = this.startTimeout(timeoutMs, timeoutOrigin);

    this.connection.onOpen = () => this.sendRequest();
    this.connection.onData = (bytes) => this.receive(bytes);
    this.connection.onEnd = () => this.receiveEnd();
    this.connection.onError = (error) => this.fail(this.isOpen ? 'reset' : 'not connected', error);
  }

  private sendRequest(): void {
    const { request, connection } = this;
    this.isOpen = true;
    request.onOpen?.();
    this.attempt.sent(connection.remote);
    if (request.call) this.sys.beginCall(request.call, connection);

    const requestLine = `${request.method} ${this.target.path} HTTP/1.1`;
    const initialBody = request.onContinue ? new Uint8Array(0) : this.body;
    connection.write(writeMessage(requestLine, request.headers, initialBody));
    this.waitForBytes();
  }

  private receive(bytes: Uint8Array): void {
    let message = this.reader.push(bytes);
    if (message !== undefined && CONTINUE_STATUS_LINE.test(message.first)) {
      this.request.onContinue?.(message.head);
      this.connection.write(this.body);
      message = this.reader.push(new Uint8Array(0));
    }

    if (message === undefined) this.waitForBytes();
    else this.finish(message);
  }

  private receiveEnd(): void {
    const message = this.reader.end();
    if (message === undefined) this.fail('closed');
    else this.finish(message);
  }

  private waitForBytes(): void {
    const { readTimeoutMs } = this.request;
    this.readTimer?.cancel();
    if (!readTimeoutMs) return;

    const label = `no answer from http://${hostHeader(this.target)}`;
    this.readTimer = this.startTimeout(readTimeoutMs, { label });
  }

  private startTimeout(delayMs: number, origin: TimerOrigin | undefined): Timer {
    const key = this.request.timeoutKey;
    const fullOrigin = origin && { ...origin, awaits: this.connection, ...(key && { key }) };
    return this.sys.timer(delayMs, () => this.fail('late'), fullOrigin);
  }

  private finish(message: HttpMessage): void {
    const { call, errorOf = errorOfStatus } = this.request;
    const [, status = '0', ...reason] = message.first.split(' ');
    if (call && status.startsWith('2') && !this.sys.endCall(call, this.connection)) return;

    const response = { ...message, status: Number(status), reason: reason.join(' ') };
    const error = errorOf(response);
    this.attempt.end(error === undefined ? 'answered' : 'error', error, response.body);

    this.close();
    this.completion.resolve(response);
  }

  private fail(kind: HttpFailure['kind'], error?: SystemError): void {
    const isLate = kind === 'late' || error?.code === 'ETIMEDOUT';
    if (isLate) this.attempt.end('timed-out', '');
    else this.attempt.end('lost', error ? ERRNO_TEXT[error.code] : 'closed without an answer');

    this.close();
    this.completion.reject(new HttpFailure(kind, error));
  }

  private close(): void {
    this.deadline?.cancel();
    this.readTimer?.cancel();
    this.connection.close();
  }
}

/** The query is left out, since it is data. */
function describeRequest(sys: System, method: string, { path }: HttpTarget): RemoteCall {
  return { protocol: 'http', method, paths: () => path.split('?', 1), origin: sys.callOrigin() };
}

function errorOfStatus({ status, reason }: HttpResult): string | undefined {
  return status >= 400 ? `${status} ${reason}` : undefined;
}

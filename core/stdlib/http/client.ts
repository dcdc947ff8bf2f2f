/** An HTTP client for simulated programs. It opens a new connection for each request. */

import {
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
  const { method, headers, body = new Uint8Array(0), hasAnswerBody = method !== 'HEAD' } = request;
  const { timeoutMs, connectTimeoutMs, readTimeoutMs, timeoutKey, timeoutOrigin } = request;

  return sys.promise((resolve, reject) => {
    const connection = sys.net.connect(target.host, target.port, {
      ...(connectTimeoutMs ? { timeoutMs: connectTimeoutMs } : {}),
      ...(timeoutKey !== undefined && { timeoutKey }),
    });
    const attempt = sys.logCall(request.call ?? describeRequest(sys, method, target));
    attempt.to(connection.remote);

    const reader = new MessageReader({ hasBodies: hasAnswerBody, readsResponses: true });
    let isOpen = false;
    let readTimer: Timer | undefined;
    const end = () => {
      deadline?.cancel();
      readTimer?.cancel();
      connection.close();
    };

    const fail = (kind: HttpFailure['kind'], error?: SystemError) => {
      const isLate = kind === 'late' || error?.code === 'ETIMEDOUT';
      const why = error ? ERRNO_TEXT[error.code] : 'closed without an answer';
      attempt.end(isLate ? 'timed-out' : 'lost', isLate ? '' : why);
      end();
      reject(new HttpFailure(kind, error));
    };

    const timeout = () => fail('late');
    const originOf = (origin: TimerOrigin) => ({
      ...origin,
      awaits: connection,
      ...(timeoutKey && { key: timeoutKey }),
    });

    const origin = timeoutOrigin && originOf(timeoutOrigin);
    const deadline = timeoutMs === undefined ? undefined : sys.timer(timeoutMs, timeout, origin);

    const waitForBytes = () => {
      readTimer?.cancel();
      if (!readTimeoutMs) return;
      const label = `no answer from http://${hostHeader(target)}`;
      readTimer = sys.timer(readTimeoutMs, timeout, originOf({ label }));
    };

    connection.onOpen = () => {
      isOpen = true;
      request.onOpen?.();
      attempt.sent(connection.remote);
      if (request.call) sys.beginCall(request.call, connection);
      const initialBody = request.onContinue ? new Uint8Array(0) : body;
      connection.write(writeMessage(`${method} ${target.path} HTTP/1.1`, headers, initialBody));
      waitForBytes();
    };
    connection.onData = (bytes) => {
      let message = reader.push(bytes);
      if (message !== undefined && /^\S+ 100 /.test(message.first)) {
        request.onContinue?.(message.head);
        connection.write(body);
        message = reader.push(new Uint8Array(0));
      }

      if (message === undefined) waitForBytes();
      else finish(message);
    };

    const finish = (message: HttpMessage) => {
      const [, status = '0', ...reason] = message.first.split(' ');
      if (request.call && status.startsWith('2') && !sys.endCall(request.call, connection)) return;
      const response = { ...message, status: Number(status), reason: reason.join(' ') };
      const error = (request.errorOf ?? errorOfStatus)(response);
      attempt.end(error === undefined ? 'answered' : 'error', error, response.body);
      end();
      resolve(response);
    };

    connection.onEnd = () => {
      const message = reader.end();
      if (message === undefined) fail('closed');
      else finish(message);
    };
    connection.onError = (error) => fail(isOpen ? 'reset' : 'not connected', error);
  });
}

/** The query is left out, since it is data. */
function describeRequest(sys: System, method: string, { path }: HttpTarget): RemoteCall {
  return { protocol: 'http', method, paths: () => path.split('?', 1), origin: sys.callOrigin() };
}

function errorOfStatus({ status, reason }: HttpResult): string | undefined {
  return status >= 400 ? `${status} ${reason}` : undefined;
}

/** `quorate/plugin/rpc`: typed calls between a plugin's roles, over HTTP and with failover. */

import { type Listener, ProgramError, type System } from '../simulator/host/system.ts';
import { Decoder, Encoder, type PlainValue } from '../simulator/kernel/codec.ts';
import {
  type ClientResponse,
  HttpError,
  type Reply,
  type RequestOptions,
  request,
  serveHttp,
} from './http.ts';

/** The server side of a protocol `P`, which is an interface of methods. Each method may be `async`. */
export type Methods<P> = {
  readonly [M in keyof P]: P[M] extends (...args: infer A) => infer R
    ? (...args: A) => Awaited<R> | Promise<Awaited<R>>
    : never;
};

/** The client side of a protocol `P`. */
export type Remote<P> = {
  readonly [M in keyof P]: P[M] extends (...args: infer A) => infer R
    ? (...args: A) => Promise<Awaited<R>>
    : never;
};

export interface RpcOptions<P> {
  /** How long to wait for each server's response. Default: 10 s. */
  readonly timeoutMs?: number;
  /** The configuration property that sets `timeoutMs`, for reports. */
  readonly timeoutKey?: string;
  /** How long a call keeps retrying until a server accepts it. 0 tries each server once. Default: 60 s. */
  readonly waitMs?: number;
  /** Methods that are safe to run twice. Only these are retried after a lost response. */
  readonly idempotent?: readonly (keyof P)[];
}

/** Thrown when an RPC fails. */
export class RpcError extends ProgramError {
  override readonly name = 'RpcError';

  constructor(
    message: string,
    /** `refused`: the method threw. `unserved`: no server ran it. `unknown`: it may have run. */
    readonly outcome: 'refused' | 'unserved' | 'unknown',
  ) {
    super(message);
  }
}

/** A method throws this, before changing anything, to make the client fail over to the next server. */
export class StandbyError extends ProgramError {
  override readonly name = 'StandbyError';

  constructor(message = 'is not active') {
    super(message);
  }
}

const CONTENT_TYPE = 'application/x-quorate-rpc';
const STATUS = { done: 200, refused: 409, standby: 503 } as const;
const RETRY_PAUSE_MS = 500;
const HOST_AND_PORT = /^[\w.-]+:\d+$/;

/**
 * Serves methods on a port. Arguments and results may be JSON values, `bigint` or `Uint8Array`. A `ProgramError`
 * thrown by a method is passed on to the caller. @throws SystemError EADDRINUSE
 */
export function serveRpc<P>(sys: System, port: number, methods: Methods<P>): Listener {
  const reply = (status: number, value: unknown): Reply => ({ status, ...encodeValues([value]) });
  return serveHttp(sys, port, {
    async 'POST /rpc/:name'({ params: { name = '' }, headers, body }) {
      if (headers.get('content-type') !== CONTENT_TYPE)
        return { status: 400, body: 'this port is for RPC\n' };

      const method: unknown = name in Object.prototype ? undefined : Reflect.get(methods, name);
      if (typeof method !== 'function')
        return reply(STATUS.refused, `there is no method \`${name}\``);

      try {
        return reply(STATUS.done, await method.apply(methods, decodeValues(body)));
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        return reply(
          error instanceof StandbyError ? STATUS.standby : STATUS.refused,
          error.message,
        );
      }
    },
  });
}

/**
 * Returns a client for servers such as `m1:7000,m2:7000`. A call tries the last server that answered, and fails
 * over to the next if that server is down or a standby. Calls throw {@link RpcError}.
 */
export function connectRpc<P>(
  sys: System,
  servers: string | readonly string[],
  { timeoutMs = 10_000, timeoutKey, waitMs = 60_000, idempotent = [] }: RpcOptions<P> = {},
): Remote<P> {
  const client = new FailoverClient(sys, parseServers(servers), {
    timeoutMs,
    timeoutKey,
    waitMs,
    idempotent,
  });

  return new Proxy({} as Remote<P>, {
    // Exclude `then`, or `await` would treat the proxy as a promise.
    get: (_, name) =>
      typeof name === 'string' && name !== 'then'
        ? (...args: unknown[]) => client.call(name, args)
        : undefined,
  });
}

function parseServers(servers: string | readonly string[]): string[] {
  const addresses = [servers].flat().flatMap((list) => list.split(',').map((part) => part.trim()));
  if (addresses.length === 0 || !addresses.every((address) => HOST_AND_PORT.test(address))) {
    throw new ProgramError(`\`${servers}\` is not a list of servers, such as m1:7000,m2:7000`);
  }
  return addresses;
}

interface ClientSettings {
  readonly timeoutMs: number;
  readonly timeoutKey: string | undefined;
  readonly waitMs: number;
  readonly idempotent: readonly PropertyKey[];
}

/** The result of a call on one server, or else why that server returned none. */
interface Attempt {
  readonly value?: unknown;
  readonly why?: string;
  readonly mayHaveRun?: boolean;
}

class FailoverClient {
  /** The index of the server that the next call tries first. */
  private active = 0;

  constructor(
    private readonly sys: System,
    private readonly servers: readonly string[],
    private readonly settings: ClientSettings,
  ) {}

  async call(name: string, args: readonly unknown[]): Promise<unknown> {
    const { sys, servers } = this;
    const { waitMs, idempotent } = this.settings;
    const encodedCall = encodeCall(name, args, sys.callOrigin());
    const deadlineMs = sys.clock.monotonic() + waitMs;

    let outcome: RpcError['outcome'] = 'unserved';
    for (;;) {
      const reasons: string[] = [];
      for (
        let index = this.active;
        reasons.length < servers.length;
        index = this.indexAfter(index)
      ) {
        const { why, value, mayHaveRun } = await this.callServer(
          servers[index]!,
          name,
          encodedCall,
        );
        if (why === undefined) {
          this.active = index;
          return value;
        }

        this.active = this.indexAfter(index);
        if (mayHaveRun) outcome = 'unknown';
        if (mayHaveRun && !idempotent.includes(name)) throw new RpcError(why, outcome);
        reasons.push(why);
      }

      if (sys.clock.monotonic() >= deadlineMs) throw new RpcError(reasons.join('; '), outcome);
      await sys.sleep(RETRY_PAUSE_MS);
    }
  }

  private indexAfter(index: number): number {
    return (index + 1) % this.servers.length;
  }

  private async callServer(
    server: string,
    name: string,
    encodedCall: RequestOptions,
  ): Promise<Attempt> {
    const { timeoutMs, timeoutKey } = this.settings;
    try {
      const url = `http://${server}/rpc/${encodeURIComponent(name)}`;
      const { status, headers, body } = await request(this.sys, url, {
        ...encodedCall,
        timeoutMs,
        timeoutKey,
        followRedirects: false,
        errorOf,
      });
      if (headers.get('content-type') !== CONTENT_TYPE)
        return { why: `${server}: is no RPC server` };

      const value = resultIn(body);
      if (status === STATUS.refused) throw new RpcError(String(value), 'refused');
      return status === STATUS.done ? { value } : { why: `${server}: ${value}` };
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      return { why: error.message, mayHaveRun: error.wasSent };
    }
  }
}

function encodeCall(
  method: string,
  args: readonly unknown[],
  origin: ReturnType<System['callOrigin']>,
) {
  const paths = () => (typeof args[0] === 'string' ? [args[0]] : []);
  const call = { protocol: 'rpc', method, paths, origin, args: () => args, result: resultIn };
  return { ...encodeValues(args), call };
}

function errorOf({ status, headers, body }: ClientResponse): string | undefined {
  if (headers.get('content-type') !== CONTENT_TYPE) return 'is no RPC server';
  return status === STATUS.done ? undefined : String(resultIn(body));
}

function resultIn(body: Uint8Array): unknown {
  return decodeValues(body)[0];
}

/** Encodes values, wrapping each in a list. The codec cannot encode `undefined`, so that becomes an empty list. */
function encodeValues(values: readonly unknown[]) {
  const encoder = new Encoder();
  encoder.value(values.map((value) => (value === undefined ? [] : [toPlainValue(value)])));
  return { headers: { 'Content-Type': CONTENT_TYPE }, body: encoder.take() };
}

function decodeValues(body: Uint8Array): unknown[] {
  const decoder = new Decoder();
  decoder.feed(body);
  return (decoder.value() as PlainValue[][]).map(([value]) => value);
}

/** Omits `undefined` fields, as JSON does. Rejects a `Map` or `Date`, which would arrive empty. */
function toPlainValue(value: unknown): PlainValue {
  if (value === undefined || value === null) return null;
  if (Array.isArray(value)) return Array.from(value, toPlainValue);
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) !== value) {
    throw new TypeError(`RPC cannot send ${value}, which has more than 64 bits`);
  }
  if (Object(value) !== value || value instanceof Uint8Array) return value as PlainValue;
  if (![Object.prototype, null].includes(Object.getPrototypeOf(value))) {
    throw new TypeError(`RPC sends only plain data, and no ${value.constructor.name}`);
  }
  const entries = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(entries.map(([key, field]) => [key, toPlainValue(field)]));
}

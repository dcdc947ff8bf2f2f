/** Queries running daemons, with limits on time and size: HTTP GETs, and ZooKeeper's four-letter words and reads. */

import { type LookupAddress, lookup } from 'node:dns';
import { get as getHttp, type IncomingMessage } from 'node:http';
import { get as getHttps } from 'node:https';
import { connect, isIP, type LookupFunction } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import { gunzipSync } from 'node:zlib';
import { SIZE_LIMITS } from '../../../core/base/errors/limits.ts';
import type {
  Ask,
  DaemonAddress,
  NoAnswer,
  Question,
} from '../../../core/plugin/declarations/published.ts';
import {
  type ConnectTo,
  credentialsFor,
  destinationOf,
  formatAddress,
  type GivenAddress,
  isContactable,
} from './address.ts';
import { znodeAnswer, znodeRequests } from './znodes.ts';

const TIME_LIMIT_MS = 15_000;
const MAX_REDIRECTS = 3;

export interface LiveNetworkOptions {
  readonly given: readonly GivenAddress[];
  readonly connectTo: readonly ConnectTo[];
  /** For one question, from the look-up of the name to the last byte. */
  readonly timeLimitMs?: number;
}

class Unanswered extends Error {
  constructor(
    readonly failure: NoAnswer['failure'],
    readonly detail?: string,
  ) {
    super(failure);
  }
}

export function askOverNetwork(options: LiveNetworkOptions): Ask {
  return async (address, question) => {
    if (!isContactable(address) || !isContactable(destinationOf(address, options.connectTo)))
      return { failure: 'forbidden' };

    const { timeLimitMs = TIME_LIMIT_MS } = options;
    const signal = AbortSignal.timeout(timeLimitMs);
    try {
      return question.kind === 'page'
        ? await readPage(address, question, options, signal)
        : await askZooKeeper(address, question, options, signal);
    } catch (error) {
      if (signal.aborted) return { failure: 'slow', detail: `${timeLimitMs / 1_000} s` };
      return failureOf(error);
    }
  };
}

/** Maps Node's error codes to kinds of failure. The first match wins. */
const ERROR_CODES: readonly (readonly [RegExp, NoAnswer['failure']])[] = [
  [/^ECONNREFUSED$/, 'refused'],
  [/^(ENOTFOUND|EAI_)/, 'unknown-host'],
  [/^(ECONNRESET|EPIPE)$/, 'closed'],
  [/ALTNAME_INVALID$/, 'certificate-name'],
  [/CERT|SIGNATURE|SELF_SIGNED/, 'certificate'],
  [/^ERR_BUFFER_TOO_LARGE$/, 'too-large'],
  [/^(HPE_|EPROTO|ERR_SSL|ERR_OUT_OF_RANGE|ERR_BUFFER|Z_)/, 'invalid'],
];
/** The first byte of a TLS alert, which a TLS server sends in response to plain text. */
const TLS_ALERT = 0x15;

function failureOf(error: unknown): NoAnswer {
  if (error instanceof Unanswered) return { failure: error.failure, detail: error.detail };
  const { code, message, rawPacket } = error as NodeJS.ErrnoException & { rawPacket?: Buffer };
  if (rawPacket?.[0] === TLS_ALERT) return { failure: 'needs-tls' };
  if (/wrong version number|packet length too long/.test(message)) return { failure: 'no-tls' };
  const [, failure = 'unreachable'] = ERROR_CODES.find(([codes]) => codes.test(code ?? '')) ?? [];
  return { failure, detail: code };
}

/** Resolves like Node, but refuses a name that leads where no daemon can be. */
const checkedLookup: LookupFunction = (name, options, done) =>
  lookup(name, options, (error, resolved, family) => {
    const hosts = error ? [] : addressesOf(resolved);
    const isAllowed = hosts.every((host) => isContactable({ host, port: 1 }));
    done(isAllowed ? error : new Unanswered('forbidden'), resolved, family);
  });

function addressesOf(resolved: string | readonly LookupAddress[]): string[] {
  return typeof resolved === 'string' ? [resolved] : resolved.map(({ address }) => address);
}

async function readPage(
  address: DaemonAddress,
  { text, isJson }: Question,
  { given, connectTo }: LiveNetworkOptions,
  signal: AbortSignal,
): Promise<string> {
  const { login, userName } = credentialsFor(address, given) ?? {};
  let url = new URL(formatAddress(address) + text);
  const { origin } = url;
  for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
    if (userName) url.searchParams.set('user.name', userName);
    const request = {
      ...destinationOf(address, connectTo),
      path: url.pathname + url.search,
      headers: {
        host: url.host,
        'user-agent': 'quorate',
        ...(isJson && { accept: 'application/json' }),
      },
      auth: login,
      agent: false,
      lookup: checkedLookup,
      signal,
      // The certificate must be that of the daemon's own name, also through a tunnel.
      servername: isIP(address.host) ? '' : address.host,
      checkServerIdentity: ((_, certificate) =>
        checkServerIdentity(address.host, certificate)) as typeof checkServerIdentity,
    };
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      (address.scheme === 'https' ? getHttps : getHttp)(request, resolve).on('error', reject),
    );
    const { statusCode: status = 0, headers } = response;
    if (status === 200) return readBody(response);

    response.destroy();
    const { location = '' } = headers;
    const isRedirect = status >= 300 && status < 400;
    if (!isRedirect || !location || !URL.canParse(location, url.href))
      throw new Unanswered(failureOfStatus(response, login), `status ${status}`);

    url = new URL(location, url);
    // Follow redirects only within the origin. Report others without their query, which may hold a login token.
    if (url.origin !== origin) throw new Unanswered('redirect', url.origin + url.pathname);
  }

  throw new Unanswered('redirect-loop', url.pathname);
}

function failureOfStatus(
  { statusCode, headers }: IncomingMessage,
  login: string | undefined,
): NoAnswer['failure'] {
  if (statusCode === 404) return 'missing';
  if (statusCode !== 401 && statusCode !== 403) return 'status';
  const isOnlyKerberos = /^(?!.*basic).*negotiate/i.test(headers['www-authenticate'] ?? '');
  return login && !isOnlyKerberos ? 'password' : 'login';
}

async function readBody(response: IncomingMessage): Promise<string> {
  const body = await readAll(response).catch((error: unknown) => {
    throw error instanceof Unanswered ? error : new Unanswered('cut');
  });
  // Some proxies compress although nobody asked.
  const isCompressed = response.headers['content-encoding'] === 'gzip';
  const maxOutputLength = SIZE_LIMITS.pageBytes.most;
  return (isCompressed ? gunzipSync(body, { maxOutputLength }) : body).toString();
}

async function askZooKeeper(
  address: DaemonAddress,
  question: Question,
  { connectTo }: LiveNetworkOptions,
  signal: AbortSignal,
): Promise<string | NoAnswer> {
  const socket = connect({ ...destinationOf(address, connectTo), lookup: checkedLookup, signal });
  if (question.kind === 'word') {
    socket.write(question.text);
    return (await readAll(socket)).toString();
  }

  const { handshake, requests } = znodeRequests(question);
  socket.write(handshake);

  // A server drops requests that come before its answer to the handshake. It hangs up when the session is closed.
  return znodeAnswer(question, await readAll(socket, () => socket.write(requests)));
}

async function readAll(stream: AsyncIterable<Buffer>, onFirstChunk = () => {}): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    if (chunks.push(chunk) === 1) onFirstChunk();
    bytes += chunk.length;
    if (bytes > SIZE_LIMITS.pageBytes.most) throw new Unanswered('too-large');
  }
  return Buffer.concat(chunks);
}

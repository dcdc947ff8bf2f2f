/** Downloads of `wget` from hosts of the cluster, with the messages of wget 1.21. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import {
  exchange,
  HttpFailure,
  type HttpResult,
  type HttpTarget,
  hostHeader,
} from '../../../core/stdlib/http/index.ts';
import { NotModelled, strerror } from './errors.ts';
import { statOf } from './files.ts';
import type { Options } from './options.ts';
import { joinPath, resolvePath } from './paths.ts';
import { basicLoginOf, defaultPort, type InvalidUrl, parseUrl, type Url } from './url.ts';
import { formatProgress, formatRate, roundedLength } from './wget-progress.ts';

const MAX_REDIRECTS = 20;
const USUAL_TRIES = 20;
const MAX_PAUSE_S = 10;
const READ_TIMEOUT_S = 900;
const NETWORK_FAILURE = 4;
const LOGIN_FAILURE = 6;
const SERVER_ERROR = 8;

export class Download {
  private readonly resolved = new Set<string>();
  /** The host and port whose connection the server keeps open. */
  private connected: string | undefined;

  constructor(
    private readonly sys: System,
    private readonly options: Options,
  ) {}

  async run(first: Url): Promise<number> {
    const { options } = this;
    const given = options.value('O');
    if (given !== undefined) this.refuseResuming(given);
    if (given !== undefined && given !== '-' && this.write(given, '') > 0) return 1;

    if (options.has('s')) this.log('Spider mode enabled. Check if remote file exists.\n');
    let target = first;
    for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      const address = formatUrl(target);
      if (target.scheme !== 'http') throw new NotModelled(`URL ${address}`);

      const { message, ms = 0 } = (await this.retry(target, address)) ?? {};
      if (!message) return NETWORK_FAILURE;
      if (message.status === 401 && target.user !== undefined) return this.rejectLogin();

      const status = `${message.status}`;
      const to = message.headers.get('location');
      if (!/^30[12378]$/.test(status) || to === undefined) {
        if (!status.startsWith('2')) return this.refuse(address, status, message.reason);
        return this.save(message, ms, address, nameOf(first));
      }

      this.log(`Location: ${to} [following]\n`);
      const next = to.startsWith('/') ? { ...target, path: to } : parseLocation(to);
      if ('invalid' in next) return this.rejectUrl(to, next);

      target = next;
    }

    this.log(`${MAX_REDIRECTS} redirections exceeded.\n`);
    return SERVER_ERROR;
  }

  rejectUrl(text: string, { invalid }: InvalidUrl): number {
    this.logAlways(`${text}: ${invalid === 'port' ? 'Bad port number' : 'Invalid host name'}.\n`);
    return 1;
  }

  private rejectLogin(): number {
    this.log('\n');
    this.logAlways('Username/Password Authentication Failed.\n');
    return LOGIN_FAILURE;
  }

  /** Retries with growing pauses, unless the connection is refused or the host is unreachable. */
  private async retry(target: Url, address: string) {
    const { sys, options } = this;
    const tries = (options.number('t') ?? USUAL_TRIES) || Infinity;
    for (let count = 1; ; count++) {
      if (count > 1) await sys.sleep(Math.min(count - 1, MAX_PAUSE_S) * 1_000);
      const attempt = count > 1 ? `  (try:${String(count).padStart(2)})` : '';
      this.log(`--${this.now()}--${attempt}  ${address}\n`);

      const startedMs = sys.clock.monotonic();
      try {
        const message = await this.sendWithLogin(target);
        return { message, ms: sys.clock.monotonic() - startedMs };
      } catch (error) {
        if (!(error instanceof HttpFailure)) throw error;
        if (['ECONNREFUSED', 'EHOSTUNREACH'].includes(error.error?.code ?? '')) return undefined;
        this.log(count < tries ? 'Retrying.\n\n' : 'Giving up.\n\n');
        if (count >= tries) return undefined;
      }
    }
  }

  /** Unlike curl, wget sends the URL's login only when the server asks for it. */
  private async sendWithLogin(url: Url): Promise<HttpResult> {
    const message = await this.sendRequest(url, {});
    const challenge = message.headers.get('www-authenticate') ?? '';
    const isAsked = message.status === 401 && challenge.toLowerCase().startsWith('basic');
    if (!isAsked || url.password === undefined) return message;
    this.log(`Authentication selected: ${challenge}\n`);
    return this.sendRequest(url, basicLoginOf(url));
  }

  private async sendRequest(
    target: HttpTarget,
    login: Record<string, string>,
  ): Promise<HttpResult> {
    const { sys, options } = this;
    const { host, port } = target;
    const data = options.value('D');
    const address = sys.net.resolve(host);
    const isName = address !== host;
    const isReused = this.connected === `${host}:${port}`;
    this.connected = undefined;

    if (isReused) this.log(`Reusing existing connection to ${host}:${port}.\n`);
    else {
      if (isName && !this.resolved.has(host)) {
        this.log(`Resolving ${host} (${host})... ${address}\n`);
      }
      this.resolved.add(host);
      this.log(`Connecting to ${isName ? `${host} (${host})|${address}|` : host}:${port}... `);
    }

    const own = options
      .all('H')
      .map((line) => [line.replace(/:.*/s, ''), line.replace(/^[^:]*:\s*/, '')]);

    try {
      const message = await exchange(sys, target, {
        method: options.has('s') ? 'HEAD' : data === undefined ? 'GET' : 'POST',
        headers: {
          Host: hostHeader(target),
          'User-Agent': 'Wget/1.21.3',
          Accept: '*/*',
          'Accept-Encoding': 'identity',
          Connection: 'Keep-Alive',
          ...login,
          ...(data !== undefined && {
            'Content-Type': 'application/x-www-form-urlencoded',
            'Content-Length': `${new TextEncoder().encode(data).length}`,
          }),
          ...Object.fromEntries(own),
        },
        body: new TextEncoder().encode(data ?? ''),
        timeoutMs: options.number('T') || READ_TIMEOUT_S * 1_000,
        onOpen: () => {
          this.log(`${isReused ? '' : 'connected.\n'}HTTP request sent, awaiting response... `);
        },
      });
      const isKept = message.first.startsWith('HTTP/1.1');
      const isClosed = message.headers.get('connection')?.toLowerCase() === 'close';
      if (isKept && !isClosed) this.connected = `${host}:${port}`;

      const lines = message.head.trimEnd().split('\r\n');
      if (options.has('S')) this.log(`\n${lines.map((line) => `  ${line}\n`).join('')}`);
      else this.log(`${message.first.replace(/^\S+ /, '')}\n`);
      return message;
    } catch (error) {
      if (!(error instanceof HttpFailure)) throw error;
      const reason = error.error ? strerror(error.error) : 'Connection timed out';
      if (error.kind === 'closed') this.log('No data received.\n');
      else if (error.kind === 'not connected') this.logAlways(`failed: ${reason}.\n`);
      else this.log(`Read error (${reason}) in headers.\n`);
      throw error;
    }
  }

  private refuse(address: string, status: string, reason: string): number {
    if (this.options.has('s')) this.log('Remote file does not exist -- broken link!!!\n\n');
    else {
      if (this.options.has('n')) this.logAlways(`${address}:\n`);
      this.logAlways(`${this.now()} ERROR ${status}: ${reason}.\n`);
      this.log('\n');
    }
    return SERVER_ERROR;
  }

  private save({ headers, body }: HttpResult, ms: number, address: string, name: string): number {
    const { sys, options } = this;
    const declaredLength = headers.get('content-length');
    const kind = headers.get('content-type')?.replace(/;.*/, '');
    const size = options.has('s') ? Number(declaredLength ?? 0) : body.length;
    const length = declaredLength === undefined ? 'unspecified' : `${size}${roundedLength(size)}`;
    this.log(`Length: ${length}${kind ? ` [${kind}]` : ''}\n`);

    if (options.has('s')) {
      const isPage = kind === 'text/html';
      const more = ' and could contain further links,\nbut recursion is disabled -- not retrieving';
      this.log(`Remote file exists${isPage ? more : ''}.\n\n`);
      return 0;
    }

    const file = this.chooseFile(name);
    const isStdout = file === '-';
    this.log(`Saving to: ‘${isStdout ? 'STDOUT' : file}’\n`);
    if (isStdout) sys.stdout.write(body);
    else if (this.write(file, body) > 0) return 3;

    const counts = `[${size}${declaredLength === undefined ? '' : `/${size}`}]`;
    this.log(formatProgress(size, ms, declaredLength !== undefined));

    const result = isStdout ? 'written to stdout' : `‘${file}’ saved`;
    this.log(`${this.now()} (${formatRate(size, ms)}) - ${result} ${counts}\n\n`);
    if (options.has('n'))
      this.logAlways(`${this.now()} URL:${address} ${counts} -> "${file}" [1]\n`);
    return 0;
  }

  private write(file: string, content: string | Uint8Array): number {
    try {
      const path = resolvePath(this.sys.cwd, file);
      if (path !== '/dev/null') this.sys.disk.write(path, content);
      return 0;
    } catch (error) {
      return this.sys.fail(1, `${file}: ${strerror(error)}`);
    }
  }

  /** The local file for a download. An existing file is overwritten only if `-O` names it. */
  chooseFile(name: string): string {
    const { sys, options } = this;
    const given = options.value('O');
    const prefix = options.value('P');
    const plain = given ?? (prefix === undefined ? name : joinPath(prefix, name));
    this.refuseResuming(plain);
    if (given !== undefined || options.has('c')) return plain;

    let file = plain;
    for (let n = 1; sys.disk.exists(resolvePath(sys.cwd, file)); n++) file = `${plain}.${n}`;
    return file;
  }

  private refuseResuming(file: string): void {
    if (this.options.has('c') && statOf(this.sys, file)?.size)
      throw new NotModelled('resuming a download');
  }

  readonly now = (): string => formatTime(this.sys.clock.wall(), '%F %T');

  /** Prints a message that `-nv` omits. */
  readonly log = (text: string): void => {
    if (!this.options.has('n')) this.logAlways(text);
  };

  private logAlways(text: string): void {
    if (!this.options.has('q')) this.sys.stderr.write(text);
  }
}

/** A URL as wget prints it. */
export function formatUrl({ scheme, user, password, host, port, path }: Url): string {
  const hiddenPassword = password === undefined ? '' : ':*password*';
  const login = user === undefined ? '' : `${user}${hiddenPassword}@`;
  const server = port === defaultPort(scheme) ? host : `${host}:${port}`;
  return `${scheme}://${login}${server}${path}`;
}

function parseLocation(location: string): Url | InvalidUrl {
  // Without a scheme it is a relative path, not a host.
  if (!location.includes('://')) throw new NotModelled(`URL ${location}`);
  return parseUrl(location);
}

function nameOf({ path }: HttpTarget): string {
  const [place = '', ...query] = path.split('?');
  const name = place.slice(place.lastIndexOf('/') + 1) || 'index.html';
  return [name, ...query].join('?');
}

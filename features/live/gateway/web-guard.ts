/**
 * Blocks cross-site requests to forwarded web ports, which could otherwise read `/conf` or delete files. The check
 * happens before forwarding, because the simulated daemons, like the real ones, have no such protection.
 */

import { isIP } from 'node:net';

const REQUEST_LINE = /^[A-Z]+ \S+ HTTP\/1\.\d\r?\n/;
/** Matches a prefix of a request line. */
const UNFINISHED_LINE = /^[A-Z]+( [^\n]*)?$/;
const MAX_HEAD_BYTES = 256 * 1024;
const MAX_CONTINUE_BYTES = 64;
const SCHEME_OR_PORT = /^https?:\/\/|:\d+$/g;
const LOCAL_NAME = /^(127\.0\.0\.1|\[::1\]|([\w-]+\.)*localhost)$/;
/** The names by which a container, such as Prometheus, reaches this machine. */
const CONTAINER_GATEWAY = /^host\.(docker|containers)\.internal$/;
const EMPTY = Buffer.alloc(0);

const REASON =
  'Web ports answer only to 127.0.0.1 or localhost, and not to pages of other sites.\n';
export const FORBIDDEN_RESPONSE = `HTTP/1.1 403 Forbidden\r\nContent-Type: text/plain\r\nContent-Length: ${REASON.length}\r\nConnection: close\r\n\r\n${REASON}`;

/** Checks the requests of one connection. */
export class WebGuard {
  private buffered = EMPTY;
  /** True if the client's next bytes start a new request. False while they are the body of the current request. */
  private expectsHead = true;

  constructor(private readonly isSimulatedHost: (name: string) => boolean) {}

  /**
   * Returns the bytes to forward now, or undefined if the request is refused. A request is held back until its head
   * (the request line and the headers) is complete. Bytes that cannot begin a request line are forwarded unchecked.
   */
  filterRequest(bytes: Buffer): Buffer | undefined {
    if (!this.expectsHead) return bytes;

    const received = Buffer.concat([this.buffered, bytes]);
    this.buffered = EMPTY;
    const text = received.toString('latin1', 0, MAX_HEAD_BYTES);
    if (!REQUEST_LINE.test(text) && !UNFINISHED_LINE.test(text)) return received;

    const headEnd = text.search(/\n\r?\n/);
    if (headEnd < 0) {
      this.buffered = received;
      return received.length < MAX_HEAD_BYTES ? EMPTY : undefined;
    }
    this.expectsHead = false;
    return this.isAllowed(text.slice(0, headEnd)) ? received : undefined;
  }

  /**
   * Must be called with all bytes that the server sends. The guard does not track the length of bodies, so a response
   * is its only sign that a request is over. A lone `100 Continue` is the exception, since the body is still to come.
   * Anything longer is taken to include the final response too.
   */
  onResponse(bytes: Uint8Array): void {
    const start = Buffer.from(bytes.subarray(0, 16)).toString('latin1');
    const isLoneContinue = start.startsWith('HTTP/1.1 100') && bytes.length <= MAX_CONTINUE_BYTES;
    if (!isLoneContinue) this.expectsHead = true;
  }

  /** Checks `Host` and `Origin`, ignoring ports (tunnels change them). An IP in `Host` is safe from DNS rebinding. */
  private isAllowed(head: string): boolean {
    const isOurs = (name: string) => LOCAL_NAME.test(name) || this.isSimulatedHost(name);
    const isAllowedHost = (name: string) =>
      isOurs(name) || isIP(name) || CONTAINER_GATEWAY.test(name);
    return (
      hostNamesInHeader(head, 'host').every(isAllowedHost) &&
      hostNamesInHeader(head, 'origin').every(isOurs)
    );
  }
}

function hostNamesInHeader(head: string, header: string): string[] {
  const headerLine = new RegExp(`^${header}:[ \\t]*(\\S*)`, 'gim');
  return [...head.matchAll(headerLine)].map(([, value = '']) =>
    value.toLowerCase().replace(SCHEME_OR_PORT, ''),
  );
}

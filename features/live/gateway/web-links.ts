/**
 * Rewrites redirects to simulated hosts so that they point to local ports, as a reverse proxy does.
 * Examples: a standby ResourceManager redirects to the active one, and a NameNode to a DataNode.
 * Everything else streams through unchanged.
 */

import { type HostPlan, isNamed } from '../../../core/plugin/cluster-plan.ts';
import type { Endpoint } from './endpoints.ts';

/** Maps `m2:8088` to `127.0.0.1:40123`. Returns undefined if no local port forwards to that address. */
export type LocalAuthority = (authority: string) => string | undefined;

const LINK_HEADER =
  /^((?:content-)?location:[ \t]*http:\/\/|refresh:[^\r\n]*?url=http:\/\/)([^/?#\s]+)/gim;
/** The start of WebHDFS's response body for `noredirect=true`. A chunk size may precede it. */
const JSON_START = '{"Location":"http://';
const JSON_LINK = /^(?:([\da-f]+)\r\n)?\{"Location":"http:\/\/([^"/?#\s]+)(?=["/?#])/i;
const JSON_TYPE = /^content-type:[ \t]*application\/json/im;
const CONTENT_LENGTH = /^(content-length:[ \t]*)(\d+)/im;
/** An interim response such as `100 Continue`. The final response follows. */
const INTERIM = /^HTTP\/1\.\d 1(?!01)/;
const MAX_BUFFERED_BYTES = 64 * 1024;
const LOOPBACK_NAME = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0)$/i;
const EMPTY = Buffer.alloc(0);
const HEAD_END = '\r\n\r\n';
const MAX_LINK_BYTES = 1_024;
const CHUNK_HEADER = /^[\da-f]+\r\n/i;
const AUTHORITY_END = /["/?#]/;
const HOST_AND_PORT = /^([^:]+)(?::(\d+))?$/;

/** Rewrites the links in the responses of one connection. */
export class LinkRewriter {
  /** True after a request. Clients do not pipeline, so the server's next bytes are response headers. */
  private awaitsHead = false;
  private asksForBody = true;
  private held = EMPTY;

  constructor(private readonly localOf: LocalAuthority) {}

  /** Must be called with all bytes that the client sends. */
  onRequest(bytes: Uint8Array): void {
    if (this.awaitsHead) return;
    this.awaitsHead = true;
    this.asksForBody = !startsWith(bytes, 'HEAD ');
  }

  /** Returns the bytes to send to the client now. The start of a response may be buffered. */
  rewriteResponse(bytes: Uint8Array): Uint8Array {
    const isHead = this.held.length > 0 || startsWith(bytes, 'HTTP/1.');
    if (!this.awaitsHead || !isHead) return bytes;

    const received = Buffer.concat([this.held, bytes]);
    this.held = EMPTY;

    const blankLineAt = received.indexOf(HEAD_END);
    const end = blankLineAt + HEAD_END.length;
    const head = received.toString('latin1', 0, end);
    const body = received.subarray(end);
    // Wait for more bytes if the headers are incomplete, or if the body may begin with a link.
    if (blankLineAt < 0 || (this.asksForBody && mayBecomeLink(head, body))) {
      if (received.length > MAX_BUFFERED_BYTES) return received;
      this.held = received;
      return EMPTY;
    }
    if (INTERIM.test(head)) {
      return body.length === 0
        ? received
        : Buffer.concat([latin1(head), this.rewriteResponse(body)]);
    }

    this.awaitsHead = false;
    return this.rewrite(head, body);
  }

  /** Returns the buffered bytes, when the server closes the connection. */
  rest(): Uint8Array {
    const { held: buffered } = this;
    this.held = EMPTY;
    return buffered;
  }

  /** Rewrites the links in the headers and in a JSON body. For the latter, it corrects the content or chunk length. */
  private rewrite(head: string, body: Buffer): Uint8Array {
    const newHead = head.replace(LINK_HEADER, (header, before: string, authority: string) => {
      const local = this.localOf(authority);
      return local === undefined ? header : before + local;
    });
    const [link, chunkSize, authority = ''] =
      (JSON_TYPE.test(head) && JSON_LINK.exec(body.toString('latin1', 0, MAX_LINK_BYTES))) || [];
    const local = link === undefined ? undefined : this.localOf(authority);
    if (link === undefined || local === undefined) return Buffer.concat([latin1(newHead), body]);

    const lengthChange = local.length - authority.length;
    const chunkHeader =
      chunkSize === undefined
        ? ''
        : `${(Number.parseInt(chunkSize, 16) + lengthChange).toString(16)}\r\n`;
    const resizedHead = newHead.replace(
      CONTENT_LENGTH,
      (_, name, length) => `${name}${Number(length) + lengthChange}`,
    );

    return Buffer.concat([
      latin1(`${resizedHead}${chunkHeader}${JSON_START}${local}`),
      body.subarray(link.length),
    ]);
  }
}

/** Whether an incomplete JSON body may still turn out to be a link. */
function mayBecomeLink(head: string, body: Buffer): boolean {
  if (!JSON_TYPE.test(head) || CONTENT_LENGTH.exec(head)?.[2] === '0') return false;
  const start = body.toString('latin1', 0, MAX_LINK_BYTES).replace(CHUNK_HEADER, '');
  const [prefix, authority] = [start.slice(0, JSON_START.length), start.slice(JSON_START.length)];
  return JSON_START.startsWith(prefix) && !AUTHORITY_END.test(authority);
}

/** Returns the address mapping for responses of `host`. */
export function createAuthorityMapper(
  host: string,
  endpoints: readonly Endpoint[],
  hosts: readonly HostPlan[],
): LocalAuthority {
  return (authority) => {
    const [, name = '', portText = '80'] = HOST_AND_PORT.exec(authority) ?? [];
    const isSelf = LOOPBACK_NAME.test(name);
    // If the daemon echoed the `Host` header, the link already points to a local port.
    if (isSelf && endpoints.some(({ address }) => address.endsWith(`:${portText}`)))
      return undefined;
    const target = isSelf ? host : hosts.find((plan) => isNamed(plan, name))?.name;
    return endpoints.find(({ host, port }) => host === target && port === Number(portText))
      ?.address;
  };
}

function startsWith(bytes: Uint8Array, text: string): boolean {
  return Buffer.from(bytes.subarray(0, text.length)).toString('latin1') === text;
}

function latin1(text: string): Buffer {
  return Buffer.from(text, 'latin1');
}

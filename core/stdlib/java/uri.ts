/** URIs as `java.net.URI` reads them. It finds a host only in an authority that follows RFC 2396, so never in `my_cluster`. */

import { javaInt } from './numbers.ts';

export interface UriParts {
  readonly scheme: string | undefined;
  /** Undefined if it is missing or empty. */
  readonly authority: string | undefined;
  /** The path, with the query and the fragment. */
  readonly rest: string;
}

export interface ServerAuthority {
  /** An IPv6 address keeps its brackets. */
  readonly host: string;
  readonly port: number | undefined;
}

const PARTS = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?(.*)$/is;
const SERVER = /^(?:([^@]*)@)?(\[.*\]|[^:]*)(?::(\d*))?$/s;
/** The characters of an authority without a host. Beyond ASCII, Java takes all but spaces and controls. */
const REGISTRY = /^(?:[\w!$&'()*+,.:;=@~-]|%[\da-f]{2}|[^\p{ASCII}\p{Z}\p{Cc}])*$/iu;
const LABEL = /^[a-z\d](?:[a-z\d-]*[a-z\d])?$/i;

/** Splits a URI without checking its parts. */
export function splitUri(text: string): UriParts {
  const [, scheme, authority, rest = ''] = PARTS.exec(text)!;
  return { scheme, authority: authority || undefined, rest };
}

/** `URI.getHost` and `getPort`. Undefined where Java finds no host, or throws. */
export function serverAuthority(authority: string): ServerAuthority | undefined {
  const [, user = '', host = '', digits = ''] = SERVER.exec(authority) ?? [];
  const port = javaInt(digits);
  const isHost = isIpv4Address(host) || isIpv6Address(host) || isHostName(host);
  const isPort = digits === '' || port !== undefined;
  return REGISTRY.test(user) && isHost && isPort ? { host, port } : undefined;
}

/** False where `new URI` throws, as for a space. */
export function isLegalAuthority(authority: string): boolean {
  return REGISTRY.test(authority) || serverAuthority(authority) !== undefined;
}

function isIpv4Address(host: string): boolean {
  const bytes = host.split('.');
  return bytes.length === 4 && bytes.every((byte) => /^\d+$/.test(byte) && Number(byte) <= 255);
}

function isIpv6Address(host: string): boolean {
  return /^\[[\da-f:.]+\]$/i.test(host) && URL.canParse(`http://${host}`);
}

/** The last of several labels must start with a letter, so that the name cannot be taken for an address. */
function isHostName(host: string): boolean {
  const labels = host.replace(/\.$/, '').split('.');
  const looksNumeric = labels.length > 1 && /^\d/.test(labels.at(-1)!);
  return labels.every((label) => LABEL.test(label)) && !looksNumeric;
}

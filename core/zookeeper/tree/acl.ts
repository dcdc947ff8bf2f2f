/**
 * Access control, as pure functions. An ACL entry grants permissions to `world:anyone`, to one id of
 * `digest`, `sasl` or `x509`, or to an `ip` range. In a new ACL, `auth` stands for the client's
 * authenticated ids. An empty ACL allows everything, and `super` may do anything.
 */

import { createHash } from 'node:crypto';
import { hashMapCapacity, inHashOrder, javaHash, javaInt } from '../../stdlib/java/index.ts';
import { decodeUtf8 } from '../protocol/jute.ts';
import { Perm } from '../protocol/opcodes.ts';
import type { Acl, Id } from '../protocol/records.ts';
import { kerberosName } from '../sasl/kerberos-name.ts';
import { encodeName } from '../tls/distinguished-name.ts';
import type { AuthProviders } from '../zoo-cfg/auth-providers.ts';

function ipBits(address: string): number | undefined {
  const parts = address.split('.');
  if (parts.length !== 4) return undefined;
  let bits = 0;
  for (const part of parts) {
    const value = javaInt(part);
    if (value === undefined || value < 0 || value > 255) return undefined;
    bits = (bits << 8) | value;
  }
  return bits | 0;
}

/** Parses `10.0.0.0/8` or a single address. */
function ipRange(text: string): { bits: number; length: number } | undefined {
  const [address = '', length, ...more] = text.split('/');
  const bits = ipBits(address);
  if (bits === undefined || more.length > 0) return undefined;
  if (length === undefined) return { bits, length: 32 };
  const value = javaInt(length);
  if (value === undefined || value < 0 || value > 32) return undefined;
  return { bits, length: value };
}

/** The schemes that authenticate a client. `ip` does not. */
const AUTHENTICATING_SCHEMES = ['digest', 'sasl', 'x509'] as const;

function authenticates(scheme: string, auth: AuthProviders): boolean {
  return AUTHENTICATING_SCHEMES.some((name) => name === scheme && auth[name] !== undefined);
}

/** For each scheme, a check whether an id in an ACL is well-formed. */
const WELL_FORMED = new Map<string, (id: string) => unknown>([
  ['world', (id) => id === 'anyone'],
  ['ip', ipRange],
  ['digest', (id) => /^[^:]*:[^:]+:*$/.test(id)],
  ['sasl', kerberosName],
  ['x509', encodeName],
]);

function covers({ scheme, id }: Id, ids: readonly Id[], auth: AuthProviders): boolean {
  if (scheme === 'world') return id === 'anyone';
  const clientIds = ids.filter((other) => other.scheme === scheme).map((other) => other.id);
  if (scheme === 'ip') return clientIds.some((address) => isInRange(address, id));
  if (clientIds.length === 0 || !authenticates(scheme, auth)) return false;
  // A SASL client that logged in as the JAAS user `super` matches every `sasl` id.
  return (
    clientIds.includes(id) ||
    (scheme === 'sasl' && (clientIds.includes('super') || id === auth.sasl?.anyUser))
  );
}

function isInRange(address: string, text: string): boolean {
  const [bits, range] = [ipBits(address), ipRange(text)];
  return bits !== undefined && range !== undefined && Math.clz32(bits ^ range.bits) >= range.length;
}

/** Returns the id for the `digest` scheme: `user:` followed by the base64 hash of `user:password`. */
export function digestId(userAndPassword: Uint8Array, hashName: string): string {
  const text = decodeUtf8(userAndPassword);
  const hash = createHash(hashName).update(userAndPassword).digest('base64');
  return `${text.split(':', 1)[0]}:${hash}`;
}

/** Returns the enabled schemes, in the iteration order of the `HashMap` in ZooKeeper's `ProviderRegistry`. */
export function enabledAuthSchemes(auth: AuthProviders): readonly string[] {
  const schemes = ['x509', 'sasl', 'ip', 'digest', 'ensemble'] as const;
  return schemes.filter((scheme) => scheme === 'ip' || auth[scheme] !== undefined);
}

/** Returns the ids that an auth packet grants, or undefined on failure. The super digest also grants `super`. */
export function authenticate(
  scheme: string,
  data: Uint8Array | null,
  auth: AuthProviders,
): Id[] | undefined {
  if (scheme === 'ip' || (scheme === 'ensemble' && auth.ensemble !== undefined)) return [];
  if (scheme !== 'digest' || auth.digest === undefined || data === null) return undefined;
  const id = digestId(data, auth.digest);
  const ids = [{ scheme: 'digest', id }];
  return id === auth.superDigest ? [{ scheme: 'super', id: '' }, ...ids] : ids;
}

/** Checks the ensemble name in an auth packet. Returns undefined unless the scheme is `ensemble` and is enabled. */
export function ensembleCheck(
  scheme: string,
  name: Uint8Array | null,
  { ensemble }: AuthProviders,
): 'success' | 'fail' | 'skip' | undefined {
  if (scheme !== 'ensemble' || ensemble === undefined) return undefined;
  if (ensemble.names === undefined || name === null || name.length === 0) return 'skip';
  return ensemble.names.has(decodeUtf8(name)) ? 'success' : 'fail';
}

/** Merges ids in the real server's hash set order, which is visible in whoAmI and in expanded `auth` ACLs. */
export function mergeIds(known: readonly Id[], more: readonly Id[]): readonly Id[] {
  const merged = [...known];
  for (const id of more) {
    if (!merged.some((other) => other.scheme === id.scheme && other.id === id.id)) merged.push(id);
  }
  // Add 1 because ZooKeeper uses a ConcurrentHashMap, which resizes one entry earlier than a HashMap.
  return inHashOrder(merged, idHash, hashMapCapacity(merged.length + 1));
}

/** The hash code that Java computes for an id. */
function idHash({ scheme, id }: Id): number {
  return (Math.imul(37, (Math.imul(37, 17) + javaHash(scheme)) | 0) + javaHash(id)) | 0;
}

/** Validates an ACL and expands `auth`. @returns the ACL to store, or undefined for InvalidACL */
export function normalizeAcl(
  ids: readonly Id[],
  acl: readonly Acl[] | null,
  auth: AuthProviders,
): Acl[] | undefined {
  const distinct = new Map(
    acl?.map((entry) => [JSON.stringify([entry.perms, entry.scheme, entry.id]), entry]),
  );
  const expanded = [...distinct.values()].map((entry): Acl[] => {
    const { perms, scheme, id } = entry;
    if (scheme === 'auth') {
      return ids
        .filter((candidate) => authenticates(candidate.scheme, auth))
        .map((candidate) => ({ perms, ...candidate }));
    }

    const isAvailable = scheme === 'world' || scheme === 'ip' || authenticates(scheme, auth);
    return isAvailable && WELL_FORMED.get(scheme)?.(id) ? [entry] : [];
  });

  return expanded.length > 0 && expanded.every(({ length }) => length > 0)
    ? expanded.flat()
    : undefined;
}

export function isAllowed(
  acl: readonly Acl[],
  perms: number,
  ids: readonly Id[],
  auth: AuthProviders,
): boolean {
  const isGranted = acl.some((entry) => (entry.perms & perms) !== 0 && covers(entry, ids, auth));
  return isGranted || acl.length === 0 || ids.some(({ scheme }) => scheme === 'super');
}

/** Returns the ACL for a getACL reply. Without ADMIN permission, digest hashes are masked as `x`. */
export function visibleAcl(
  acl: readonly Acl[],
  ids: readonly Id[],
  auth: AuthProviders,
  skipAcl: boolean,
): readonly Acl[] {
  if (skipAcl || isAllowed(acl, Perm.admin, ids, auth)) return acl;
  return acl.map((entry) =>
    entry.scheme === 'digest' && entry.id.includes(':')
      ? { ...entry, id: `${entry.id.split(':', 1)[0]}:x` }
      : entry,
  );
}

/** Returns the user name for a whoAmI reply, without the password hash. */
export function userName(id: Id): string {
  return id.scheme === 'digest' ? (id.id.split(':', 1)[0] ?? id.id) : id.id;
}

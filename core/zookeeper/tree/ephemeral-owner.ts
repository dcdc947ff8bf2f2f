/**
 * The meanings of ephemeralOwner (`EphemeralType`): none, a session, a container or a time to live.
 * Clients see only sessions.
 */

/** Only the top bit is set. */
export const CONTAINER_OWNER = -(2n ** 63n);

/** `0xff` in the top byte, the feature id 0 in the next two, then the time to live. */
const TTL_MARK = 0xffn << 56n;
const TTL_MASK = 0xffffffn << 40n;
/** The TTL field has 40 bits. */
export const MAX_TTL_MS = (1n << 40n) - 1n;

export type OwnerKind = 'none' | 'session' | 'container' | 'ttl';

export function ownerKind(owner: bigint): OwnerKind {
  if (owner === 0n) return 'none';
  if (owner === CONTAINER_OWNER) return 'container';
  if ((BigInt.asUintN(64, owner) & TTL_MASK) === TTL_MARK) return 'ttl';
  return 'session';
}

export function ttlOwner(ttlMs: bigint): bigint {
  return BigInt.asIntN(64, TTL_MARK | ttlMs);
}

export function ttlOfOwner(owner: bigint): bigint {
  return owner & MAX_TTL_MS;
}

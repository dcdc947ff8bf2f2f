/**
 * Encodes and decodes `ephemeralOwner` (`EphemeralType`), which holds 0, a session id, a container mark or a TTL.
 * Clients are shown only session ids.
 */

/** The `ephemeralOwner` of a container node: Java's `Long.MIN_VALUE`. */
export const CONTAINER_OWNER = -(2n ** 63n);

/** The `ephemeralOwner` of a TTL node has `0xff` in the top byte, then two zero bytes, then the TTL. */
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

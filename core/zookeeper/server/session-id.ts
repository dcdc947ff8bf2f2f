/**
 * Session ids and passwords, compatible with those of real servers. Any server can derive the
 * password from the id.
 */

import { CONTAINER_OWNER } from '../tree/ephemeral-owner.ts';

const PASSWORD_SEED_MASK = 0xb3415c00n;
const MASK_48 = (1n << 48n) - 1n;
const MULTIPLIER = 0x5deece66dn;
const PASSWORD_LENGTH = 16;

/** Returns a server's first session id: the server id in the top byte, 40 clock bits, then a 16-bit counter. */
export function firstSessionId(serverId: number, elapsedMs: number): bigint {
  const clock = BigInt(Math.floor(elapsedMs) % 2 ** 40);
  const id = BigInt.asIntN(64, (BigInt(serverId) << 56n) + (clock << 16n));
  // Skip the value that is reserved for the `ephemeralOwner` of container nodes.
  return id === CONTAINER_OWNER ? id + 1n : id;
}

/** Derives a session's password: 16 bytes from `java.util.Random`, seeded from the session id. */
export function sessionPassword(session: bigint): Uint8Array {
  let seed = (BigInt.asUintN(64, session) ^ PASSWORD_SEED_MASK ^ MULTIPLIER) & MASK_48;
  const password = new Uint8Array(PASSWORD_LENGTH);
  for (let at = 0; at < PASSWORD_LENGTH; at += 4) {
    seed = (seed * MULTIPLIER + 0xbn) & MASK_48;
    let word = Number(BigInt.asIntN(32, seed >> 16n));
    for (let i = at; i < at + 4; i++, word >>= 8) password[i] = word & 0xff;
  }
  return password;
}

export function isSessionPassword(session: bigint, password: Uint8Array): boolean {
  if (session === 0n || password.length !== PASSWORD_LENGTH) return false;
  return sessionPassword(session).every((byte, i) => byte === password[i]);
}

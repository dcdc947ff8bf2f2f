/** Converts the session ids of client libraries to the notation of scenarios. */

import { hexId } from '../../core/stdlib/java/index.ts';

const BYTES = 8;

/** Formats a session id as `0x10000a3c5d20001`. @throws RangeError if it is invalid or has lost precision */
export function formatSessionId(session: bigint | string | Uint8Array): string {
  if (typeof session === 'bigint') return hexId(session);
  if (typeof session === 'string' && /^(0x[0-9a-f]+|-?\d+)$/i.test(session))
    return hexId(BigInt(session));
  if (session instanceof Uint8Array && session.length === BYTES) {
    return hexId(BigInt(`0x${Buffer.from(session).toString('hex')}`));
  }
  const wanted = 'a bigint, a string such as `0x10000a3c5d20001`, or 8 bytes';
  throw new RangeError(`\`${String(session)}\` is not a valid session id; use ${wanted}`);
}

/** Helpers for bytes: concatenation, hexadecimal text, and random UUIDs. */

import { hexOf } from '../../core/java/index.ts';
import type { System } from '../../core/plugin/index.ts';
import { isZeros } from '../../core/plugin/internal.ts';

export { hexOf as hex };

export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1) return parts[0]!;
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    if (!isZeros(part)) bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** `UUID.randomUUID`, drawn from the random stream `label`. */
export function randomUuid(sys: System, label: string): string {
  const bytes = sys.random(label).bytes(16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return hexOf(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

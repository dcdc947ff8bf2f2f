/** Helpers for bytes: concatenation, hexadecimal text, and random UUIDs. */

import type { System } from '../../core/plugin/index.ts';
import { joinBytes as copyJoined } from '../../core/plugin/internal.ts';
import { hexOf } from '../../core/stdlib/java/index.ts';

export { hexOf as hex };

/** Concatenates byte arrays. Unlike core's `joinBytes`, returns a lone array without copying it. */
export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  return parts.length === 1 ? parts[0]! : copyJoined(parts);
}

/** `UUID.randomUUID`, drawn from the random stream `label`. */
export function randomUuid(sys: System, label: string): string {
  const bytes = sys.random(label).bytes(16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x40;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return hexOf(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

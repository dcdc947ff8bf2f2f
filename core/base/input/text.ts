/** Reads a user's text file in whichever encoding their editor or shell wrote it. */

import { readFileSync } from 'node:fs';
import { markedEncoding } from './decode.ts';

/**
 * Drops the byte order mark, and replaces invalid bytes. Files for simulated hosts need the stricter `decodeText`.
 * @throws an error with a Node error code, such as ENOENT
 */
export function readText(path: string): string {
  const bytes = readFileSync(path);
  return new TextDecoder(markedEncoding(bytes)).decode(bytes);
}

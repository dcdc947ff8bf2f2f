/** `TextOutputFormat`: a line for each key and value, with a tab between them. */

import type { Pair } from './i-file.ts';

export function textOutput(pairs: readonly Pair<unknown, unknown>[]): Uint8Array {
  return new TextEncoder().encode(pairs.map(([key, value]) => `${key}\t${value}\n`).join(''));
}

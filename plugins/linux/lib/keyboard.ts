/** Discards terminal input for programs that run until Ctrl-C, such as `tail -f`. */

import type { System } from '../../../core/plugin/index.ts';
import { isSubstitutedInStep } from '../../../core/plugin/internal.ts';

/**
 * Reads the keyboard and ignores it. The terminal then counts as waiting for input, so that a
 * scenario or a user can continue in another terminal while the program runs.
 */
export async function ignoreKeyboard(sys: System): Promise<void> {
  // A step that waits for input fails, but the reader of `<(…)` may still end it.
  if (!sys.stdin.interactive || isSubstitutedInStep(sys)) return;
  while ((await sys.stdin.readLine()) !== undefined);
}

/** The error for two flags that cannot be used together. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';

export function throwConflict(
  first: string,
  second: string,
  why: string,
  fix = 'Remove one of them.',
): never {
  const flags = { first: `\`${first}\``, second: `\`${second}\`` };
  throw new QuorateError('command-line/together', { ...flags, why, cure: fix });
}

/** The error for two flags that cannot be used together. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';

export function throwConflict(
  first: string,
  second: string,
  why: string,
  fix = 'Leave one of them out.',
): never {
  const flags = { first: `\`${first}\``, second: `\`${second}\`` };
  throw new QuorateError('command-line/together', { ...flags, why, cure: fix });
}

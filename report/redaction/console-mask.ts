/** Masks the secrets in what users' plugins print. The mask needs the parsers of all formats, so it is loaded on demand. */

import { lazy } from '../../core/base/util/lazy.ts';
import type { SecretSource } from '../../core/runner/plugin-console.ts';
import type { ConsoleFilter } from '../../core/workers/host-console.ts';

export async function loadConsoleMask(source: SecretSource): Promise<ConsoleFilter['mask']> {
  const { SecretMask } = await import('./secret-mask.ts');
  // Most runs print nothing.
  const mask = lazy(() =>
    'spellings' in source ? SecretMask.of(source.spellings) : new SecretMask(source.scenario),
  );
  return (text) => mask().inData(text);
}

/** Names `run.ts` for the worker thread that runs a scenario with real processes. */

import { compiledModule } from '../../core/workers/compiled.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';
import type { CustomRunner } from '../run/custom-runner.ts';
import type { RunnerSettings } from './run.ts';

/** @param mask knows the secrets that only the user's files name, such as the default of a parameter */
export function commandsRunner(
  mask: SecretMask,
  settings: Omit<RunnerSettings, 'spellings'>,
): CustomRunner {
  return {
    moduleUrl: compiledModule('features/services/run.js'),
    settings: { ...settings, spellings: [...mask.spellings] } satisfies RunnerSettings,
  };
}

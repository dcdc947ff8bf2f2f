/** Names `run.ts` for the worker thread that runs a scenario with real processes. */

import { compiledModule } from '../../core/workers/compiled.ts';
import type { CustomRunner } from '../run/pool/run-worker.ts';

export function commandsRunner(keepLogs: string | undefined): CustomRunner {
  return { moduleUrl: compiledModule('features/services/run.js'), settings: { keepLogs } };
}

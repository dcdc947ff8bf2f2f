/** Names `run.ts` for the worker thread that runs a scenario with real processes. */

import type { CustomRunner } from '../../core/runner/pool/run-worker.ts';
import { compiledModule } from '../../core/workers/compiled.ts';

export function commandsRunner(keepLogs: string | undefined): CustomRunner {
  return { moduleUrl: compiledModule('features/services/run.js'), settings: { keepLogs } };
}

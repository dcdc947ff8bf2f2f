/** What a worker thread needs to run scenarios on the real software. */

import { compiledModule } from '../executor/compiled.ts';
import type { CustomRunner } from '../pool/run-worker.ts';
import type { ScenarioModel } from '../scenario/model.ts';
import type { Installation } from './machine/install.ts';

export interface RealOptions {
  /** The installed software, keyed by {@link installationKey}. */
  readonly installations: Readonly<Record<string, Installation>>;
  readonly slackMs: number;
  /** The folder of `--keep-logs`. */
  readonly keepLogs: string | undefined;
}

export function installationKey({ cluster }: ScenarioModel): string {
  return JSON.stringify(cluster.software ?? {});
}

export function realRunner(settings: RealOptions): CustomRunner {
  return { moduleUrl: compiledModule('core/real/run.js'), settings };
}

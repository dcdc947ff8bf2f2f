/** What a worker thread needs to run scenarios on the real software. */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import { compiledModule } from '../../core/workers/compiled.ts';
import type { CustomRunner } from '../run/custom-runner.ts';
import type { Installation } from './install/install.ts';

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
  return { moduleUrl: compiledModule('features/apache/run.js'), settings };
}

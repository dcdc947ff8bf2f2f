/** What a reporter of `quorate assess` is. Each has a file in this folder. */

import type { ReporterOptions } from '../../report/reporter.ts';
import type { LoadedCluster } from '../../scenario/cluster-loader.ts';
import type { Assessed, Progress } from '../assess.ts';

export interface AssessReporter extends Partial<Progress> {
  onEnd(assessed: Assessed): void | Promise<void>;
}

export interface AssessReporterOptions
  extends Pick<ReporterOptions, 'write' | 'colour' | 'columns'> {
  readonly version: string;
  readonly cluster: LoadedCluster;
  /** Where the paths of the played files begin. */
  readonly root: string;
}

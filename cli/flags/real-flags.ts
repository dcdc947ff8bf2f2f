/** The flags of runs on the real software, which `run` and `compare` share. */

import type { Versions } from '../../core/plugin/declarations/releases.ts';
import type { PrepareOptions } from '../../features/apache/prepare.ts';

export interface RealFlags {
  /** The extra time allowed in runs on the real software, in microseconds. */
  readonly slack?: number;
  readonly software?: Versions;
  readonly keepLogs?: string;
}

/** Builds the options from the flags. Logs progress to stderr, since stdout may carry a machine-readable report. */
export function realOptionsFromFlags(flags: RealFlags): PrepareOptions {
  const { slack, software = {}, keepLogs } = flags;
  const onProgress = (text: string) => void process.stderr.write(`${text}\n`);
  return {
    slackMs: slack === undefined ? undefined : slack / 1_000,
    software,
    keepLogs,
    onProgress,
  };
}

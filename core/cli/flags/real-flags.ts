/** The flags of runs on the real software, which `run` and `compare` share. */

import type { Command } from 'commander';
import type { Versions } from '../../plugin/releases.ts';
import type { PrepareOptions } from '../../real/prepare.ts';
import { optionWithEnv, softwareOption } from './selection-flags.ts';
import { readDuration } from './values.ts';

export interface RealFlags {
  /** Microseconds. */
  readonly slack?: number;
  readonly software?: Versions;
}

export function addRealFlags(command: Command): void {
  const about = 'how much later than its time limit a step of a real run may end (default: 30s)';
  command.addOption(optionWithEnv('--slack <duration>', about, readDuration));
  command.addOption(softwareOption());
}

/** Progress goes to stderr, since stdout may carry a machine-readable report. */
export function realOptionsFromFlags({ slack, software = {} }: RealFlags): PrepareOptions {
  const onProgress = (text: string) => void process.stderr.write(`${text}\n`);
  return { slackMs: slack === undefined ? undefined : slack / 1_000, software, onProgress };
}

/** The flags of runs on the real software, which `run` and `compare` share. */

import type { Command } from 'commander';
import type { RealWishes } from '../../real/prepare.ts';
import { settingOption } from './selection-flags.ts';
import { readDuration } from './values.ts';

export interface RealFlags {
  /** Microseconds. */
  readonly slack?: number;
  readonly software?: readonly string[];
}

export function addRealFlags(command: Command): void {
  command
    .addOption(
      settingOption(
        '--slack <duration>',
        'how much later than its time limit a step of a real run may end (default: 30s)',
        readDuration,
      ),
    )
    .addOption(
      settingOption<readonly string[]>(
        '--software <product=version>',
        'another version for real runs, such as hadoop=3.4.1; can be repeated',
        (text, before = []) => [...before, ...text.split(',')],
      ),
    );
}

/** Progress goes to stderr, since stdout may be a report for programs. */
export function wishesOf({ slack, software = [] }: RealFlags): RealWishes {
  const tell = (text: string) => void process.stderr.write(`${text}\n`);
  return { slackMs: slack === undefined ? undefined : slack / 1_000, software, tell };
}

/** `--uptime`, and the `uptime` of the configuration file. */

import type { Command, Option } from 'commander';
import type { DurationRange } from '../../core/plugin/values/duration.ts';
import type { UptimeSetting } from '../../core/scenario/uptime.ts';
import { readDurationRange } from '../../features/config/values.ts';
import { optionWithEnv } from './selection-flags.ts';

export function uptimeOption(): Option {
  const about =
    'let a running cluster idle this long before the timeline, such as 5m or 1m..10m; the seed picks the value';
  return optionWithEnv('--uptime <range>', about, readDurationRange);
}

export function uptimeSetting(command: Command): UptimeSetting | undefined {
  const range: DurationRange | undefined = command.getOptionValue('uptime');
  return range && { range, overrides: command.getOptionValueSource('uptime') !== 'config' };
}

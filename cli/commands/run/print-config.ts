/** `--print-config`: prints the effective settings of a run and the source of each value. */

import type { Command } from 'commander';
import { formatDuration, formatDurationRange } from '../../../core/plugin/values/duration.ts';
import { CONFIG_KEYS, isMapShape } from '../../../features/config/keys.ts';
import { formatVersions } from '../../../report/text/units.ts';
import { formatTable } from '../../../report/text/width.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { defaultJunitFormat } from '../../output/outputs.ts';
import type { AppliedConfig } from '../command.ts';
import { defaultUptime } from './run-arguments.ts';
import type { RunSettings } from './settings.ts';
import { toFlagName } from './settings.ts';

/** These keys do not affect `run`. */
const KEYS_OF_OTHERS = ['outOfScope', 'applyToPlay'];

export function printConfig(
  paths: readonly string[],
  flags: RunFlags,
  settings: RunSettings,
  command: Command,
  config: AppliedConfig | undefined,
): number {
  const output = new CommandOutput(flags.color);
  const keys = Object.entries(CONFIG_KEYS).filter(
    ([key, { shape, isUnlisted }]) =>
      !isMapShape(shape) && !isUnlisted && !KEYS_OF_OTHERS.includes(key),
  );
  const rows = keys.map(([key, { option }]) => {
    if (option === undefined) {
      const source =
        config?.places.get('paths') ?? (paths.length > 0 ? 'the arguments' : 'default');
      return [key, paths.join(', ') || '.', output.style.dim(source)];
    }

    const flag = option as keyof RunFlags;
    const source =
      config?.places.get(flag) ?? describeSource(flag, command.getOptionValueSource(flag));
    return [key, formatValue(flag, flags, settings), output.style.dim(source)];
  });
  output.print([`configuration  ${config?.file ?? 'no file'}`, '', ...formatTable(rows)]);
  return 0;
}

function describeSource(flag: string, origin: string | undefined): string {
  if (origin === 'cli') return toFlagName(flag);
  if (origin === 'env') return `QUORATE${toFlagName(flag).toUpperCase().replace(/-+/g, '_')}`;
  return 'default';
}

const NONE = '-';

function formatValue(flag: keyof RunFlags, flags: RunFlags, settings: RunSettings): string {
  switch (flag) {
    case 'seed':
      if (settings.sweep.length > 0) return NONE;
      return String(flags.seed ?? "the scenario's, or 1");
    case 'seeds':
      return settings.sweep.join(', ') || NONE;
    case 'executor':
      return settings.executor;
    case 'jobs':
      return String(settings.jobs ?? 'auto');
    case 'strict':
      return String(settings.isStrict);
    case 'timeout':
    case 'maxTime':
      return flags[flag] === undefined ? NONE : formatDuration(flags[flag]);
    case 'uptime': {
      const range = flags.uptime ?? defaultUptime(settings)?.range;
      return range ? formatDurationRange(range) : NONE;
    }
    case 'slack':
      return flags.slack === undefined ? '30s' : formatDuration(flags.slack);
    case 'software':
      return formatVersions(flags.software, '=') || NONE;
    case 'tag':
      return (
        flags.tag?.map(({ word, excluded }) => (excluded ? `!${word}` : word)).join(', ') || NONE
      );
    case 'reporter':
      return (
        flags.reporter?.map(({ name, file }) => (file ? `${name}=${file}` : name)).join(', ') ??
        'pretty'
      );
    case 'junitFormat':
      return flags.junitFormat ?? defaultJunitFormat();
    case 'color':
      return String(flags.color ?? 'if on a terminal');
    case 'retryStalled':
      return String(settings.stallRetries);
    default:
      return String(flags[flag] ?? false);
  }
}

/** `--strict-level`, its variable and its configuration key all mean `--strict`. No other part of `run` knows them. */

import type { Command, Option } from 'commander';
import { readStrictLevel } from '../../features/config/values.ts';
import { optionWithEnv } from './selection-flags.ts';

export function strictLevelOption(): Option {
  return optionWithEnv('--strict-level <n>', 'the same as --strict', readStrictLevel).hideHelp();
}

/** Call once the configuration is applied. A level yields to a `strict` whose source is at least as strong. */
export function applyStrictLevel(command: Command): void {
  const levelSource = command.getOptionValueSource('strictLevel');
  if (levelSource === undefined) return;

  const source = levelSource === 'config' ? 'config' : 'cli';
  const strictSource = command.getOptionValueSource('strict');
  if (strictSource !== 'cli' && strictSource !== source)
    command.setOptionValueWithSource('strict', true, source);
}

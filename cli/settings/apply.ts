/** Applies configuration values to options that neither a flag nor the environment sets. */

import { dirname, relative, resolve } from 'node:path';
import type { Command, Option } from 'commander';
import type { Problem } from '../../core/plugin/values/source.ts';
import { keyOf, readStrings, readValue, type ValueParser } from '../../features/config/entries.ts';
import { isMapShape } from '../../features/config/keys.ts';
import type { LoadedConfig } from '../../features/config/load.ts';
import { ConfigProblems } from '../../features/config/problems.ts';
import type { AppliedConfig } from '../commands/command.ts';
import { readAcceptedRisks, readLimits } from './policy.ts';

/** @throws ConfigProblems with all errors, also for keys that this command does not use */
export function applyConfig(command: Command, config: LoadedConfig): AppliedConfig['places'] {
  const problems: Problem[] = [];
  const places = new Map<string, string>();
  for (const entry of config.root.entries) {
    const key = keyOf(entry, problems);
    if (!key) continue;
    if (isMapShape(key.shape)) {
      const read = key.shape === 'limits' ? readLimits : readAcceptedRisks;
      command.setOptionValueWithSource(entry.key, read(entry, problems), 'config');
      continue;
    }

    const texts = readStrings(entry, key.shape, problems);
    if (!texts) continue;

    const { file, line, length } = entry.keyAt;
    // A length of 0 means that the key has no position, as in a configuration file that is a script.
    const place = length > 0 ? `${file}:${line}` : file;

    if (key.option === undefined) {
      if (applyPaths(command, texts, config.file)) places.set('paths', place);
      continue;
    }

    // If this command lacks the option, use another command's parser: the value is then validated, but not applied.
    const commandOption = optionOf([command], key.option);
    const option = commandOption ?? optionOf(command.parent?.commands ?? [], key.option);
    const value =
      option &&
      readValue(option.parseArg as ValueParser | undefined, key.shape, texts, entry, problems);
    if (value === undefined || !commandOption || isSet(command, key.option)) continue;

    command.setOptionValueWithSource(key.option, value, 'config');
    places.set(key.option, place);
  }

  if (problems.length > 0) throw new ConfigProblems(problems, config.sources);
  return places;
}

/** Uses the configured `paths`, relative to the configuration file, if the command line has no path arguments. */
function applyPaths(command: Command, paths: readonly string[], file: string): boolean {
  const [givenPaths] = command.processedArgs as [unknown];
  const takesPaths = command.registeredArguments[0]?.name() === 'paths';
  if (!takesPaths || !Array.isArray(givenPaths) || givenPaths.length > 0) return false;
  const directory = dirname(file);
  command.processedArgs[0] = paths.map((path) => relative('', resolve(directory, path)) || '.');
  return true;
}

function isSet(command: Command, name: string): boolean {
  const source = command.getOptionValueSource(name);
  return source !== undefined && source !== 'default';
}

function optionOf(commands: readonly Command[], name: string): Option | undefined {
  const declaredOptions = commands.flatMap(({ options }) => options);
  return declaredOptions.find((option) => option.attributeName() === name);
}

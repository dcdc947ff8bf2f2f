/** The settings of `play`: its options, and the project's configuration file where they say nothing. */

import { resolve } from 'node:path';
import { english } from '../../core/base/errors/message.ts';
import { parseDurationRange } from '../../core/plugin/values/duration.ts';
import type { DecidingSettings } from '../../core/scenario/deciding-settings.ts';
import type { UptimeSetting } from '../../core/scenario/uptime.ts';
import { ConfigProblems } from '../config/problems.ts';
import { loadProjectSettings, loadSettingsForPlay } from '../config/project-settings.ts';
import { invalidScenarioError } from './problems.ts';

interface DecidingOptions {
  readonly seed?: number;
  readonly uptime?: string;
  readonly strict?: boolean | undefined;
}

/**
 * @param config undefined if the project decides
 * @throws RangeError for an invalid option, WrongScenario for an invalid configuration file
 */
export async function resolveSettings(
  { seed, uptime, strict }: DecidingOptions,
  config: string | boolean | undefined,
  directory: string,
): Promise<DecidingSettings> {
  if (config !== undefined && typeof config !== 'string' && typeof config !== 'boolean')
    throw new RangeError(`\`${config}\` is not a valid config; use a path, \`true\` or \`false\``);

  const settings = await projectSettings(config, resolve(directory)).catch(
    async (error: unknown) => {
      if (!(error instanceof ConfigProblems)) throw error;
      throw await invalidScenarioError(error.problems, error.sources, 'the configuration file');
    },
  );

  return {
    ...settings,
    ...(seed !== undefined && { seeds: [seed] }),
    ...(uptime !== undefined && { uptime: readUptime(uptime) }),
    isStrict: strict ?? settings.isStrict,
  };
}

async function projectSettings(
  config: string | boolean | undefined,
  directory: string,
): Promise<DecidingSettings> {
  if (config === undefined) return loadSettingsForPlay(directory);
  return (await loadProjectSettings(config, directory)).settings;
}

/** @throws RangeError if the text is neither a duration nor a range */
function readUptime(text: string): UptimeSetting {
  const parsed = parseDurationRange(String(text), 'same');
  if ('value' in parsed) return { range: parsed.value, overrides: true };
  throw new RangeError(`the uptime \`${text}\` ${english(parsed.wrong)}`);
}

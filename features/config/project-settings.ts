/** Finds the project's settings for an entry point that has no flags for them. */

import { booleanOf } from '../../core/base/util/booleans.ts';
import { type DecidingSettings, NO_SETTINGS } from '../../core/scenario/deciding-settings.ts';
import { DEFAULT_TIMING } from '../../core/scenario/default-timing.ts';
import { hasConfig } from './find.ts';

export interface ProjectSettings {
  readonly settings: DecidingSettings;
  /** The absolute path of the configuration file, if there is one. */
  readonly file: string | undefined;
}

/**
 * @param choice as `--config`: a path, `true` for the nearest file, or `false` for none
 * @throws QuorateError with a code `config/…`; ConfigProblems
 */
export async function loadProjectSettings(
  choice: string | boolean,
  directory = process.cwd(),
): Promise<ProjectSettings> {
  const none = { settings: defaultSettings(), file: undefined };
  if (choice === false || (choice === true && !hasConfig(directory))) return none;
  const [{ loadConfig }, { readSettings }] = await Promise.all([
    import('./load.ts'),
    import('./settings.ts'),
  ]);
  const config = await loadConfig(choice === true ? undefined : choice, directory);
  return config ? { settings: readSettings(config), file: config.file } : none;
}

/**
 * Returns the settings of the nearest configuration file, unless it has `applyToPlay: false`.
 * @throws QuorateError with a code `config/…`; ConfigProblems
 */
export async function loadSettingsForPlay(directory: string): Promise<DecidingSettings> {
  if (!hasConfig(directory)) return defaultSettings();

  const [{ loadConfig }, { readSettings }] = await Promise.all([
    import('./load.ts'),
    import('./settings.ts'),
  ]);
  const config = await loadConfig(undefined, directory);
  if (!config) return defaultSettings();

  const applyToPlay = config.root.entries.find(({ key }) => key === 'applyToPlay')?.value;
  const isDeclined = applyToPlay?.kind === 'scalar' && booleanOf(applyToPlay.text) === false;
  return isDeclined ? defaultSettings() : readSettings(config);
}

function defaultSettings(): DecidingSettings {
  return { ...NO_SETTINGS, uptime: DEFAULT_TIMING.uptime() };
}

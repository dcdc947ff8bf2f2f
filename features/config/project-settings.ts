/** Finds the project's settings for an entry point that has no flags for them. */

import { booleanOf } from '../../core/base/util/booleans.ts';
import { type DecidingSettings, NO_SETTINGS } from '../../core/scenario/deciding-settings.ts';
import { hasConfig } from './find.ts';
import { CONFIG_KEYS, type DecidingKey } from './keys.ts';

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
  const none = { settings: NO_SETTINGS, file: undefined };
  if (choice === false || (choice === true && !hasConfig(directory))) return none;
  const [{ loadConfig }, { readSettings }] = await Promise.all([
    import('./load.ts'),
    import('./settings.ts'),
  ]);
  const config = await loadConfig(choice === true ? undefined : choice, directory);
  return config ? { settings: readSettings(config), file: config.file } : none;
}

/**
 * For `play`, which read no configuration up to 0.1.7. Tests of that time may rely on it, so a project has to ask with
 * `applyToPlay`. `ignored` is its file if that has settings, and does not say whether to apply them.
 * @throws ConfigProblems, only if the project has asked
 */
export async function loadSettingsForPlay(
  directory: string,
): Promise<{ readonly settings: DecidingSettings; readonly ignored?: string }> {
  const settings = NO_SETTINGS;
  if (!hasConfig(directory)) return { settings };

  const [{ loadConfig }, { readSettings }] = await Promise.all([
    import('./load.ts'),
    import('./settings.ts'),
  ]);
  const config = await loadConfig(undefined, directory).catch(() => null);
  if (config === null) return { settings, ignored: 'the configuration file, which cannot be read' };
  if (!config) return { settings };

  const { entries } = config.root;
  const applyToPlay = entries.find(({ key }) => key === 'applyToPlay')?.value;
  if (applyToPlay?.kind === 'scalar' && booleanOf(applyToPlay.text) === false) return { settings };
  if (applyToPlay) return { settings: readSettings(config) };

  const hasDecidingKey = entries.some(({ key }) => CONFIG_KEYS[key as DecidingKey]?.decides);
  return hasDecidingKey ? { settings, ignored: config.file } : { settings };
}

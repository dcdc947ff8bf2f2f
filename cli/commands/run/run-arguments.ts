/** What `quorate run` is asked to do, and the runs that its filters select. */

import type { DecidingSettings } from '../../../core/scenario/deciding-settings.ts';
import { DEFAULT_TIMING } from '../../../core/scenario/default-timing.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { UptimeSetting } from '../../../core/scenario/uptime.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { type Selection, selectRuns } from '../../selection/selection.ts';
import type { RunTargets } from '../../selection/targets.ts';
import type { AppliedConfig } from '../command.ts';
import type { StoredOptions } from './run-options.ts';
import type { RunSettings } from './settings.ts';

export interface RunArguments {
  readonly targets: RunTargets;
  readonly flags: RunFlags;
  readonly settings: RunSettings;
  readonly uptime: UptimeSetting | undefined;
  readonly config: AppliedConfig | undefined;
  /** The options that change the runs, and that do not come from the configuration file. */
  readonly typed: StoredOptions;
}

export interface LoadedRuns {
  readonly given: RunArguments;
  readonly loaded: LoadedFiles;
  readonly selection: Selection;
}

export function decidingSettings({ flags, settings, uptime }: RunArguments): DecidingSettings {
  const { software, maxTime } = flags;
  const { seeds, isStrict } = settings;
  return { software, uptime: uptime ?? defaultUptime(settings), maxTime, seeds, isStrict };
}

/** Real software gets none, since it would have to idle in wall-clock time. */
export function defaultUptime({ executor }: RunSettings): UptimeSetting | undefined {
  return executor === 'real' ? undefined : DEFAULT_TIMING.uptime();
}

export function selectAll(
  loaded: LoadedFiles,
  { targets, flags, settings }: RunArguments,
): Selection {
  const { seeds, replayFlags } = settings;
  return selectRuns(loaded, { ...flags, targets, seeds, flags: replayFlags });
}

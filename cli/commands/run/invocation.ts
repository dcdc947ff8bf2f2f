/** The first phase of `quorate run`: starts the worker threads, loads the files and opens the reporters. */

import { loadSettingsOf } from '../../../core/scenario/deciding-settings.ts';
import type { LoadedFiles, LoadOptions } from '../../../core/scenario/load-scenarios.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { maskOfFiles, SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ReporterGroup } from '../../output/reporters.ts';
import { openReporters } from '../../output/reporters.ts';
import { type InputsByScenario, inputsOfRealRuns } from '../../real-inputs.ts';
import type { Selection } from '../../selection/selection.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { repeatFailed } from './repeat-failed.ts';
import type { TranscriptUpdates } from './rewrite.ts';
import {
  decidingSettings,
  type LoadedRuns,
  type RunArguments,
  selectAll,
} from './run-arguments.ts';
import { currentRound, type WatchRound } from './watch/serve-rounds.ts';

export interface Invocation extends RunArguments {
  readonly startedAtMs: number;
  /** Set under `--watch`. */
  readonly round: WatchRound | undefined;
  readonly pool: RunPool;
  readonly interruption: SignalHandler;
  readonly loaded: LoadedFiles;
  readonly inputs: InputsByScenario;
  /** Loads one of the files again, without the others. */
  readonly loadAlone: (file: string) => Promise<LoadedFiles>;
  /** The runs that the filters and `--last-failed` select. */
  readonly selection: Selection;
  readonly mask: SecretMask;
  readonly reporter: ReporterGroup;
  /** Set only for `-u`. */
  readonly updates: TranscriptUpdates | undefined;
  /** Loaded only for `--break` and `--pause`. */
  readonly interactive: typeof import('./interactive-run.ts') | undefined;
}

/** @throws QuorateError shell/needs-terminal, command-line/unwritable */
export async function openInvocation(commandLineArguments: RunArguments): Promise<Invocation> {
  const startedAtMs = performance.now();
  const { flags, settings } = commandLineArguments;
  const isInteractive = flags.break !== undefined || flags.pause;
  const interactive = isInteractive ? await import('./interactive-run.ts') : undefined;
  interactive?.assertTerminal(flags);

  // The threads start first, so that they load their code while the files are read.
  const round = currentRound();
  const pool = round?.warmPool ?? new RunPool(settings.jobs ?? 1, settings.executor);
  const interruption = new SignalHandler(() => pool.stopAll());
  round?.onStop(() => interruption.interrupt());
  const { plugins } = pool;
  const stopped = () => interruption.isSignalled();
  const { given, loaded, selection } = await loadRuns(commandLineArguments, { plugins, stopped });
  const options = { ...loadOptionsOf(given), plugins };

  const inputs = await inputsOfRealRuns(loaded);

  // An invalid scenario has no model to take its parameters from, so pass the `--param` values to the mask too.
  const mask =
    loaded.problems.length > 0
      ? new SecretMask(loaded.sources, loaded.scenarios, flags.param)
      : maskOfFiles(loaded);
  const reporter = await openReporters(flags, mask, loaded.sources, {
    watched: interactive !== undefined,
    reduceSources: async () =>
      (await import('./shared-sources.ts')).sharedSources(loaded, mask, options),
  });
  const rewrite = flags.update ? await import('./rewrite.ts') : undefined;

  return {
    ...given,
    startedAtMs,
    round,
    pool,
    interruption,
    loaded,
    inputs,
    loadAlone: async (file) =>
      (await import('../../../features/project/load-project.ts')).loadProject([file], options),
    selection,
    mask,
    reporter,
    updates: rewrite && new rewrite.TranscriptUpdates(loaded, mask),
    interactive,
  };
}

/** With `--last-failed`, the arguments that it returns include the options of the failed runs. */
export async function loadRuns(
  given: RunArguments,
  options: LoadOptions = {},
): Promise<LoadedRuns> {
  const { loadProject } = await import('../../../features/project/load-project.ts');
  const load = (runArguments: RunArguments) =>
    loadProject(runArguments.targets.paths, { ...loadOptionsOf(runArguments), ...options });
  const loaded = await load(given);
  const loadedRuns = { given, loaded, selection: selectAll(loaded, given) };
  return given.flags.lastFailed ? repeatFailed(loadedRuns, load) : loadedRuns;
}

function loadOptionsOf(given: RunArguments): LoadOptions {
  return { params: given.flags.param, ...loadSettingsOf(decidingSettings(given)) };
}

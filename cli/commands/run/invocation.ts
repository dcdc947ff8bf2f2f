/** The first phase of `quorate run`: starts the worker threads, loads the files and opens the reporters. */

import { maskOfFiles, SecretMask } from '../../../core/redaction/secret-mask.ts';
import { RunPool } from '../../../core/runner/pool/run-pool.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { UptimeSetting } from '../../../core/scenario/uptime.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import type { ReporterGroup } from '../../output/reporters.ts';
import { openReporters } from '../../output/reporters.ts';
import type { RunTargets } from '../../selection/targets.ts';
import { SignalHandler } from '../../signal-handler.ts';
import type { AppliedConfig } from '../command.ts';
import type { RunSettings } from './settings.ts';

export interface RunArguments {
  readonly targets: RunTargets;
  readonly flags: RunFlags;
  readonly settings: RunSettings;
  readonly uptime: UptimeSetting | undefined;
  readonly config: AppliedConfig | undefined;
}

export interface Invocation extends RunArguments {
  readonly startedAtMs: number;
  readonly pool: RunPool;
  readonly interruption: SignalHandler;
  readonly loaded: LoadedFiles;
  readonly reporter: ReporterGroup;
  /** Loaded only for `--break` and `--pause`. */
  readonly interactive: typeof import('./interactive-run.ts') | undefined;
}

/** @throws QuorateError shell/needs-terminal, command-line/unwritable */
export async function openInvocation(given: RunArguments): Promise<Invocation> {
  const startedAtMs = performance.now();
  const { targets, flags, settings, uptime } = given;
  const isInteractive = flags.break !== undefined || flags.pause;
  const interactive = isInteractive ? await import('./interactive-run.ts') : undefined;
  interactive?.assertTerminal(flags);
  // The threads start first, so that they load their code while the files are read.
  const pool = new RunPool(settings.jobs ?? 1, settings.executor);
  const interruption = new SignalHandler(() => pool.stopAll());
  const { loadProject } = await import('../../../features/import/load-project.ts');
  const options = { params: flags.param, software: flags.software, uptime, plugins: pool.plugins };
  const loaded = await loadProject(targets.paths, {
    ...options,
    stopped: () => interruption.isSignalled(),
  });
  // The parameters of an invalid scenario are in no model.
  const mask =
    loaded.problems.length > 0
      ? new SecretMask(loaded.sources, loaded.scenarios, flags.param)
      : maskOfFiles(loaded);
  const reporter = await openReporters(flags, mask, loaded.sources, {
    watched: interactive !== undefined,
    reduceSources: async () =>
      (await import('./shared-sources.ts')).sharedSources(loaded, mask, options),
  });
  return { ...given, startedAtMs, pool, interruption, loaded, reporter, interactive };
}

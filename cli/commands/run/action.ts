/** Implements `quorate run`. Loaded only after the flags are validated. */

import { dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { openOutput } from '../../../core/base/output/outputs.ts';
import { memoize } from '../../../core/base/util/maps.ts';
import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import { maskOfFiles, SecretMask } from '../../../core/redaction/secret-mask.ts';
import type { RunInfo } from '../../../core/report/reporter.ts';
import { formatNote, styleForStream } from '../../../core/report/style.ts';
import { collectUserPlugins } from '../../../core/report/web/own-plugins.ts';
import { type PlannedRun, scenarioRef } from '../../../core/runner/pool/planned-run.ts';
import { RunPool } from '../../../core/runner/pool/run-pool.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { uptimeSetting } from '../../flags/uptime-flag.ts';
import { openReporters } from '../../output/reporters.ts';
import { warningNotes } from '../../output/warning-notes.ts';
import { allowEmptySelection, type Selection, selectRuns } from '../../selection/selection.ts';
import { type RunTargets, readTargets } from '../../selection/targets.ts';
import { SignalHandler } from '../../signal-handler.ts';
import type { AppliedConfig } from '../command.ts';
import { LastFailedStore } from './last-failed.ts';
import { printConfig } from './print-config.ts';
import { openProgress } from './progress.ts';
import { executeRuns } from './session.ts';
import { executorOf, type RunSettings, resolveRunSettings } from './settings.ts';
import { fingerprintScenarios, selectShard } from './shard.ts';
import { slowRunNote } from './slow-run.ts';
import { AffectedRuns, codeFilesOf } from './watch/affected.ts';
import { sendToWatch, stateOfWatch, type WatchList } from './watch/round.ts';

const DEFAULT_SEED = 1;

/** @throws QuorateError command-line/bad-line, command-line/together, command-line/unwritable */
export async function runCommand(
  words: readonly string[],
  flags: RunFlags,
  command: Command,
  config: AppliedConfig | undefined,
): Promise<number> {
  const startedAt = performance.now();
  const targets = readTargets(words);
  const settings = resolveRunSettings(flags, command);
  if (flags.replay !== undefined) {
    const { replayCommand } = await import('./replay.ts');
    return replayCommand(flags.replay, words, flags, settings);
  }
  if (flags.printConfig) return printConfig(words, flags, settings, command, config);
  if (flags.watch)
    return (await import('./watch/loop.ts')).watchCommand(words, flags, config?.file);
  if (flags.list) return listRuns(targets, flags, settings);
  const isInteractive = flags.break !== undefined || flags.pause;
  const interactive = isInteractive ? await import('./interactive-run.ts') : undefined;
  interactive?.assertTerminal(flags);
  const pool = new RunPool(settings.jobs ?? 1, settings.executor);
  const interruption = new SignalHandler(() => pool.stopAll());
  const { loadProject } = await import('../../../features/import/load-project.ts');
  const uptime = uptimeSetting(command);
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
  const watch = stateOfWatch();
  if (watch) sendToWatch({ list: watchList(loaded, config) });
  const chosen = selectFrom(loaded, targets, flags, settings);
  const affected = watch && new AffectedRuns(chosen, watch);
  const selected = affected?.selection ?? chosen;
  const { selection, real } =
    settings.executor === 'real'
      ? await (await import('./real.ts')).prepareRealSelection(selected, flags)
      : { selection: selected, real: undefined };
  const { runs, problems, errors, notes } = selection;
  if (flags.trace !== undefined) openTraces(flags.trace, selection);
  await reporter.reportProblems(problems);
  const warnings = unnotedWarnings(loaded.warnings, runs);
  const warned = warningNotes(warnings, loaded.loaded, flags.verbose);
  const info: RunInfo = {
    mode: 'run',
    version: packageVersion(),
    seed: runs[0]?.seed ?? settings.seed ?? DEFAULT_SEED,
    seeds: settings.sweep.length > 0 ? settings.sweep : undefined,
    shard: flags.shard,
    sweepId: selection.sweepId,
    fingerprints: settings.seeds && flags.reporter ? fingerprintScenarios(runs) : undefined,
    executor: runs[0] ? executorOf(runs[0].scenario, settings) : settings.executor,
    scenarios: runs.map(scenarioRef),
    hostsOf: hostFinder(runs),
    tunedClusters: [...new Set(runs.flatMap(({ scenario }) => scenario.cluster.tunedBy ?? []))],
    notes: [...notes, ...warned.notes],
    isNoted: warned.isNoted,
    findsCauses: Boolean(flags.why || flags.whyRuns),
    sources: new Map([...loaded.sources].map(([file, text]) => [file, mask.inFile(text)])),
    software: flags.software,
    uptime,
    plugins: pluginNames(loaded.registries.values()),
    ownPlugins: collectUserPlugins(loaded.registries.keys(), process.cwd()),
  };
  const isValid = problems.length === 0 && errors.length === 0;
  const interactiveRun = isValid
    ? interactive?.openInteractiveRun(runs, loaded, pool, flags)
    : undefined;
  const progress = interactiveRun ? undefined : openProgress();
  const session = { settings, real, reporter, progress, pool, interruption, interactiveRun };
  const why = info.findsCauses ? await import('./why.ts') : undefined;
  const experiments = why && new why.Experiments(loaded, flags, settings.timeoutMs);
  const { scenarios, notRun } = await executeRuns(runs, info, { ...session, experiments });
  await experiments?.close();
  new LastFailedStore().record(runs, scenarios);
  if (affected) sendToWatch({ verdicts: affected.verdictsAfter(scenarios) });
  const unread = loaded.unread.map((file) => ({ name: file, file, seed: info.seed }));
  const exitCode = await reporter.finish({
    scenarios,
    notRun: [...notRun, ...unread],
    interrupted: interruption.signal,
    wallTimeMs: performance.now() - startedAt,
    problems,
    warnings: loaded.warnings,
    errors,
  });
  await pool.close();
  const slow = slowRunNote(scenarios, flags);
  if (slow)
    process.stderr.write(`${formatNote(slow, styleForStream(flags.color, process.stderr))}\n`);
  if (flags.update) (await import('./rewrite.ts')).updateTranscripts(scenarios, loaded);
  return exitCode;
}

function hostFinder(runs: readonly PlannedRun[]): NonNullable<RunInfo['hostsOf']> {
  const rolesOf = memoize(({ hosts }: ClusterModel) =>
    hosts.map(({ name, roles }) => ({ name, roles })),
  );
  const clusters = new Map(
    runs.map(({ scenario }) => [`${scenario.file} ${scenario.name}`, scenario.cluster]),
  );
  return ({ file, name }) => {
    const cluster = clusters.get(`${file} ${name}`);
    return cluster && rolesOf(cluster);
  };
}

/** A warning that a run repeats as a note beside its verdict is not printed twice. */
function unnotedWarnings(
  warnings: readonly Problem[],
  runs: readonly PlannedRun[],
): readonly Problem[] {
  const noted = runs.flatMap(({ scenario }) => scenario.notes ?? []).map(({ problem }) => problem);
  return warnings.filter((warning) => !noted.includes(warning));
}

/** `--list`: prints the selection without running it. */
async function listRuns(
  targets: RunTargets,
  flags: RunFlags,
  settings: RunSettings,
): Promise<number> {
  const { loadProject } = await import('../../../features/import/load-project.ts');
  const { printSelection } = await import('../list/action.ts');
  const loaded = await loadProject(targets.paths, { params: flags.param });
  const json = flags.reporter?.some(({ name, file }) => name === 'json' && file === undefined);
  return printSelection(selectFrom(loaded, targets, flags, settings), loaded, { ...flags, json });
}

/** The files that affect the run, for `--watch`. */
function watchList(
  { sources, registries, loaded }: LoadedFiles,
  config?: AppliedConfig,
): WatchList {
  const imported = loaded.flatMap(
    (one) => ('cluster' in one ? one.cluster : one).imported?.usedPaths ?? [],
  );
  const code = [...registries.keys()].flatMap(codeFilesOf);
  const files = [...sources.keys(), ...imported, ...(config ? [config.file] : [])].map((file) =>
    resolve(file),
  );
  const codeFolders = [...new Set(code.map((file) => dirname(file)))];
  return { files: [...new Set([...files, ...code])], code, codeFolders };
}

function selectFrom(
  loaded: LoadedFiles,
  targets: RunTargets,
  flags: RunFlags,
  { seeds, replayFlags }: RunSettings,
): Selection {
  const selection = selectRuns(loaded, { ...flags, targets, seeds, flags: replayFlags });
  const whole = flags.lastFailed ? new LastFailedStore().choose(selection, !seeds) : selection;
  const chosen = flags.shard ? selectShard(whole, flags.shard, loaded) : whole;
  // Allow an empty selection if loading was interrupted, since the unread files might have matched.
  return flags.passWithNoTests || loaded.unread.length > 0 ? allowEmptySelection(chosen) : chosen;
}

function openTraces(pattern: string, { runs }: Selection): void {
  const files = runs.map(({ seed }) => pattern.replaceAll('{seed}', String(seed)));
  for (const file of new Set(runs.length > 0 ? files : [pattern])) openOutput(file);
}

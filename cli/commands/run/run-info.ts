/** Describes the selected runs to the reporters, before the first one starts. */

import { memoize } from '../../../core/base/util/maps.ts';
import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import type { Problem } from '../../../core/plugin/values/source.ts';
import { noteToProblem } from '../../../core/result/stored-notes.ts';
import { type PlannedRun, scenarioRef } from '../../../core/runner/planned-run.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import type { RunInfo } from '../../../report/reporter.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import { warningNotes } from '../../output/warning-notes.ts';
import type { Selection } from '../../selection/selection.ts';
import type { Invocation } from './invocation.ts';
import { decidingSettings } from './run-arguments.ts';
import { executorOf } from './settings.ts';
import { fingerprintScenarios } from './shard.ts';

const DEFAULT_SEED = 1;

export function describeRuns(invocation: Invocation, { runs, notes, sweepId }: Selection): RunInfo {
  const { flags, settings, uptime, loaded, reporter } = invocation;
  const warnings = unnotedWarnings(loaded.warnings, runs);
  const warned = warningNotes(warnings, loaded.loaded, flags.verbose);

  return {
    mode: 'run',
    version: packageVersion(),
    seed: runs[0]?.seed ?? settings.seed ?? DEFAULT_SEED,
    seeds: settings.sweep.length > 0 ? settings.sweep : undefined,
    shard: flags.shard,
    sweepId,
    fingerprints: settings.seeds && flags.reporter ? fingerprintScenarios(runs) : undefined,
    executor: runs[0] ? executorOf(runs[0].scenario, settings) : settings.executor,
    scenarios: runs.map(scenarioRef),
    hostsOf: hostFinder(runs),
    notes: [...notes, ...warned.notes],
    isNoted: (caveat) => warned.isNoted(caveat),
    isNotedFor: warned.isNoted,
    findsCauses: Boolean(flags.why || flags.whyRuns),
    sources: new Map(
      [...loaded.sources].map(([file, text]) => [file, reporter.mask.inFile(text, file)]),
    ),
    software: flags.software,
    uptime,
    settings: decidingSettings(invocation),
    plugins: pluginNames(loaded.registries.values()),
    ownPlugins: collectUserPlugins(loaded.registries.keys(), process.cwd()),
  };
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

/**
 * A warning that a run repeats as a note beside its verdict is not printed twice. Locations are not compared, because
 * the warnings of an imported cluster are moved to the user's files.
 */
function unnotedWarnings(
  warnings: readonly Problem[],
  runs: readonly PlannedRun[],
): readonly Problem[] {
  const noted = runs.flatMap(({ scenario }) => scenario.notes ?? []).map(noteToProblem);
  return warnings.filter(
    ({ code, message }) => !noted.some((note) => note.code === code && note.message === message),
  );
}

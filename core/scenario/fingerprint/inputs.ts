/**
 * Fingerprints of everything that a run loads. They decide whether results from different machines may be merged.
 *
 * Suppose that one machine runs seeds 1-50, and another runs seeds 51-100 after someone has edited a module that the
 * user's program imports. A merged report would claim 100 seeds for code that ran only 50. Hashing the scenario file
 * would miss that edit, as it would miss one to an extended cluster or a configuration file. Hashing the project
 * directory would include logs and reports, which differ between machines. So the hash covers the loaded model and the
 * code that it can load (`code-files.ts`).
 *
 * Whatever can change a run must change the fingerprint. Every field of the model therefore counts unless it is
 * excluded here. A forgotten exclusion causes a visible mismatch, whereas a list of fields to include would silently
 * accept different runs whenever someone forgot to extend it.
 *
 * Two checkouts of the same project must get the same fingerprint. `portable` drops source locations and normalizes
 * line endings, and `withCode` replaces the absolute path of each plugin and script with a hash of its code.
 *
 * Fingerprints also outlive a release: they are stored in reports, and the real outcomes that users commit build on
 * `scenarioInputs` (`features/compare/saved-fingerprint.ts`). A new field of the model must be undefined in
 * scenarios that do not use it, or be excluded. Even a default of `false` or `[]` would invalidate the stored hashes.
 * For the same reason, `clusterInputs` leaves out the wording of assumptions.
 */

import { isAbsolute } from 'node:path';
import { memoize } from '../../base/util/maps.ts';
import { isRecord, omit } from '../../base/util/records.ts';
import type { LoadedFiles } from '../load-scenarios.ts';
import type { ClusterModel, ScenarioModel } from '../model.ts';
import { buildFingerprint } from '../version.ts';
import { CodeFiles } from './code-files.ts';
import { fingerprint } from './fingerprint.ts';

/** Fields that the fingerprint omits. They only record where something is written, or select the runs of a sweep. */
const SCENARIO_EXCEPTIONS = [
  'file',
  'timelineLines',
  'writtenKeys',
  'clusterWarnings',
  'hasOwnStages',
  'notes',
  'seed',
  'uptime',
  'stepsUntilRunning',
] as const;

/** Excludes source locations, and the line endings of a Windows checkout. */
export function portable(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll('\r\n', '\n');
  return isSpan(value) ? undefined : value;
}

export function isSpan(value: unknown): boolean {
  return isRecord(value) && 'file' in value && 'line' in value && 'column' in value;
}

export function scenarioInputs(scenario: ScenarioModel) {
  return {
    ...omit(scenario, SCENARIO_EXCEPTIONS),
    cluster: omit(clusterInputs(scenario.cluster), ['uptime']),
  };
}

/** An assumption counts by its identifier and its effect, and not by its wording. */
function clusterInputs(cluster: ClusterModel) {
  const { assumed, unsettled } = cluster;
  return {
    ...omit(cluster, ['file', 'builtIn', 'tuning', 'finding', 'defaultRestartTimes']),
    // Stored fingerprints have only the format, from which the rest of `finding` follows.
    findingFormat: cluster.finding?.format,
    assumed: assumed?.map(({ id, affects, touches, names }) => ({
      id,
      affects,
      touches,
      names: touches && names,
    })),
    unsettled: unsettled && {
      ...omit(unsettled, ['remarks', 'asReleased']),
      assumptions: unsettled.assumptions.map(({ id }) => id),
    },
  };
}

/**
 * Drops fields that the loader derives. They do not affect a run, and stored fingerprints were computed without them.
 */
function withoutDerivedFields(value: unknown): unknown {
  if (!isRecord(value) || !isSpan(value.at)) return value;
  const ofStep = 'verb' in value ? ['subject', 'round', 'awaitedRole'] : [];
  return omit(value, [...ofStep, 'defaulted']);
}

/** Reads each plugin and program once, so an instance must not outlive its command. */
export class InputFingerprints {
  private readonly files = new CodeFiles();
  private readonly code = new Map<string, string>();

  /** Covers the scenario, its cluster and configuration, and the code of the user's plugins and programs. */
  readonly ofScenario = memoize((scenario: ScenarioModel) =>
    this.withCode(scenarioInputs(scenario), scenario.cluster),
  );

  /** What all shards of a sweep or an exploration must have in common, including the build of Quorate. */
  ofShards({ scenarios, clusters, sources }: LoadedFiles, settings: unknown): string {
    return fingerprint([
      buildFingerprint(),
      settings,
      scenarios.map(this.ofScenario),
      clusters.map((cluster) => this.withCode(clusterInputs(cluster), cluster)),
      // The merge matches notes by line and column, so even comments count.
      [...sources.values()].map(portable).sort(),
    ]);
  }

  /** Hashes the code of each plugin and script in place of its absolute path. */
  private withCode(model: object, { plugins, programs = [] }: ClusterModel): string {
    const scripts = programs.flatMap(({ script = '', workload }) => [
      script,
      workload?.model ?? '',
    ]);

    const paths = new Set([...plugins, ...scripts].filter(isAbsolute));
    const settings = JSON.stringify(programs.map(({ args, env, hosts }) => [args, env, hosts]));

    const codeOf = (path: string) =>
      this.code.getOrInsertComputed(path + settings, () =>
        fingerprint(this.files.read(path, settings), portable),
      );

    return fingerprint(model, (value) =>
      typeof value === 'string' && paths.has(value)
        ? codeOf(value)
        : portable(withoutDerivedFields(value)),
    );
  }
}

/** Checks and runs scenarios that exist only in memory, as if they were files in a directory, and records each run. */

import { join } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { memoize } from '../../core/base/util/maps.ts';
import type { Versions } from '../../core/plugin/declarations/releases.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { MapNode } from '../../core/plugin/values/source.ts';
import { ClusterCache } from '../../core/scenario/cluster-loader.ts';
import { syntheticSpan, toSourceNode } from '../../core/scenario/load/plain.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { mergeClusters } from '../../core/scenario/validate/merge.ts';
import { type LoadedFiles, loadProject } from '../project/load-project.ts';
import type { RunOutput, RunPool, RunRequest } from '../run/pool/run-pool.ts';
import { unfinishedReason } from './facts.ts';
import { findHarms, type Harm } from './harm.ts';
import type { StoredRuns } from './stored-runs.ts';
import type { RecordedRun } from './verdict.ts';
import { formatYaml, type Plain, toPlainData } from './yaml-text.ts';

/** Caps the cache of validated clusters, since every configuration value that is tried creates a new cluster. */
const MAX_CLUSTERS = 64;

/** Merges `layers` on top of a cluster, which is given as a path or a map. */
export function applyClusterLayers(cluster: unknown, layers: readonly Plain[]): unknown {
  if (layers.length === 0) return cluster;
  const maps = [clusterMap(cluster), ...layers].map(
    (layer) => toSourceNode(layer, syntheticSpan('')) as MapNode,
  );
  return toPlainData(maps.reduce(mergeClusters));
}

function clusterMap(cluster: unknown): Plain {
  return typeof cluster === 'string' ? { extends: cluster } : (cluster as Plain);
}

export interface TrialOutput extends RunOutput {
  readonly harms: readonly Harm[];
}

interface RunLabel extends Partial<Pick<RecordedRun, 'subject' | 'source' | 'key'>> {
  /** Keeps the result under `key` for later commands. */
  readonly store?: StoredRuns | undefined;
  /** A failure of this run is not recorded, because the caller confirms it with another. */
  readonly isPreview?: boolean;
}

const runCacheOf = memoize((_: RunPool) => new Map<string, Promise<RunOutput>>());

export class TrialRunner {
  private readonly registries = new WeakMap<ScenarioModel, Registry>();
  private clusterCache = new ClusterCache();
  /** Maps a cluster's YAML text to its in-memory file name. */
  protected readonly scenarioFileName: string = '(storm).yaml';
  private readonly clusterFileNames = new Map<string, string>();

  /** `directory` is relative to `cwd`, and neither needs to exist. */
  constructor(
    protected readonly pool: RunPool,
    readonly directory: string,
    private readonly cwd = process.cwd(),
    readonly record: RecordedRun[] = [],
  ) {}

  /** Loads and validates a scenario. Each distinct cluster is validated once, then cached. */
  load(cluster: unknown, script: Plain): Promise<LoadedFiles> {
    const text = formatYaml('', clusterMap(cluster));
    if (!this.clusterFileNames.has(text) && this.clusterFileNames.size === MAX_CLUSTERS) {
      this.clusterFileNames.clear();
      this.clusterCache = new ClusterCache();
    }
    const name =
      this.clusterFileNames.get(text) ?? `(cluster ${this.clusterFileNames.size + 1}).yaml`;
    this.clusterFileNames.set(text, name);
    const scenario = formatYaml('', { cluster: `./${name}`, ...script });
    return this.read([
      [this.scenarioFileName, scenario],
      [name, text],
    ]);
  }

  /** Loads and validates the first of these in-memory files, which may refer to the rest. */
  async read(
    files: readonly (readonly [name: string, text: string])[],
    software?: Versions,
    clusterCache = this.clusterCache,
  ): Promise<LoadedFiles> {
    const { cwd } = this;
    const texts = new Map(files.map(([name, text]) => [join(this.directory, name), text]));
    const [mainFile = ''] = texts.keys();
    const { plugins } = this.pool;
    const project = await loadProject([mainFile], {
      cwd,
      texts,
      known: clusterCache,
      software,
      plugins,
    });
    for (const item of project.loaded)
      if ('cluster' in item) this.registries.set(item.model, item.cluster.registry);
    return project;
  }

  /**
   * Runs a scenario that this runner has loaded, and records the run. Runs are deterministic, so results are cached per
   * pool by `key`, which must identify the scenario, its cluster and the options.
   */
  async run(
    scenario: ScenarioModel,
    options: Partial<RunRequest['options']> = {},
    { subject = 'judged', source, key, store, isPreview }: RunLabel = {},
  ): Promise<TrialOutput> {
    const { name, seed } = scenario;
    const defaults = { executor: 'inline', perThread: 1, windows: 'reach', ofSweep: true } as const;
    const collect = { coverage: true, warnings: true, aborts: true, ...options.collect };
    const run = () =>
      this.pool.run({ scenario, options: { ...defaults, seed, ...options, collect } });
    const output = await (key === undefined
      ? run()
      : runCacheOf(this.pool).getOrInsertComputed(key, () => storedOrNew(store, key, run)));
    const unfinished = unfinishedReason(output.result);
    const harms = findHarms(output.result, this.registries.get(scenario)!);

    const isRecorded = (other: RecordedRun) => other.key === key && other.subject === subject;
    const isEvidence = !isPreview || output.result.passed;
    if (isEvidence && (key === undefined || !this.record.some(isRecorded)))
      this.record.push({
        name,
        seed,
        subject,
        harms,
        unfinished,
        key,
        ...(harms.length > 0 && { source }),
      });

    return { ...output, harms };
  }
}

async function storedOrNew(
  store: StoredRuns | undefined,
  key: string,
  run: () => Promise<RunOutput>,
): Promise<RunOutput> {
  const stored = store?.read(key);
  if (stored) return stored;
  const output = await run();
  // Do not cache interrupted or aborted runs, since those outcomes can depend on the machine.
  if (!output.result.interrupted && !unfinishedReason(output.result)) store?.write(key, output);
  return output;
}

/** Throws if the files have problems. @throws QuorateError explore/invalid-storm, or the error of `errorOf` */
export function requireNoProblems(
  loaded: LoadedFiles,
  errorOf = (why: string, line?: string) =>
    new QuorateError('explore/invalid-storm', { why }, line),
): LoadedFiles {
  const [problem] = loaded.problems;
  if (!problem) return loaded;
  const line = loaded.sources.get(problem.at.file)?.split('\n')[problem.at.line - 1]?.trim();
  throw errorOf(problem.message, line);
}

/** @throws QuorateError explore/invalid-storm */
export function requireFirstScenario(loaded: LoadedFiles): ScenarioModel {
  return requireNoProblems(loaded).scenarios[0]!;
}

/** One generated cluster, with or without changed keys, and the scenarios that were saved for it. */

import { posix } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import type { LeftOut } from '../../core/result/experiment-result.ts';
import type { CaveatResult } from '../../core/result/result.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { fingerprint } from '../../core/scenario/fingerprint/fingerprint.ts';
import type { LoadedFiles } from '../../core/scenario/load-scenarios.ts';
import { CLUSTER_FILE } from '../import/index.ts';
import type { RunPool } from '../run/pool/run-pool.ts';
import { runExperiment } from '../why/experiment.ts';
import { type ClusterDraft, clusterFiles, isSelfContained, waiversOf } from './cluster-files.ts';
import { claimsOfDoubts, doubtsOf, type TrialDoubt } from './doubts.ts';
import { requireNoProblems, type TrialOutput, TrialRunner } from './runner.ts';
import type { ScenarioText } from './scenario.ts';
import type { StoredRuns } from './stored-runs.ts';
import { firstValidCluster } from './target.ts';
import {
  decideVerdict,
  describeUnfinishedRuns,
  type RecordedRun,
  type ReportClaim,
  type RunSubject,
  type TrialVerdict,
} from './verdict.ts';

/**
 * Caps the search for a cause, since each run starts the whole cluster. Bisecting n keys takes about 2 log2(n) runs.
 */
const MAX_EXPERIMENT_RUNS = 30;

/** Thrown when a signal has stopped the runs. */
export class Interrupted extends Error {}

export interface VariantContext {
  readonly pool: RunPool;
  /** The absolute directory that generated file paths are relative to. It need not exist. */
  readonly root: string;
  /** The runs of all variants. */
  readonly record: RecordedRun[];
  readonly store?: StoredRuns | undefined;
}

interface VariantVerdict extends TrialVerdict {
  readonly unfinishedRuns: string[];
  readonly doubts: readonly TrialDoubt[];
}

export class ClusterVariant {
  /** The text of each generated file, keyed by its path relative to the root. */
  readonly files: Map<string, string>;
  private readonly runner: TrialRunner;
  private readonly clusterHash: string;
  /** Those of the judged runs, by their text. */
  private readonly caveats = new Map<string, CaveatResult>();

  /** `directory` is relative to the root, and empty for the root itself. */
  constructor(
    readonly context: VariantContext,
    readonly draft: ClusterDraft,
    private readonly directory: string,
  ) {
    const { pool, root, record } = context;
    const files = clusterFiles(draft, `${root}/${directory}`);
    this.files = new Map([...files].map(([path, text]) => [posix.join(directory, path), text]));
    this.clusterHash = fingerprint(files);
    this.runner = new TrialRunner(pool, '', root, record);
  }

  async cluster(): Promise<LoadedCluster> {
    const file = posix.join(this.directory, CLUSTER_FILE);
    return firstValidCluster(await this.load(file, this.files.get(file)!))!;
  }

  /**
   * Runs a scenario, or reuses the result of an identical run. `subject` applies only to the variant in the root
   * directory. Runs of any other variant are recorded as `changed`.
   * @throws Interrupted
   */
  async run(
    { name, text }: ScenarioText,
    { withOutages = false, subject = 'judged' as RunSubject } = {},
  ): Promise<TrialOutput> {
    const scenario = (await this.load(this.fileFor(name), text)).scenarios[0]!;
    const key = fingerprint([this.clusterHash, text, withOutages]);
    const store = isSelfContained(this.draft) ? this.context.store : undefined;
    const output = await this.runner.run(
      scenario,
      // Keep cached results small: trials need only the daemons' states from the chart.
      { collect: { chart: { withOperations: false }, coverage: false, outages: withOutages } },
      {
        key,
        store,
        ...(this.directory === '' ? { subject, source: text } : { subject: 'changed' }),
      },
    );
    if (output.result.interrupted) throw new Interrupted();

    if (subject === 'judged')
      for (const caveat of output.result.caveats ?? []) this.caveats.set(caveat.text, caveat);
    return output;
  }

  /** Returns the steps and keys without which a failed run passes, as `run --why` does. @throws Interrupted */
  async findCauses(
    { name, text }: ScenarioText,
    { result }: TrialOutput,
  ): Promise<readonly LeftOut[]> {
    const { pool, root: cwd } = this.context;
    const loaded = await this.load(this.fileFor(name), text);
    const scenario = loaded.scenarios[0]!;
    const maxRuns = MAX_EXPERIMENT_RUNS;
    const experiment = await runExperiment({
      scenario,
      result,
      loaded,
      cwd,
      pool,
      maxRuns,
      keepsLimits: true,
    });
    if (experiment?.experiment.end === 'interrupted') throw new Interrupted();
    return experiment?.passesWithout ?? [];
  }

  /** Adds the scenario to `files`, and returns its path. */
  save({ name, text }: ScenarioText): string {
    const file = this.fileFor(name);
    this.files.set(file, text);
    return file;
  }

  /** Judges the runs of all variants, and saves those that the report lists for their harm. */
  verdict(claims: readonly ReportClaim[]): VariantVerdict {
    const { record } = this.context;
    const unfinishedRuns = describeUnfinishedRuns(record);
    const unknownClaims = unfinishedRuns.map((): ReportClaim => ({ holds: 'unknown' }));
    const { draft } = this;
    const unknownNames = draft.original.warnings.flatMap(({ suspect }) => suspect?.name ?? []);
    const doubts = doubtsOf(
      [...this.caveats.values()],
      unknownNames,
      waiversOf(draft),
      draft.secrets,
    );
    const { status, otherHarms } = decideVerdict(record, [
      ...claims,
      ...unknownClaims,
      ...claimsOfDoubts(doubts),
    ]);
    const saved = otherHarms.map(({ source: text, ...harm }) =>
      text === undefined ? harm : { ...harm, scenario: this.save({ name: harm.run, text }) },
    );
    return { status, otherHarms: saved, unfinishedRuns, doubts };
  }

  /** Returns a scenario's file path. Appends a number if different scenario names map to the same path. */
  private fileFor(name: string): string {
    const stem = posix.join(this.directory, name.toLowerCase().replace(/[^a-z\d]+/g, '-'));
    for (let number = 1; ; number++) {
      const file = `${stem}${number > 1 ? `-${number}` : ''}.yaml`;
      if (!this.files.has(file)) return file;
    }
  }

  /** @throws QuorateError assess/invalid-scenario */
  private async load(file: string, text: string): Promise<LoadedFiles> {
    return requireNoProblems(
      await this.runner.read([[file, text], ...this.files]),
      (why, line) => new QuorateError('assess/invalid-scenario', { file, why }, line),
    );
  }
}

/** Runs storms with real processes. Such a run cannot be repeated, so its logs are kept until it has been judged. */

import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withWriteErrors } from '../../../core/base/output/write-file.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { ClusterCache } from '../../../core/scenario/cluster-loader.ts';
import { KEPT_RUN_MARKER } from '../../../core/scenario/kept-run-marker.ts';
import type { LoadedFiles } from '../../../core/scenario/load-files.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { createTempDirectory } from '../../../core/workers/temp-directory.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { createLogDirectory } from '../../machine/tools/kept-logs.ts';
import type { RunPool } from '../../run/pool/run-pool.ts';
import { completeFolder } from '../../services/run-folder/complete.ts';
import { PAGE_FILE } from '../../services/run-folder/layout.ts';
import { copySparseTree } from '../../services/run-folder/sparse-file.ts';
import { commandsRunner } from '../../services/runner.ts';
import { Capacity } from '../../services/sharing/capacity.ts';
import { startLoadMeter } from '../../services/sharing/machine-load.ts';
import { type TrialOutput, TrialRunner } from '../../trials/runner.ts';
import { auditNotes } from '../history-audit.ts';
import { type Doubt, doubtAbout } from './doubt.ts';

export interface RealEvidence {
  readonly doubt?: Doubt | undefined;
  /** The temporary directory with the members' output and the histories. Unset if the run has passed beyond doubt. */
  readonly logs?: string | undefined;
}

interface SavedLogs {
  readonly logs?: string;
  readonly page?: string;
  readonly logsError?: string;
}

export interface StormOutput extends TrialOutput, RealEvidence {
  /** Adds the summary and the page to `logs`. They need the final verdict, which the audit may change. */
  readonly completeLogs?: (judged: ScenarioResult) => Promise<unknown>;
}

export type StormRunOptions = NonNullable<Parameters<TrialRunner['run']>[1]> & {
  /** The paths of the steps to skip once a history looks wrong. */
  readonly optionalSteps?: readonly string[];
};

/** The caller must have the user's permission, ask `capacity` before runs overlap, and call `close`. */
export class RealTrialRunner extends TrialRunner {
  /** A finding's page shows this name to readers who do not know what a storm is. */
  protected override readonly scenarioFileName = '(fault test).yaml';
  private readonly scratch = createTempDirectory('explore').path;
  private readonly loaderOf = new WeakMap<ScenarioModel, () => Promise<LoadedFiles>>();
  readonly capacity = new Capacity();
  private activeRuns = 0;

  constructor(
    pool: RunPool,
    directory: string,
    private readonly mask: SecretMask,
  ) {
    super(pool, directory);
  }

  override async read(...args: Parameters<TrialRunner['read']>): Promise<LoadedFiles> {
    const loaded = await super.read(...args);
    // The files of a cached cluster are not among the sources, and the directory of a run needs them.
    const [files, software] = args;
    const loadAll = () => super.read(files, software, new ClusterCache());
    for (const scenario of loaded.scenarios) this.loaderOf.set(scenario, loadAll);
    return loaded;
  }

  override async run(
    scenario: ScenarioModel,
    { optionalSteps, ...options }: StormRunOptions = {},
  ): Promise<StormOutput> {
    if (commandPrograms(scenario.cluster).length === 0) return this.runInThread(scenario, options);

    const parent = mkdtempSync(join(this.scratch, 'run-'));
    const collect = { ...options.collect, chart: true };
    const readLoad = startLoadMeter();
    const output = await this.runInThread(scenario, {
      ...options,
      collect,
      runner: commandsRunner(this.mask, { keepLogs: parent, optionalSteps }),
    });
    const doubt = doubtAbout(output.result, readLoad());
    if (doubt) this.forget(output);

    const [name] = readdirSync(parent);
    const hasLogs =
      name !== undefined &&
      readdirSync(join(parent, name)).some((file) => file !== KEPT_RUN_MARKER);
    const mayFail = !output.result.passed || auditNotes(output.result).length > 0;
    if (hasLogs && (doubt || mayFail)) {
      const completeLogs = (report: ScenarioResult) =>
        completeFolder({
          report: { ...report, name: titleOf(scenario) },
          chart: output.chart,
          scenario,
          mask: this.mask,
          loadFiles: this.loaderOf.get(scenario)!,
          flags: rerunFlags(report),
          doubt: doubt?.kind === 'slow-machine' ? 'the machine was too slow' : doubt?.why,
        });
      return { ...output, doubt, logs: join(parent, name), completeLogs };
    }

    removeLogs(parent);
    return { ...output, doubt };
  }

  private async runInThread(
    scenario: ScenarioModel,
    options: StormRunOptions,
  ): Promise<TrialOutput> {
    this.pool.growTo(++this.activeRuns);
    try {
      return await this.capacity.observe(scenario.cluster, () => super.run(scenario, options));
    } finally {
      this.activeRuns--;
    }
  }

  /** Drops a run that proves nothing from the record, or the harm that it measured would fail the whole search. */
  forget({ harms }: Pick<TrialOutput, 'harms'>): void {
    // Each run has its own array, even if that is empty.
    const index = this.record.findIndex((run) => run.harms === harms);
    if (index >= 0) this.record.splice(index, 1);
  }

  /** Interrupts the active runs. */
  stopRuns(): void {
    this.pool.stopActive();
  }

  close(): void {
    removeLogs(this.scratch);
  }
}

function rerunFlags({ seed }: ScenarioResult): string[] {
  return ['--seed', String(seed), '--allow-commands'];
}

/** A storm and its cluster have generated names, which tell an outside reader nothing. */
function titleOf({ cluster }: ScenarioModel): string {
  const roles = unique(cluster.hosts.flatMap((host) => host.roles));
  return `Fault test of ${roles.join(', ')}`;
}

/** Copies a run's directory to `logs/NAME` beside the findings, or to `NAME-2` and so on. An error does not end the search. */
export function saveLogs({ logs }: RealEvidence, folder: string, name: string): SavedLogs {
  if (logs === undefined) return {};

  try {
    const path = toPosixPath(createLogDirectory(join(folder, 'logs'), `${name}.yaml`));
    withWriteErrors(path, () => copySparseTree(logs, path));
    const page = `${path}/${PAGE_FILE}`;
    return { logs: path, ...(existsSync(page) && { page }) };
  } catch (error) {
    return { logsError: (error as Error).message };
  }
}

export function removeLogs(directory: string | undefined): void {
  if (directory !== undefined) rmSync(directory, { recursive: true, force: true });
}

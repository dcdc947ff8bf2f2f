/**
 * `--why`: runs the experiment for the first failure of each scenario, and adds its result to the report.
 *
 * The experiment (`features/why`) reruns the scenario without some of its steps or properties, to find those without
 * which it passes.
 */

import { suitsExperiment } from '../../../core/result/experiment-result.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { defaultJobs, inlineSize } from '../../../features/run/pool/default-jobs.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { runExperiment } from '../../../features/why/experiment.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { ProgressBar } from '../../output/progress-bar.ts';

/** The search seldom has more runs to make at once, and each thread has to load the plugins. */
const MAX_DEFAULT_JOBS = 8;

export class Experiments {
  /** A pool of its own: a scenario that queued behind these runs could miss its `--timeout`. */
  private pool: RunPool | undefined;
  private isStopped = false;
  private readonly explained = new Set<ScenarioModel>();

  constructor(
    private readonly loaded: LoadedFiles,
    private readonly flags: Pick<RunFlags, 'jobs' | 'whyRuns'>,
    private readonly timeoutMs: number | undefined,
  ) {}

  isDue({ scenario }: PlannedRun, report: ScenarioReport): boolean {
    const { failure, failureOfSeeds, interrupted } = report;
    if (!failure || failureOfSeeds !== undefined || interrupted || this.isStopped) return false;
    return suitsExperiment(failure) && !this.explained.has(scenario);
  }

  /** @param otherJobs the jobs that run the scenarios themselves */
  async explain(
    { scenario }: PlannedRun,
    result: ScenarioReport,
    otherJobs: number,
  ): Promise<ScenarioReport> {
    const { failure } = result;
    if (!failure || this.isStopped) return result;

    this.explained.add(scenario);
    const demand = { sizes: [inlineSize(scenario.cluster)], maxJobs: MAX_DEFAULT_JOBS, otherJobs };
    const jobs = this.flags.jobs ?? defaultJobs(demand);
    this.pool ??= new RunPool(jobs, 'inline');

    const { pool, loaded, timeoutMs } = this;
    const progress = new ProgressBar(pool);
    progress.begin('looking for the cause');

    try {
      const limits = { jobs, timeoutMs, maxRuns: this.flags.whyRuns };
      const findings = await runExperiment({ scenario, result, loaded, pool, ...limits });
      return { ...result, failure: { ...failure, ...findings } };
    } finally {
      progress.close();
    }
  }

  stop(): void {
    this.isStopped = true;
    this.pool?.stopAll();
  }

  async close(): Promise<void> {
    await this.pool?.close();
  }
}

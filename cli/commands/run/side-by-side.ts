/**
 * Schedules a selection that has real processes. Isolated real runs overlap while the machine has room. Everything
 * else runs alone: simulations, which would take the members' processor time, runs that could meet, and most repetitions.
 */

import { resolve } from 'node:path';
import { withAddedNotes } from '../../../core/result/stored-notes.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { RunPool } from '../../../features/run/pool/run-pool.ts';
import { realJobs } from '../../../features/services/sharing/capacity.ts';
import { Company } from '../../../features/services/sharing/company.ts';
import { mayMeetOtherRuns } from '../../../features/services/sharing/outside-state.ts';
import { noteOnDisturbance } from './disturbed-run.ts';
import type { ExecutedRun } from './execute-run.ts';
import { type Attempts, withRetries } from './retry-stalled.ts';
import type { RunSettings } from './settings.ts';

export class SideBySide {
  readonly jobs: number;
  private readonly company: Company;
  private maxCompany: number;
  /** The runs without a verdict, oldest first, and whether each is in the company now. */
  private readonly unfinished = new Map<PlannedRun, { isInCompany: boolean }>();
  /** The runs that `isReady` has admitted to the company, until they start. */
  private readonly admitted = new Set<PlannedRun>();
  private readonly companyAttempts = new Set<Promise<unknown>>();
  /** The end of the queue of attempts that run alone. */
  private lastAlone: Promise<unknown> = Promise.resolve();
  private readonly mayMeet = new Map<ScenarioModel, boolean>();
  /** Set from the first repetition until all unfinished runs have ended. */
  private isDraining = false;

  constructor(
    private readonly pool: Pick<RunPool, 'growTo'>,
    private readonly settings: RunSettings,
  ) {
    const { keepLogs } = settings;
    this.jobs = realJobs(settings);
    this.maxCompany = this.jobs;
    this.company = new Company(keepLogs === undefined ? undefined : resolve(keepLogs));
  }

  /** If true, the caller must pass the run to `run` at once. */
  isReady(planned: PlannedRun): boolean {
    const [oldest] = this.unfinished.values();
    if (!oldest) this.isDraining = false;
    // The report must not wait for a run that later ones keep overtaking.
    else if (this.isDraining || !oldest.isInCompany) return false;

    // A simulation shares nothing, so later runs need not wait for it.
    const { scenario } = planned;
    if (scenario.skip !== undefined || commandPrograms(scenario.cluster).length === 0) return true;

    const isAdmitted =
      !this.mayMeet.getOrInsertComputed(scenario, mayMeetOtherRuns) &&
      this.company.size < this.maxCompany &&
      this.company.admits(scenario);
    if (isAdmitted) this.admitted.add(planned);
    return isAdmitted || !oldest;
  }

  async run(planned: PlannedRun, attempts: Attempts): Promise<ExecutedRun> {
    const state = { isInCompany: this.admitted.delete(planned) };
    this.unfinished.set(planned, state);
    const execute = () =>
      state.isInCompany ? this.inCompany(planned, state, attempts) : this.alone(attempts);

    try {
      return await withRetries({ ...attempts, execute }, this.settings);
    } finally {
      this.unfinished.delete(planned);
    }
  }

  [Symbol.dispose](): void {
    this.company.close();
  }

  private async inCompany(
    planned: PlannedRun,
    state: { isInCompany: boolean },
    attempts: Attempts,
    isRepetition = false,
  ): Promise<ExecutedRun> {
    state.isInCompany = true;
    this.pool.growTo(this.company.size + 1);
    const attempt = this.company.include(attempts.execute).finally(() => {
      state.isInCompany = false;
      this.companyAttempts.delete(attempt);
    });
    this.companyAttempts.add(attempt);
    const { outcome, disturbances } = await attempt;

    const note =
      disturbances &&
      noteOnDisturbance(outcome.report, disturbances, planned.scenario, this.settings);
    if (!note) {
      this.maxCompany = Math.min(this.jobs, this.maxCompany + 1);
      return outcome;
    }

    // Repetitions cost more than company saves, so the company shrinks faster than it grows again.
    const { size } = this.company;
    // A pass gets one more try beside the others, since they would all have to wait for it.
    const staysInCompany =
      outcome.report.passed && !isRepetition && disturbances.sharedPath === undefined;
    this.maxCompany = staysInCompany ? Math.max(2, size) : Math.ceil((size + 1) / 2);
    this.isDraining ||= !staysInCompany;
    await attempts.discard(outcome, 'other runs may have disturbed it');

    const repeated =
      staysInCompany && !this.isDraining
        ? await this.inCompany(planned, state, attempts, true)
        : await this.alone(attempts);
    return { ...repeated, report: withAddedNotes(repeated.report, [note]) };
  }

  private alone({ execute }: Attempts): Promise<ExecutedRun> {
    const attempt = this.lastAlone.then(async () => {
      while (this.companyAttempts.size > 0) await Promise.allSettled(this.companyAttempts);
      return execute();
    });
    this.lastAlone = attempt.catch(() => {});
    return attempt;
  }
}

/**
 * Finds remedies for the failing rows, and confirms them. What is known so far can be reported after any step.
 *
 * A remedy is either a key change (a new value for a property) or a structural change (one that needs more than a
 * property). The "patch" holds the key changes that help on the cluster as it is; "follow-ups" help only after a
 * structural change. To "confirm" remedies is to rerun whole rows with them, since the search tries only single runs.
 *
 * Call `findRemedies`, finish the trials, and then call `testAlternatives`. `adviceFor` works at any time.
 */

import { compact } from '../../../core/base/util/lists.ts';
import type { ResolvedFailureMode } from '../../trials/failure-modes.ts';
import type {
  AdvisedChange,
  Assessment,
  FailureCause,
  ProvisionalChange,
  Row,
} from '../assessment.ts';
import { type Baseline, baselineWithCheckedEdits } from '../rows/baseline.ts';
import { createTrials, type RowTrial } from '../rows/row-trial.ts';
import { FailingRow } from './failing-row.ts';
import { findHiddenNeeds } from './hidden-needs.ts';
import { type KeyChangePlan, keyChangesOfPlan } from './plan.ts';
import { RemedySearch, type SearchOptions } from './search.ts';
import {
  changeOf,
  costMeter,
  decisionsOf,
  limitsThatAreMet,
  modesOf,
  outcomeAfter,
  rowsNeeding,
  type Solution,
  withModes,
} from './solution.ts';

/** Confirming a fix also runs the rows that the search skipped as similar, which can uncover another cause. */
const MAX_CONFIRMATIONS = 2;

export interface AdviceOptions extends SearchOptions {
  /** Also run the passing rows with the changes. */
  readonly checksAll: boolean;
  /** Also test the patch alone on rows that need a structural change, although most of them will not recover. */
  readonly checksBlocked: boolean;
  /** Measure how the changes shorten the pauses that daemons tolerate. */
  readonly measuresPauses: boolean;
  onPhase(name: string, expectedRuns?: number): void;
  /** Called when whole rows have been rerun with these changes. */
  onFixesConfirmed(changes: readonly AdvisedChange[]): void;
}

export interface AssessmentAdvice
  extends Pick<
    Assessment,
    | 'rows'
    | 'changes'
    | 'structuralChanges'
    | 'followUpChanges'
    | 'provisionalChanges'
    | 'decisions'
    | 'bestLimitMs'
    | 'proposedLimitsMs'
  > {
  /** The changed clusters, and the scenarios for them. */
  readonly files: ReadonlyMap<string, string>;
}

export class Adviser {
  private readonly search: RemedySearch;
  private readonly rows: readonly FailingRow[];
  /** The key changes that help without any structural change. */
  private patch: KeyChangePlan = [];
  /** The results with only the patch applied. */
  private patched: Solution | undefined;
  /** The results with the structural changes applied too, if there are any. */
  private combined: Solution | undefined;
  /** The results with the changes that weaken safety, applied on top of the patch. */
  private unsafe: Solution | undefined;
  /** One entry for each failure mode of the patch, in the order of `modesOf`. */
  private costs: readonly Pick<AdvisedChange, 'pauses'>[] = [];
  private isSearchComplete = false;

  /** @param failing the trials that need advice, the most harmful first */
  constructor(
    private readonly trials: readonly RowTrial[],
    private readonly failing: readonly RowTrial[],
    private readonly baseline: Baseline,
    private readonly options: AdviceOptions,
  ) {
    this.search = new RemedySearch(baseline, options);
    this.rows = fixableRows(failing, this.search);
  }

  /** Finds the remedies, and which of them the rows of each cause need. @throws Interrupted */
  async findRemedies(causes: readonly FailureCause[]): Promise<void> {
    await this.searchAndConfirm();
    this.isSearchComplete = true;

    const solution = this.combined ?? this.patched;
    if (!solution) return;

    const rowsByCause = causes.map((cause) =>
      this.rows.filter(({ trial }) => cause.rows.includes(trial.failure.name)),
    );
    await Promise.all(rowsByCause.map((rows) => findHiddenNeeds(rows, solution, this.search)));
  }

  /** Tests remedies on single runs, and confirms them together on all failing rows. @throws Interrupted */
  private async searchAndConfirm(): Promise<void> {
    const { search, rows } = this;
    let unfixedRows = rows;
    for (let round = 1; round <= MAX_CONFIRMATIONS && unfixedRows.length > 0; round++) {
      // Nobody knows how many rounds follow, so this phase has no estimate.
      this.options.onPhase('searching for fixes');
      const confirmedCount = search.structuralChanges.length;
      const confirmedBaseline = search.baseline;
      const plan = await search.extend(unfixedRows);
      const isStructural = search.structuralChanges.length > 0;
      if (plan.length === 0 && !isStructural) return;

      const solution = await this.confirm(
        plan,
        rows,
        search.baseline,
        isStructural ? 'all-changes/' : 'changed/',
        this.options.checksAll ? this.trials : undefined,
      );
      if (!solution) {
        // The changes break a service, so withdraw the structural changes that this round has added.
        search.structuralChanges.splice(confirmedCount);
        search.useBaseline(confirmedBaseline);
        return;
      }

      this.patch = isStructural
        ? plan.filter(({ mode }) => this.helpsUnchangedCluster(mode))
        : plan;
      this.combined = isStructural ? solution : undefined;
      this.patched = isStructural ? undefined : solution;
      this.options.onFixesConfirmed(modesOf(solution).map((mode) => this.describe(mode)));

      for (const row of rows)
        row.replaceRuns(solution.after.get(row.trial.failure.name)!.relevantSamples);
      unfixedRows = rows.filter((row) => search.hasRemedyFor(row));
    }
  }

  /** Tests the patch by itself, its cost, and the changes that weaken safety. The trials must be finished. @throws Interrupted */
  async testAlternatives(): Promise<void> {
    const { baseline, options, rows } = this;
    if (this.patch.length > 0) {
      const failing = (options.checksBlocked ? rows : this.unblockedRows).map(({ trial }) => trial);
      this.patched = await this.confirm(
        this.patch,
        rows,
        baseline,
        'changed/',
        options.checksAll ? this.trials : failing,
      );
      if (!this.patched) this.patch = [];
    }
    await Promise.all([this.measureCosts(), this.testUnsafeChanges()]);
  }

  adviceFor(rows: readonly Row[]): AssessmentAdvice {
    const { patched, combined, unsafe, baseline } = this;
    const { structuralChanges } = this.search;
    const patchModes = modesOf({ plan: this.patch });
    const followUps = combined
      ? modesOf(combined).filter((mode) => !patchModes.includes(mode))
      : [];

    const changes = patchModes.map((mode, at) => ({ ...this.describe(mode), ...this.costs[at] }));
    const followUpChanges = followUps.map((mode) => this.describe(mode));
    const provisionalChanges = this.provisionalChangesBeyond([...changes, ...followUpChanges]);
    const decisions = unsafe ? decisionsOf(unsafe, patched?.changed ?? baseline) : [];

    return {
      rows: rows.map((row) => this.withAdvice(row, [...patchModes, ...followUps])),
      changes,
      ...(followUpChanges.length > 0 && { followUpChanges }),
      ...(provisionalChanges.length > 0 && { provisionalChanges }),
      ...(structuralChanges.length > 0 && { structuralChanges }),
      ...(decisions.length > 0 && { decisions }),
      ...this.proposedLimits(),
      files: new Map(
        compact([combined, patched, unsafe]).flatMap(({ changed }) => [...changed.variant.files]),
      ),
    };
  }

  private describe(mode: ResolvedFailureMode): AdvisedChange {
    const solution = (this.combined ?? this.patched)!;
    return { ...changeOf([mode], solution, this.baseline), neededBy: rowsNeeding(mode, solution) };
  }

  /** What an interrupted search has found since its last confirmation. */
  private provisionalChangesBeyond(confirmed: readonly AdvisedChange[]): ProvisionalChange[] {
    if (this.isSearchComplete) return [];

    const confirmedValues = new Map(
      confirmed.flatMap(({ set }) => set).map(({ key, value }) => [key, value]),
    );
    return [...this.search.provisionalChanges.values()].filter(({ set }) =>
      set.some(({ key, value }) => confirmedValues.get(key) !== value),
    );
  }

  /** Adds the row's failure modes, and its outcomes with the changes. `modes` are in the order of their numbers. */
  private withAdvice(row: Row, modes: readonly ResolvedFailureMode[]): Row {
    const { patched, combined, unsafe } = this;
    const after = patched && outcomeAfter(row, patched, modes);
    const afterAll = combined && outcomeAfter(row, combined, modes);

    return {
      ...withModes(row, compact([patched ?? this.combinedOnBaseline, unsafe])),
      ...(after && { after }),
      ...(afterAll && { afterAll }),
    };
  }

  /** The combined solution, without the failure modes that only a structural change brings about. */
  private get combinedOnBaseline(): Solution | undefined {
    const { combined, baseline } = this;
    return (
      combined && {
        ...combined,
        plan: combined.plan.filter(({ mode }) => baseline.modes.includes(mode)),
      }
    );
  }

  private proposedLimits(): Pick<Assessment, 'bestLimitMs' | 'proposedLimitsMs'> {
    const trials = [...this.trialsWithPatch, ...(this.unsafe?.after.values() ?? [])];
    if (!trials.every(({ isFinished }) => isFinished)) return {};

    const proposedLimitsMs = limitsThatAreMet(trials, this.baseline);
    const limitsMs = Object.values(proposedLimitsMs);
    return limitsMs.length > 0 ? { bestLimitMs: Math.max(...limitsMs), proposedLimitsMs } : {};
  }

  private get trialsWithPatch(): RowTrial[] {
    return this.failing.map((trial) => this.patched?.after.get(trial.failure.name) ?? trial);
  }

  /** The rows that need no structural change. */
  private get unblockedRows(): FailingRow[] {
    const blocked = this.search.structuralChanges.flatMap((change) => change.rows);
    return this.rows.filter(({ trial }) => !blocked.includes(trial.failure.name));
  }

  private helpsUnchangedCluster(mode: ResolvedFailureMode): boolean {
    const matches = this.unblockedRows.flatMap((row) => row.matches);
    return this.baseline.modes.includes(mode) && matches.some((match) => match.mode === mode);
  }

  private async measureCosts(): Promise<void> {
    const { patched, baseline, options } = this;
    if (patched && options.measuresPauses)
      this.costs = await Promise.all(modesOf(patched).map(costMeter(patched, baseline)));
  }

  private async testUnsafeChanges(): Promise<void> {
    const { patched, options } = this;
    if (options.allowsUnsafe) return;
    const baseline = patched?.changed ?? this.baseline;
    const search = new RemedySearch(baseline, { allowsUnsafe: true, onFixTested() {} });
    const rows = fixableRows(this.trialsWithPatch, search).filter(({ openMatches }) =>
      openMatches.flat().some(({ mode }) => mode.set && mode.saferFix !== undefined),
    );
    if (rows.length === 0) return;
    options.onPhase('testing changes that weaken safety');
    const plan = await search.extend(rows);
    if (plan.length > 0) this.unsafe = await this.confirm(plan, rows, baseline, 'unsafe/');
  }

  /**
   * Runs whole rows with the changes. What they measure is reported, whether or not it meets the limits.
   * Returns undefined if the changes break a service even without a fault.
   */
  private async confirm(
    plan: KeyChangePlan,
    rows: readonly FailingRow[],
    baseline: Baseline,
    directory: string,
    trials: readonly RowTrial[] = rows.map(({ trial }) => trial),
  ): Promise<Solution | undefined> {
    this.options.onPhase(
      'testing the fixes',
      trials.flatMap((trial) => trial.plannedAttempts).length,
    );

    const changed = await baselineWithCheckedEdits(baseline, keyChangesOfPlan(plan), directory);
    if (!changed) return undefined;

    // In the order of the table, so that a row can reuse the runs of a similar one.
    const originalTrials = this.trials.flatMap(({ failure }) =>
      trials.filter((trial) => trial.failure === failure),
    );
    const changedTrials = createTrials(
      originalTrials.map(({ failure }) => failure),
      changed,
    );
    for (const [at, trial] of changedTrials.entries())
      if (rows.some((row) => row.trial === originalTrials[at]))
        trial.repeatRunsOf(originalTrials[at]!);
    await Promise.all(changedTrials.map((trial) => trial.finish()));

    return {
      plan,
      rows,
      changed,
      after: new Map(changedTrials.map((trial) => [trial.failure.name, trial])),
    };
  }
}

function fixableRows(trials: readonly RowTrial[], search: RemedySearch): FailingRow[] {
  return trials
    .map((trial) => new FailingRow(trial, search, search.baseline.config))
    .filter(({ fixable }) => fixable.length > 0);
}

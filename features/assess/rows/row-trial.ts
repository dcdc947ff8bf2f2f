/**
 * Runs one single failure until its worst case is known, and combines the runs into a row.
 *
 * An "injection" is a variant of the fault, such as on a leader or on a follower. An "attempt" is an injection with a
 * number, which determines the seed and the fault time, and a "sample" is its result. A run is "cut short" if it was
 * stopped soon after the outage limit while clients were still waiting. `at` is the index of a service and its cell.
 *
 * A trial has three stages, and each keeps the samples of the earlier ones: `screen` does the first run, `decide` runs
 * until the verdict is known, and `finish` measures the worst case. A caller may start at any stage, but must not read
 * `row` before there is a sample.
 */

import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { Evidence } from '../../trials/failure-modes.ts';
import { limitOf } from '../../trials/limits.ts';
import type { Cell, Row, RowOutcome } from '../assessment.ts';
import { type OtherCluster, otherClusters } from './alternatives.ts';
import { assumptionsKey, type OtherOutcome, untestableAssumption } from './assumptions.ts';
import type { Baseline } from './baseline.ts';
import { canEndAtLimit, isCauseKnown, listCauses } from './causes.ts';
import { withDataChecked, withLossesOf } from './data-check.ts';
import { explainRow, relevantAssumptions } from './explain.ts';
import type { Injection, SingleFailure } from './failures.ts';
import { withMissedLeaders } from './missed-leaders.ts';
import { compareCells, compareOutages, compareOutcomes, mergeWorstOutcomes } from './outcome.ts';
import {
  type AttemptResult,
  reportedCell,
  runUntilRecovery,
  runUntilVerdict,
  shortWaitMs,
} from './sample.ts';
import { faultScenario, type RowAttempt, worstMoments } from './scenarios.ts';

/** The minimum number of runs per row, even if its outages are short. */
export const MIN_RUNS = 2;
/** The number of runs per injection, depending on how close the outage is to the outage limit. */
const RUNS = { noticeable: 2, nearFailing: 3, nearPassing: 6 };
const NOTICEABLE_SHARE_OF_LIMIT = 0.25;
const NEAR_SHARE_OF_LIMIT = 0.75;
/** Two outages count as equal if they differ by less than this relative plus absolute tolerance. */
const TOLERANCE = { share: 0.1, ms: 5_000 };

/** Creates a trial for each failure. A trial reuses the runs of an earlier, similar trial. */
export function createTrials(failures: readonly SingleFailure[], baseline: Baseline): RowTrial[] {
  const trials: RowTrial[] = [];
  for (const failure of failures) {
    const similar = trials.find((trial) => trial.failure.name === failure.similarTo);
    trials.push(new RowTrial(failure, baseline, similar));
  }
  return trials;
}

export class RowTrial {
  private samples: AttemptResult[] = [];
  /** Attempts to run before any new ones. */
  private readonly queuedAttempts: RowAttempt[] = [];
  /** The original truncated runs, saved before {@link waitForRecovery} replaces some with full-length runs. */
  private shortSamples: readonly AttemptResult[] | undefined;
  private screening: Promise<boolean> | undefined;
  private deciding: Promise<this> | undefined;
  private sampling: Promise<void> | undefined;
  private finishedRow: Row | undefined;
  /** The outcomes of this failure on the alternative clusters, by `assumptionsKey`. */
  private readonly alternativeOutcomes = new Map<string, readonly OtherOutcome[]>();

  /**
   * @param similar the trial of a failure that looks the same to other hosts. This trial repeats only its worst
   *   runs, as long as the results agree.
   */
  constructor(
    readonly failure: SingleFailure,
    private readonly baseline: Baseline,
    readonly similar: RowTrial | undefined,
  ) {}

  /** The result so far. Until {@link finish} completes, an ongoing outage is only a lower bound. */
  get row(): Row {
    return (
      this.finishedRow ?? this.toRow(mergeWorstOutcomes(this.samples.map(({ outcome }) => outcome)))
    );
  }

  get runs(): number {
    return this.samples.length;
  }

  get isFinished(): boolean {
    return this.finishedRow !== undefined;
  }

  /** Returns the run in which the cell at index `at` is worst. */
  worstSample(at: number, compare = compareCells): AttemptResult {
    const cellOf = ({ outcome }: AttemptResult) => outcome.cells[at]!;
    return this.samples.reduce((worst, sample) =>
      compare(cellOf(sample), cellOf(worst)) > 0 ? sample : worst,
    );
  }

  /** Omits the runs that were cut short, once others have shown their outages in full. */
  get relevantSamples(): readonly AttemptResult[] {
    return this.isFinished ? this.samples.filter(({ isCutShort }) => !isCutShort) : this.samples;
  }

  /** For each cell, the facts of its worst run. */
  get evidence(): Evidence[] {
    return this.baseline.config.services.map((_, at) => this.worstSample(at).evidence[at]!);
  }

  /** The id of the failure mode that is the row's main cause. */
  get causeId(): string | undefined {
    return listCauses([this], this.baseline.modes)[0]?.id;
  }

  /** The attempts so far, the worst first, and those that {@link finish} is going to add. */
  get plannedAttempts(): RowAttempt[] {
    const pastAttempts = this.worstFirst.map(({ attempt }) => attempt);
    return this.isFinished ? pastAttempts : [...pastAttempts, ...this.newAttempts()];
  }

  /** Returns the row of an unfinished trial, and saves its worst run. */
  savePartialRow(): Row {
    const { variant, config } = this.baseline;
    const { executed, leaders } = this.worstFirst[0]!;
    const scenario = variant.save(faultScenario(executed, config, leaders));
    const row = this.reportedRow;
    const isSaved = (at: number) => this.worstSample(at).executed === executed;
    const cells = row.cells.map((cell, at) => (isSaved(at) ? { ...cell, scenario } : cell));
    return { ...row, cells, scenarios: [scenario] };
  }

  /** Like {@link row}, but a truncated run is not reported as needing an operator. */
  get reportedRow(): Row {
    const { row } = this;
    if (this.isFinished) return row;
    const cells = row.cells.map((cell, at) => reportedCell(cell, this.worstSample(at)));
    return { ...row, cells, scenarios: [], isPartial: true };
  }

  /** Queues the attempts of `other`, a trial of the same failure on another cluster. */
  repeatRunsOf(other: RowTrial): void {
    if (this.similar && other.similar && other.endsLike(other.similar)) return;
    this.queuedAttempts.push(...other.plannedAttempts);
  }

  /** Runs the attempts side by side. @throws Interrupted */
  private async run(...attempts: readonly RowAttempt[]): Promise<void> {
    // The first long outage is followed to its end at once, instead of being cut short and run again.
    const samples = attempts.map((attempt) =>
      attempt.worstMomentOf !== undefined || this.longCauses.size === 0
        ? runUntilRecovery(attempt, this.baseline)
        : runUntilVerdict(attempt, this.baseline),
    );
    this.samples.push(...(await Promise.all(samples)));
  }

  /** Decides the row if its first run fails, and returns whether it did. @throws Interrupted */
  screen(): Promise<boolean> {
    this.screening ??= (async () => {
      // This row begins with the worst run of the similar one, which must be decided by then.
      if (this.similar && !(await this.similar.screen())) return false;
      await this.runForVerdict();
      if (!this.allPass) await this.decide();
      return !this.allPass;
    })();
    return this.screening;
  }

  /** Runs until the row is known to pass, or to fail for a known cause. @throws Interrupted */
  decide(): Promise<this> {
    this.deciding ??= (async () => {
      const { baseline } = this;
      await this.similar?.decide();
      while (this.allPass && (await this.runForVerdict()));
      if (!isCauseKnown(this.row, this.evidence, baseline)) await this.followToEnd();
      await this.runAlternatives(mergeWorstOutcomes(this.samples.map(({ outcome }) => outcome)));
      return this;
    })();
    return this.deciding;
  }

  /** Returns false if no attempt is left. */
  private async runForVerdict(): Promise<boolean> {
    const [attempt] = this.nextAttempts();
    const run = canEndAtLimit(this.baseline.config) ? runUntilVerdict : runUntilRecovery;
    if (attempt) this.samples.push(await run(attempt, this.baseline));
    return attempt !== undefined;
  }

  private async followToEnd(): Promise<void> {
    this.samples = await Promise.all(
      this.samples.map((sample) =>
        sample.isCutShort ? runUntilRecovery(sample.attempt, this.baseline) : sample,
      ),
    );
  }

  /** Does the remaining runs, simulates long outages to their end, and checks for data loss. @throws Interrupted */
  async finish(): Promise<this> {
    if (this.isFinished) return this;

    await this.sampleAll();
    await this.waitForRecovery();

    const groups = groupBy(this.saveWorst(), ({ attempt }) => attempt.injection.name);
    const checked = await Promise.all(
      groups.map(([worst]) => withDataChecked(worst!, this.baseline)),
    );
    const outcomes = groups.flatMap(([, ...others], at) => [
      checked[at]!,
      ...others.map(({ outcome }) => withLossesOf(checked[at]!, outcome)),
    ]);

    const worst = mergeWorstOutcomes(outcomes);
    const cells = worst.cells.map((cell, at) => {
      const outages = outagesOf(this.samplesOf(this.worstSample(at).attempt.injection), at);
      if (outages.length === 0) return cell;
      return { ...cell, range: { minMs: Math.min(...outages), runs: outages.length } };
    });

    await this.runAlternatives(worst);
    this.finishedRow = this.toRow({ ...worst, cells });
    return this;
  }

  /** For each cell that depends on assumptions, runs the failure on the alternative clusters. */
  private async runAlternatives(outcome: RowOutcome): Promise<void> {
    const { failure, baseline } = this;
    const injection = failure.injections[0]!;

    const runOn = async ({ condition, hasSameDaemons, baseline: alternative }: OtherCluster) => {
      const trial = alternative && (await new RowTrial(failure, alternative, undefined).finish());
      return { condition, hasSameDaemons, outcome: trial?.row };
    };

    for (const [at, cell] of outcome.cells.entries()) {
      const assumptions = relevantAssumptions(at, injection, outcome, baseline.config);
      const key = assumptionsKey(assumptions);
      if (assumptions.length === 0 || this.alternativeOutcomes.has(key)) continue;
      if (untestableAssumption(assumptions, cell, injection, baseline.config)) continue;

      const clusters = await otherClusters(assumptions, baseline);
      this.alternativeOutcomes.set(key, await Promise.all(clusters.map(runOn)));
    }
  }

  private sampleAll(): Promise<void> {
    this.sampling ??= (async () => {
      await this.followToEnd();
      // The worst run comes first, and tells whether the others must be cut short.
      await this.run(...this.queuedAttempts.slice(0, 1));
      await Promise.all([this.run(...this.queuedAttempts.slice(1)), this.similar?.sampleAll()]);
      while (await this.runNext());
      this.shortSamples = this.samples;
    })();
    return this.sampling;
  }

  private toRow(outcome: RowOutcome): Row {
    const row = explainRow(
      this.failure,
      outcome,
      this.evidence,
      this.baseline,
      this.alternativeOutcomes,
    );
    return withMissedLeaders(row, this.missedRoles, this.baseline.config);
  }

  /** The roles whose leader was missed, among injections for which no run hit all the intended leaders. */
  private get missedRoles(): string[] {
    const offTarget = this.failure.injections
      .map((injection) => this.samplesOf(injection))
      .filter((samples) => samples.every(({ missed }) => missed.length > 0));
    return unique(offTarget.flat().flatMap(({ missed }) => missed));
  }

  private get allPass(): boolean {
    return this.samples.every(({ outcome }) => outcome.holds);
  }

  private get worstFirst(): AttemptResult[] {
    return sortWorstFirst(this.samples);
  }

  private worstCell(at: number): Cell {
    return this.worstSample(at).outcome.cells[at]!;
  }

  private samplesOf(injection: Injection): AttemptResult[] {
    return this.samples.filter(({ attempt }) => attempt.injection === injection);
  }

  private sampleNumbered(number: number): AttemptResult | undefined {
    return this.samples.find(({ attempt }) => attempt.number === number);
  }

  /** Runs the attempts that the runs so far call for. Returns false if there are none. */
  private async runNext(): Promise<boolean> {
    const attempts = this.nextAttempts();
    await this.run(...attempts);
    return attempts.length > 0;
  }

  private nextAttempts(): RowAttempt[] {
    return this.similar && this.endsLike(this.similar)
      ? compact([this.nextAttemptLike(this.similar)])
      : this.newAttempts();
  }

  /**
   * Plans one attempt at a time while the row passes, since a failing row needs fewer runs. After a failure, plans all
   * the rest.
   */
  private newAttempts(): RowAttempt[] {
    const attempts = this.samples.map(({ attempt }) => attempt);
    for (let next = this.attemptAfter(attempts); next; next = this.attemptAfter(attempts)) {
      attempts.push(next);
      if (this.allPass) break;
    }
    return attempts.slice(this.samples.length);
  }

  /**
   * Plans the next attempt, or returns undefined if there are enough. Each injection gets one run before any gets a
   * second. An injection's first run has no worst moment (index -1), and the following runs take those of the services
   * in turn. Its first, third and fifth runs, and so on, use the worst-case workloads.
   */
  private attemptAfter(earlier: readonly RowAttempt[]): RowAttempt | undefined {
    const { injections } = this.failure;
    const countOf = (target: Injection) =>
      earlier.filter(({ injection }) => injection === target).length;
    const injection =
      injections.find((candidate) => countOf(candidate) === 0) ??
      injections.find((candidate) => {
        const samples = this.samplesOf(candidate);
        const needed = Math.max(
          1 + this.servicesWithWorstMoment(candidate).length,
          this.runsNeeded(samples),
        );
        return earlier.length < MIN_RUNS || countOf(candidate) < needed;
      });
    if (!injection) return undefined;

    // Take the lowest free number, since attempts that were copied from another trial can leave gaps.
    let number = 0;
    while (earlier.some((attempt) => attempt.number === number)) number++;

    const runCount = countOf(injection);
    const worstMomentOf = this.servicesWithWorstMoment(injection)[runCount - 1];
    return { injection, number, isWorstCase: runCount % 2 === 0, worstMomentOf };
  }

  /** The timeouts of the long outages that were followed to their end, each with its service. */
  private get longCauses(): Set<string> {
    const shortMs = shortWaitMs(this.baseline.config);
    const cells = this.samples.flatMap(({ isCutShort, outcome }) =>
      isCutShort ? [] : outcome.cells,
    );
    const causes = cells
      .filter(({ outageMs = 0 }) => outageMs > shortMs)
      .flatMap(({ service, outage }) => timeoutsOf(outage).map((key) => `${service} ${key}`));
    return new Set(causes);
  }

  /** The services that declare a `worstMoment` for this injection. Each gets a separate run after the first. */
  private servicesWithWorstMoment(injection: Injection): string[] {
    return [...worstMoments(injection, this.baseline.config).keys()];
  }

  /**
   * Returns how many runs an injection needs: more if another seed or fault time could change a verdict.
   *
   * An outage far above or far below the limit needs one run. It is "near" if it exceeds `NEAR_SHARE_OF_LIMIT`, or if
   * adding twice the spread of the runs would cross the limit: 40 s and 60 s are near a limit of 90 s. The service that
   * needs the most runs decides.
   */
  private runsNeeded(samples: readonly AttemptResult[]): number {
    const { config } = this.baseline;
    const needed = config.services.map(({ name }, at) => {
      const limitMs = limitOf(config, name);
      const outages = outagesOf(samples, at);
      const [minMs, maxMs] = [Math.min(...outages), Math.max(...outages)];
      const isFarAboveLimit = this.worstCell(at).needsOperator || maxMs > 2 * limitMs;
      if (isFarAboveLimit) return 1;

      const spreadMs = maxMs - minMs;
      const isNearLimit = maxMs > NEAR_SHARE_OF_LIMIT * limitMs || maxMs + 2 * spreadMs > limitMs;
      if (isNearLimit) return this.allPass ? RUNS.nearPassing : RUNS.nearFailing;
      return maxMs > NOTICEABLE_SHARE_OF_LIMIT * limitMs ? RUNS.noticeable : 1;
    });
    return Math.max(1, ...needed);
  }

  /** Whether every run so far has the same verdict as its counterpart in `similar`, and is not clearly worse. */
  private endsLike(similar: RowTrial): boolean {
    return this.samples.every(({ attempt, outcome }) => {
      const similarOutcome = (similar.shortSamples ?? similar.samples).find(
        (sample) => sample.attempt.number === attempt.number,
      )?.outcome;
      return (
        outcome.holds === similarOutcome?.holds &&
        outcome.cells.every((cell, at) => !isClearlyWorse(cell, similarOutcome.cells[at]!))
      );
    });
  }

  /** Picks the worst run of `similar` that has an untried injection, may worsen a cell, or is needed for MIN_RUNS. */
  private nextAttemptLike(similar: RowTrial): RowAttempt | undefined {
    const injectionFor = ({ injection }: RowAttempt) =>
      this.failure.injections[similar.failure.injections.indexOf(injection)]!;

    const next = sortWorstFirst(similar.shortSamples ?? similar.samples).find(
      ({ attempt, outcome }) => {
        if (this.sampleNumbered(attempt.number)) return false;
        if (this.samples.length < MIN_RUNS) return true;

        const isUntried = this.samplesOf(injectionFor(attempt)).length === 0;
        return (
          isUntried || outcome.cells.some((cell, at) => isClearlyWorse(cell, this.worstCell(at)))
        );
      },
    );
    return next && { ...next.attempt, injection: injectionFor(next.attempt) };
  }

  /** Reruns truncated runs at full length, but only one per service and timeout, since the rest would match it. */
  private async waitForRecovery(): Promise<void> {
    const followedCauses = this.longCauses;

    const addsNewCause = (sample: AttemptResult) => {
      const sizeBefore = followedCauses.size;
      for (const { service, needsOperator, outage } of sample.outcome.cells)
        if (needsOperator) followedCauses.add(`${service} ${timeoutsOf(outage).at(-1)}`);
      return followedCauses.size > sizeBefore;
    };

    const samples = await Promise.all(
      this.samples.map((sample) =>
        sample.isCutShort && addsNewCause(sample)
          ? runUntilRecovery(sample.attempt, this.baseline)
          : sample,
      ),
    );
    this.samples = samples.map((sample) =>
      sample.isCutShort ? withoutOpenOutages(sample) : sample,
    );
  }

  /** Saves the scenarios of the worst run per injection and per service, and of one run that reported a problem. */
  private saveWorst(): AttemptResult[] {
    const { variant, config } = this.baseline;
    const { worstFirst } = this;
    const worst = new Set([
      ...this.failure.injections.map(
        (injection) => worstFirst.find((run) => run.attempt.injection === injection)!,
      ),
      ...config.services.flatMap((_, at) => [
        this.worstSample(at),
        this.worstSample(at, compareOutages),
      ]),
      ...worstFirst.filter(({ outcome }) => outcome.problems.length > 0).slice(0, 1),
    ]);
    const down = this.samples.flatMap(({ outcome }) => outcome.down ?? []);

    return [...worst].map((sample) => {
      const scenario = variant.save(faultScenario(sample.executed, config, sample.leaders));
      const cells = sample.outcome.cells.map((cell) => ({ ...cell, scenario }));
      return { ...sample, outcome: { ...sample.outcome, cells, down, scenarios: [scenario] } };
    });
  }
}

/** Returns the keys of the timeouts that an outage waited for. Undefined stands for time that no key explains. */
function timeoutsOf(outage: Cell['outage']): (string | undefined)[] {
  return outage?.spent.length ? outage.spent.map(({ key }) => key) : [undefined];
}

function sortWorstFirst(samples: readonly AttemptResult[]): AttemptResult[] {
  return samples.toSorted((a, b) => compareOutcomes(b.outcome, a.outcome));
}

function isClearlyWorse(cell: Cell, other: Cell): boolean {
  if (cell.holds !== other.holds) return other.holds;
  if (other.needsOperator) return false;
  return (cell.outageMs ?? 0) > (1 + TOLERANCE.share) * (other.outageMs ?? 0) + TOLERANCE.ms;
}

/** Returns the outages of the service at index `at`, skipping runs that left out its clients. */
function outagesOf(samples: readonly AttemptResult[], at: number): number[] {
  return samples.flatMap(({ outcome, wasMeasured }) =>
    wasMeasured[at] ? (outcome.cells[at]!.outageMs ?? []) : [],
  );
}

/** Clears outages that were still ongoing. Their length comes from an equivalent full-length run instead. */
function withoutOpenOutages(sample: AttemptResult): AttemptResult {
  const cells = sample.outcome.cells.map((cell) =>
    cell.needsOperator ? { ...cell, outageMs: undefined, needsOperator: false } : cell,
  );
  return { ...sample, outcome: { ...sample.outcome, cells } };
}

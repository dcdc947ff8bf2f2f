/**
 * The search behind `run --why`: finds the single changes that make a failed check hold. It only decides which runs to
 * make and what they prove. `experiment.ts` supplies the candidates (omit a step or a key, or raise a limit).
 *
 * One passing run does not prove a cause, because any change shifts the timing. Suppose a check fails with seeds 1, 4,
 * 7 and 9. Without an unrelated `wait` it may pass with those, and fail with seed 2 instead. So `helpsWithOtherSeeds`
 * confirms a change only if the check then holds with enough other failing seeds, and fails with no sampled seed,
 * including those that passed before. `repeatFailure` samples the seeds first: 2 if both fail, otherwise 12. It also
 * ends the search if the failure does not repeat, since every candidate would then look like a cause.
 *
 * A cluster can have hundreds of keys, too many for one run each, so `narrow` bisects. But bisection assumes that a
 * half is innocent if the check still fails without it. That is false if the half contains both the bad key and a key
 * that the check needs. So `tryGroups` clears a whole group only on `unchanged`, when the run was identical. After
 * `fails`, the members stay undecided, and `result` tries them one by one, kind by kind, until it reaches a kind with a
 * confirmed cause. Any that remain are reported as `untried`.
 *
 * A run that is invalid, or never reaches the check, is `no-evidence` and never counts as a pass. Two changes that help
 * only together are not reported.
 *
 * The budget counts runs rather than time, and outcomes are consumed in order, so the result does not depend on the
 * machine's speed or the number of jobs. `countHolding` confirms nothing if the budget ends before all seeds have run.
 */

import { halves } from '../../core/base/util/lists.ts';

/**
 * What became of the failed check in another run. `unchanged` means that the whole run was the same, and
 * `no-evidence` that it was invalid or did not reach the check.
 */
export type ExperimentOutcome =
  'holds' | 'fails' | 'fails-differently' | 'unchanged' | 'no-evidence';

export interface ExperimentAttempt<T> {
  readonly changes: readonly T[];
  readonly seed: number;
}

export interface SearchPlan<T> {
  /** The candidates by kind, the most useful kind first. */
  readonly kinds: readonly (readonly T[])[];
  /** The smaller changes that a candidate consists of. They are tried if it has an effect, and then take its place. */
  partsOf?(candidate: T): readonly T[];
  /** The seed of the failed run. */
  readonly seed: number;
  readonly maxRuns: number;
  /** Returns the outcomes in order. After an interruption, it returns only those that it has by then. */
  run(attempts: readonly ExperimentAttempt<T>[]): Promise<readonly ExperimentOutcome[]>;
}

export interface CauseSearchResult<T> {
  /** The check holds with each of these changes, with other seeds too. */
  readonly confirmed: readonly T[];
  /** The check holds with each of these changes at the failing seed, but other seeds did not confirm that. */
  readonly unconfirmed: readonly T[];
  readonly withoutEvidence: readonly T[];
  readonly failsDifferently: readonly T[];
  /** The candidates without an outcome of their own: tried only as part of a group, or not at all. */
  readonly untried: readonly T[];
  /** The other seeds with which the unchanged scenario fails the check, and those with which it holds. */
  readonly failingSeeds: readonly number[];
  readonly passingSeeds: readonly number[];
  readonly runs: number;
  readonly end: 'done' | 'budget' | 'interrupted' | 'not-repeated';
}

/** Up to this many candidates of a kind are tried one by one, since halving would save little. */
const FEW_CANDIDATES = 12;
/** A group of this size is split into single candidates. */
const SMALL_GROUP = 4;
/** Conclusions are confirmed after this many runs, before the rest of the search uses up the budget. */
const BATCH_SIZE = 16;
/** How many other seeds are tried, and how many of them a candidate must turn from failing to holding. */
const IF_ALWAYS_FAILING = { seeds: 2, cured: 2 };
/** Any change may make a seed-dependent failure vanish by chance, so such a failure needs more evidence. */
const IF_SOMETIMES_FAILING = { seeds: 12, cured: 3 };

/** Finds the changes with which the check holds. The result does not depend on the speed of the runs. */
export function search<T>(plan: SearchPlan<T>): Promise<CauseSearchResult<T>> {
  return new Search(plan).result();
}

class Search<T> {
  private runs = 0;
  private end: CauseSearchResult<T>['end'] = 'done';
  private readonly outcomes = new Map<T, ExperimentOutcome>();
  private readonly confirmed = new Set<T>();
  private readonly failingSeeds: number[] = [];
  private readonly passingSeeds: number[] = [];
  private requiredEvidence = IF_ALWAYS_FAILING;

  constructor(private readonly plan: SearchPlan<T>) {}

  async result(): Promise<CauseSearchResult<T>> {
    const { kinds } = this.plan;
    await this.repeatFailure();
    for (const kind of kinds)
      await this.narrow(kind.length > FEW_CANDIDATES ? halves(kind) : oneByOne(kind));

    // Removing a group can hide the cause, if the group also contains something that the check needs. So try candidates
    // singly.
    for (const kind of kinds) {
      if (kind.some((candidate) => this.confirmed.has(candidate))) break;
      await this.narrow(oneByOne(kind.filter((candidate) => !this.outcomes.has(candidate))));
    }
    await this.narrow(oneByOne(kinds.flat().flatMap((candidate) => this.partsToTry(candidate))));

    const holding = kinds.flat().flatMap((candidate) => this.smallestHolding(candidate));
    const withOutcome = (outcome: ExperimentOutcome | undefined) =>
      kinds.flat().filter((candidate) => this.outcomes.get(candidate) === outcome);

    return {
      confirmed: holding.filter((candidate) => this.confirmed.has(candidate)),
      unconfirmed: holding.filter((candidate) => !this.confirmed.has(candidate)),
      withoutEvidence: withOutcome('no-evidence'),
      failsDifferently: withOutcome('fails-differently'),
      untried: withOutcome(undefined),
      failingSeeds: this.failingSeeds,
      passingSeeds: this.passingSeeds,
      runs: this.runs,
      end: this.end,
    };
  }

  private partsToTry(candidate: T): readonly T[] {
    const outcome = this.outcomes.get(candidate);
    const hasEffect = outcome !== undefined && outcome !== 'fails' && outcome !== 'unchanged';
    return hasEffect ? (this.plan.partsOf?.(candidate) ?? []) : [];
  }

  /**
   * Chooses between reporting a candidate and its parts. Confirmed changes win. Otherwise the parts that make the check
   * hold win, unless there are several parts and every one of them does.
   */
  private smallestHolding(candidate: T): readonly T[] {
    const parts = this.partsToTry(candidate);
    const isConfirmed = (part: T) => this.confirmed.has(part);
    const holds = (part: T) => this.outcomes.get(part) === 'holds';
    const helps = [candidate, ...parts].some(isConfirmed) ? isConfirmed : holds;
    const helpingParts = parts.filter(helps);
    const arePartsMorePrecise =
      helpingParts.length === 1 || (helpingParts.length > 0 && helpingParts.length < parts.length);
    return helps(candidate) && !arePartsMorePrecise ? [candidate] : helpingParts;
  }

  /** Runs the scenario with nothing left out, to learn which seeds fail. */
  private async repeatFailure(): Promise<void> {
    const { seed } = this.plan;
    const [repeatedOutcome] = await this.run([{ changes: [], seed }]);
    if (repeatedOutcome && !isFailure(repeatedOutcome)) this.end = 'not-repeated';
    const smallestSeeds = Array.from({ length: IF_SOMETIMES_FAILING.seeds + 1 }, (_, at) => at + 1);
    const otherSeeds = smallestSeeds.filter((other) => other !== seed);
    await this.trySeeds(otherSeeds.slice(0, IF_ALWAYS_FAILING.seeds));
    if (this.failingSeeds.length === IF_ALWAYS_FAILING.seeds) return;
    this.requiredEvidence = IF_SOMETIMES_FAILING;
    await this.trySeeds(otherSeeds.slice(IF_ALWAYS_FAILING.seeds, IF_SOMETIMES_FAILING.seeds));
  }

  private async trySeeds(seeds: readonly number[]): Promise<void> {
    const outcomes = await this.run(seeds.map((seed) => ({ changes: [], seed })));
    this.failingSeeds.push(...seeds.filter((_, at) => isFailure(outcomes[at])));
    this.passingSeeds.push(...seeds.filter((_, at) => outcomes[at] === 'holds'));
  }

  /** Leaves out each group, and splits those without which the check does not fail as before. */
  private async narrow(groups: readonly (readonly T[])[]): Promise<void> {
    const smaller: T[][] = [];
    for (let at = 0; at < groups.length; at += BATCH_SIZE)
      smaller.push(...(await this.tryGroups(groups.slice(at, at + BATCH_SIZE))));
    if (smaller.length > 0) await this.narrow(smaller);
  }

  /** Returns the parts that are still to be tried. */
  private async tryGroups(groups: readonly (readonly T[])[]): Promise<T[][]> {
    const outcomes = await this.run(groups.map((changes) => ({ changes, seed: this.plan.seed })));
    const smaller: T[][] = [];
    for (const [at, outcome] of outcomes.entries()) {
      const group = groups[at]!;
      if (group.length === 1 || outcome === 'unchanged') {
        for (const candidate of group) await this.settle(candidate, outcome);
      } else if (outcome !== 'fails') {
        smaller.push(...(group.length > SMALL_GROUP ? halves(group) : oneByOne(group)));
      }
    }
    return smaller;
  }

  private async settle(candidate: T, outcome: ExperimentOutcome): Promise<void> {
    this.outcomes.set(candidate, outcome);
    if (outcome === 'holds' && (await this.helpsWithOtherSeeds(candidate)))
      this.confirmed.add(candidate);
  }

  private async helpsWithOtherSeeds(candidate: T): Promise<boolean> {
    const { failingSeeds, passingSeeds, requiredEvidence } = this;
    if (failingSeeds.length < requiredEvidence.cured) return false;
    const cured = await this.countHolding(candidate, failingSeeds);
    if (cured === undefined || cured < requiredEvidence.cured) return false;
    // The passing seeds must not start failing, or the change has merely shifted the timing.
    return (await this.countHolding(candidate, passingSeeds)) !== undefined;
  }

  /** Undefined if the check fails with one of the seeds, or if not all of them were run. */
  private async countHolding(candidate: T, seeds: readonly number[]): Promise<number | undefined> {
    const outcomes = await this.run(seeds.map((seed) => ({ changes: [candidate], seed })));
    if (outcomes.length < seeds.length || outcomes.some(isFailure)) return undefined;
    return outcomes.filter((outcome) => outcome === 'holds').length;
  }

  private async run(
    wanted: readonly ExperimentAttempt<T>[],
  ): Promise<readonly ExperimentOutcome[]> {
    if (this.end !== 'done' || wanted.length === 0) return [];
    const allowed = wanted.slice(0, this.plan.maxRuns - this.runs);
    const outcomes = await this.plan.run(allowed);
    this.runs += outcomes.length;
    if (outcomes.length < allowed.length) this.end = 'interrupted';
    else if (allowed.length < wanted.length) this.end = 'budget';
    return outcomes;
  }
}

function isFailure(outcome: ExperimentOutcome | undefined): boolean {
  return outcome === 'fails' || outcome === 'fails-differently' || outcome === 'unchanged';
}

function oneByOne<T>(items: readonly T[]): T[][] {
  return items.map((item) => [item]);
}

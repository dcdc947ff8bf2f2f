/** Simulates extra seeds, because the timing or the result of one may differ from the real software's by chance. */

import { type ComparedOutcome, haveSameResult } from './outcome.ts';

const MAX_SEEDS = 7;
const SEEDS_FOR_RESULT = 10;
const TOLERANCE_MS = 2_000;
const TOLERANCE_SHARE = 0.25;

/** Returns the largest difference at which two waits of about `ms` still count as equal. */
export function toleranceMs(ms: number): number {
  return TOLERANCE_MS + TOLERANCE_SHARE * ms;
}

/** The seeds that were simulated because the first had another result than the real software. */
export interface ResultSeeds {
  readonly tried: readonly number[];
  /** Those with the real result. The rest of the comparison uses the first of them. */
  readonly agreeing: readonly number[];
}

/** Simulates all seeds, also after one has agreed, since the share tells how likely the real result is. */
export async function findSeedsWithResult(
  real: ComparedOutcome,
  firstSeed: number,
  simulate: (seed: number) => Promise<ComparedOutcome>,
): Promise<ResultSeeds> {
  const tried = Array.from({ length: SEEDS_FOR_RESULT }, (_, at) => firstSeed + at);
  const agreeing: number[] = [];
  for (const seed of tried.slice(1))
    if (haveSameResult(await simulate(seed), real)) agreeing.push(seed);
  return { tried, agreeing };
}

export class SeedSampler {
  private readonly outcomes: ComparedOutcome[];

  constructor(
    readonly first: ComparedOutcome,
    private readonly firstSeed: number,
    private readonly run?: (seed: number) => Promise<ComparedOutcome>,
  ) {
    this.outcomes = [first];
  }

  /**
   * Simulates more seeds, up to `MAX_SEEDS`, until `agree` accepts the values read so far. Returns undefined if the
   * first run has no such value.
   */
  async sample<T>(
    read: (outcome: ComparedOutcome, seed: number) => T | undefined,
    agree: (values: readonly T[]) => boolean,
  ): Promise<{ readonly values: T[]; readonly agrees: boolean } | undefined> {
    if (read(this.first, this.firstSeed) === undefined) return undefined;
    for (;;) {
      const values = this.outcomes
        .map((outcome, at) => read(outcome, this.firstSeed + at))
        .filter((value) => value !== undefined);
      const agrees = agree(values);
      if (agrees || !this.run || this.outcomes.length === MAX_SEEDS) return { values, agrees };
      this.outcomes.push(await this.run(this.firstSeed + this.outcomes.length));
    }
  }
}

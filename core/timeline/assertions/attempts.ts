/** Records the attempts of a check: their number, time range, and whether the result changed. */

import type { LookSummary } from '../../result/failure.ts';

export class Attempts {
  /** Undefined before the first attempt. */
  summary: LookSummary | undefined;
  private first: string | undefined;

  constructor(private readonly how: LookSummary['how']) {}

  /** Records an attempt at `time` (microseconds). Once two results have differed, `describe` is no longer called. */
  record(time: number, describe: () => string): void {
    const lastMs = time / 1_000;
    const { times = 0, firstMs = lastMs, same = true } = this.summary ?? {};
    const seen = same ? describe() : undefined;
    this.first ??= seen;
    this.summary = { how: this.how, times: times + 1, firstMs, lastMs, same: seen === this.first };
  }
}

/** Measures how long a cluster had no leader or active NameNode, and who took over. */

import type { MeasureValue } from './measurement.ts';
import type { Period, Takeover } from './workload.ts';

export class Absence {
  private readonly present = new Set<string>();
  /** When the last holder lost the role; 0 before the first holder. */
  private since: number | undefined = 0;
  private readonly past: Period[] = [];
  private lastHolder: string | undefined;
  /** The last change of the role from one host to another. */
  takeover: Takeover | undefined;

  /** `who` holds the role from `time` on (microseconds). */
  came(who: string, time: number): void {
    this.present.add(who);
    if (this.since === undefined) return;
    const gap = { from: this.since, to: time };
    this.past.push(gap);
    this.since = undefined;
    const { lastHolder } = this;
    const isOther = lastHolder !== undefined && lastHolder !== who;
    this.takeover = isOther ? { ...gap, before: lastHolder, after: who } : undefined;
  }

  /** `who` no longer holds the role. No effect if it did not hold it. */
  went(who: string, time: number): void {
    if (!this.present.delete(who) || this.present.size > 0) return;
    this.since = time;
    this.lastHolder = who;
  }

  /** The longest time without a holder within these periods, in microseconds. */
  longest(periods: readonly Period[]): number {
    const open =
      this.since === undefined ? [] : [{ from: this.since, to: Number.POSITIVE_INFINITY }];
    const parts = periods.flatMap((period) =>
      [...this.past, ...open].map(
        ({ from, to }) => Math.min(to, period.to) - Math.max(from, period.from),
      ),
    );
    return Math.max(0, ...parts);
  }

  /** {@link longest} as the value of a measure: only a lower bound if that absence still lasts. */
  measure(periods: readonly Period[], now: number): MeasureValue {
    const longest = this.longest(periods);
    const last = periods.at(-1);
    if (this.since === undefined || last?.to !== now) return longest;
    return now - Math.max(this.since, last.from) === longest ? { atLeast: longest } : longest;
  }
}

/**
 * Limits the size of an HTML report, giving priority to failed runs. Past the size limit, runs lose their steps and
 * charts, which the page can recompute. Past the limit on the number of runs, further runs are only counted.
 */

import type { EmbeddedRun } from './embedded.ts';

export interface ReportLimits {
  /** The maximum total JSON length of the runs that keep their steps and charts. */
  readonly chars: number;
  readonly runs: number;
}

export const REPORT_LIMITS: ReportLimits = { chars: 16_000_000, runs: 5_000 };

interface Entry {
  readonly chars: number;
  run: EmbeddedRun;
  isWhole: boolean;
}

export class EmbeddedRuns {
  private readonly kept: Entry[] = [];
  private chars = 0;
  omitted = 0;

  constructor(private readonly room: ReportLimits = REPORT_LIMITS) {}

  add(run: EmbeddedRun): void {
    const { length: chars } = JSON.stringify(run);
    this.kept.push({ chars, run, isWhole: true });
    this.chars += chars;
    while (this.chars > this.room.chars) this.shorten();
    if (this.kept.length > this.room.runs) this.omit();
  }

  /** The kept runs: failures first, otherwise in their original order. */
  get runs(): readonly EmbeddedRun[] {
    const runs = this.kept.map(({ run }) => run);
    return runs.sort((a, b) => Number(a.result.passed) - Number(b.result.passed));
  }

  /** Drops the steps and chart of one run: the last passed run that has them, or else the last failed one. */
  private shorten(): void {
    const whole = this.kept.filter(({ isWhole }) => isWhole);
    const entry = whole.findLast(({ run }) => run.result.passed) ?? whole.at(-1)!;
    entry.run = { ...entry.run, chart: undefined, result: { ...entry.run.result, steps: [] } };
    entry.isWhole = false;
    this.chars -= entry.chars;
  }

  private omit(): void {
    // If no run passed, the index is -1, which removes the last run.
    const passed = this.kept.findLastIndex(({ run }) => run.result.passed);
    const [entry] = this.kept.splice(passed, 1);
    if (entry?.isWhole) this.chars -= entry.chars;
    this.omitted++;
  }
}

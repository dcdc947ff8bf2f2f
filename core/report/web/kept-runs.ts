/**
 * The runs that a report keeps. Failures come first; when there is no more room, other runs are
 * kept without their steps and charts, which a page can play again, and at last only counted.
 */

import type { EmbeddedRun } from './embedded.ts';

export interface Room {
  /** Letters of JSON in all runs that are kept whole. */
  readonly letters: number;
  readonly runs: number;
}

export const ROOM: Room = { letters: 16_000_000, runs: 5_000 };

interface Kept {
  readonly order: number;
  readonly letters: number;
  run: EmbeddedRun;
  isWhole: boolean;
}

export class KeptRuns {
  private readonly kept: Kept[] = [];
  private letters = 0;
  private added = 0;
  omitted = 0;

  constructor(private readonly room: Room = ROOM) {}

  add(run: EmbeddedRun): void {
    const { length: letters } = JSON.stringify(run);
    this.kept.push({ order: this.added++, letters, run, isWhole: true });
    this.letters += letters;
    while (this.letters > this.room.letters) this.shorten();
    if (this.kept.length > this.room.runs) this.omit();
  }

  /** Failures first, each group in the order of the run. */
  get runs(): readonly EmbeddedRun[] {
    const failed = (one: Kept) => Number(!one.run.result.passed);
    return this.kept
      .toSorted((a, b) => failed(b) - failed(a) || a.order - b.order)
      .map(({ run }) => run);
  }

  /** Takes steps and chart from the last run that passed, or else from the last one. */
  private shorten(): void {
    const whole = this.kept.filter(({ isWhole }) => isWhole);
    const one = whole.findLast(({ run }) => run.result.passed) ?? whole.at(-1)!;
    one.run = { ...one.run, chart: undefined, result: { ...one.run.result, steps: [] } };
    one.isWhole = false;
    this.letters -= one.letters;
  }

  private omit(): void {
    const passed = this.kept.findLastIndex(({ run }) => run.result.passed);
    const [one] = this.kept.splice(passed === -1 ? this.kept.length - 1 : passed, 1);
    if (one?.isWhole) this.letters -= one.letters;
    this.omitted++;
  }
}

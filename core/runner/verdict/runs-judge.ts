/** Gives each run its last verdict, which may depend on the other cells and seeds of its file. */

import type { ScenarioReport } from '../../report/reporter.ts';
import { applyStrict, isAboutAllRuns, NotesOfFile } from '../../scenario/strict.ts';
import type { StrictLevel } from '../../scenario/strict-levels.ts';
import { SweepChecker } from './sweep-checker.ts';

export interface RunPlace {
  /** Undefined if the run is not strict. */
  readonly strictLevel: StrictLevel | undefined;
  /** The seeds of the scenario's sweep. Empty if its runs are independent. */
  readonly seeds: readonly number[];
  readonly isLastSeed: boolean;
  readonly isLastOfFile: boolean;
}

export class RunsJudge {
  private readonly notes = new NotesOfFile();
  private sweep: SweepChecker | undefined;

  /** A shard sees only some of the runs, and leaves what depends on all of them to `merge-reports`. */
  constructor(private readonly isShard = false) {}

  /** Must be called in the order of the runs. */
  judge(report: ScenarioReport, place: RunPlace): ScenarioReport {
    const { strictLevel, seeds, isLastSeed, isLastOfFile } = place;
    if (this.isShard) {
      if (!strictLevel) return report;
      const isAlone = seeds.length < 2 && Object.keys(report.cell).length === 0;
      const marked = { ...report, isStrict: true, strictLevel };
      return applyStrict(marked, strictLevel, (code) => isAlone || !isAboutAllRuns(code));
    }
    const noted = this.notes.settle(report, isLastOfFile);
    const strict = strictLevel ? applyStrict(noted, strictLevel) : noted;
    const isOfSeeds = seeds.length > 1 && isAboutAllRuns(strict.failure?.by);
    this.sweep ??= new SweepChecker(seeds);
    const checked = this.sweep.check(strict, isLastSeed);
    if (isLastSeed) this.sweep = undefined;
    return isOfSeeds ? { ...checked, failureOfSeeds: seeds.length } : checked;
  }
}

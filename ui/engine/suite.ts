/** Finds the runs that `quorate run` judges together, and gives one of them its verdict. */

import { type PlannedRun, withSeeds } from '../../core/runner/planned-run.ts';
import { truncateAtLine } from '../../core/runner/up-to-line.ts';
import { conclude, placeOfRun, SuiteJudge } from '../../core/runner/verdict/verdict.ts';
import { type DecidingSettings, isSweep } from '../../core/scenario/deciding-settings.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { ScenarioReport } from '../../report/reporter.ts';
import type { OpenFiles } from './open-files.ts';

export interface SuiteRun extends Pick<PlannedRun, 'scenario' | 'seed' | 'cut'> {
  /** The scenario before its timeline was cut. */
  readonly whole: ScenarioModel;
}

/** All runs of one scenario file. `run` is the one that the page requested. */
export class Suite {
  readonly run: SuiteRun;
  readonly settings: DecidingSettings;
  private readonly runs: readonly SuiteRun[];
  private readonly isShard: boolean;

  /** If `seed` is not one of the planned seeds, the run is judged as if it were started with `--seed`. */
  constructor(files: OpenFiles, scenario: ScenarioModel, seed: number) {
    const isPlanned = plannedSeeds(files, scenario).includes(seed);
    const cells = cellsOf(files, scenario);
    this.settings = isPlanned ? files.settings : { ...files.settings, seeds: [seed] };
    this.isShard = isPlanned && files.reported?.isShard === true;
    this.runs = cells.flatMap((whole) => {
      const reported = reportedRuns(files, whole);
      // In a report, omit the matrix cells that it did not run, except the requested one.
      if (files.reported && reported.length === 0 && whole !== scenario) return [];

      const line = reported[0]?.line;
      const part =
        line === undefined ? { scenario: whole, cut: undefined } : truncateAtLine(whole, line);
      const seeds = isPlanned ? plannedSeeds(files, whole) : [seed];
      return seeds.map((runSeed) => ({ ...part, whole, seed: runSeed }));
    });
    this.run = this.runs.find((run) => run.whole === scenario && run.seed === seed)!;
  }

  /** @param reportOf runs one of the earlier runs, and settles its notes */
  async judge(
    report: ScenarioReport,
    reportOf: (run: SuiteRun) => Promise<ScenarioReport>,
  ): Promise<ScenarioReport> {
    const judge = new SuiteJudge(this.isShard);
    for (const run of report.passed && !this.isShard ? this.earlierRuns() : []) {
      const earlier = await reportOf(run);
      if (earlier.interrupted) return conclude(report, { interrupted: true });
      judge.judge(earlier, this.placeOf(run));
    }
    return judge.judge(report, this.placeOf(this.run));
  }

  /** Returns the earlier runs that this verdict depends on. Only the last run of a file or sweep has any. */
  private earlierRuns(): readonly SuiteRun[] {
    const { runs, run, settings } = this;
    const earlier = runs.slice(0, runs.indexOf(run));
    // In strict mode, the file's last run is judged on the notes of all its runs. Otherwise only `sometimes` and
    // limits over seeds need earlier runs: the other seeds of the same scenario.
    if (settings.isStrict && run === runs.at(-1)) return earlier;
    const { sometimes, seedLimits } = run.scenario;
    const endsSweep = isSweep(settings) && this.placeOf(run).isLastSeed;
    if (!endsSweep || sometimes.length + seedLimits.length === 0) return [];
    return earlier.filter(({ whole }) => whole === run.whole);
  }

  /** Without strict mode, notes cannot fail a run, so each run is judged as if it were the last of its file. */
  private placeOf(run: SuiteRun) {
    const place = placeOfRun(this.runs, this.runs.indexOf(run), this.settings);
    return place.isStrict ? place : { ...place, isLastOfFile: true };
  }
}

/** The seeds with which the report has run a scenario, or else those with which `quorate run` would. */
export function plannedSeeds(files: OpenFiles, scenario: ScenarioModel): number[] {
  const reported = reportedRuns(files, scenario);
  const runs = reported.length > 0 ? reported : withSeeds([scenario], files.settings.seeds);
  return runs.map(({ seed }) => seed).sort((a, b) => a - b);
}

function reportedRuns(files: OpenFiles, scenario: ScenarioModel) {
  const cellIndex = cellsOf(files, scenario).indexOf(scenario);
  const { runs = [] } = files.reported ?? {};
  return runs.filter(({ file, index }) => file === scenario.file && index === cellIndex);
}

function cellsOf({ loaded }: OpenFiles, { file }: ScenarioModel): ScenarioModel[] {
  return loaded.scenarios.filter((cell) => cell.file === file);
}

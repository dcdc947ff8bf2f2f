/** `--last-failed`: records which runs failed. An entry stays until its run is repeated and passes. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { ScenarioReport } from '../../../core/report/reporter.ts';
import { pluralize } from '../../../core/report/units.ts';
import type { PlannedRun } from '../../../core/runner/pool/planned-run.ts';
import { isAboutAllRuns } from '../../../core/scenario/strict.ts';
import type { Selection } from '../../selection/selection.ts';
import { findUpwards } from '../../settings/find.ts';

interface FailedRun {
  /** Relative to the project folder, with `/` as the separator. */
  readonly file: string;
  readonly name: string;
  readonly seed: number;
  /** The failure is that of all seeds together, as of `over-seeds`. Only a sweep can show that it is gone. */
  readonly isOfSweep?: boolean;
}

const VERSION = 1;

export class LastFailedStore {
  private readonly project: string;
  private readonly file: string;

  constructor() {
    this.project = dirname(findUpwards(['package.json']) ?? resolve('package.json'));
    const modules = join(this.project, 'node_modules');
    const home = existsSync(modules)
      ? join(modules, '.cache/quorate')
      : join(this.project, '.quorate');
    this.file = join(home, 'last-failed.json');
  }

  /** Keeps the scenarios that failed last time. With `useFailedSeeds`, they run with the seeds that failed. */
  choose(selection: Selection, useFailedSeeds: boolean): Selection {
    const failed = this.read();
    const seedsOf = (run: PlannedRun) =>
      failed.filter((failedRun) => this.matches(failedRun, run)).map(({ seed }) => seed);
    const sweepOf = (run: PlannedRun) =>
      failed.some((one) => one.isOfSweep && this.matches(one, run)) ? seedsOf(run) : undefined;
    const all = uniqueBy(selection.runs, ({ scenario, cut }) =>
      [scenario.file, scenario.name, cut?.line].join('\n'),
    );
    const toRepeat = all.filter((run) => seedsOf(run).length > 0);
    if (toRepeat.length === 0) {
      const note = 'none of these scenarios failed last time, so all of them run';
      return { ...selection, notes: [...selection.notes, note] };
    }
    const runs = useFailedSeeds
      ? toRepeat.flatMap((run) =>
          seedsOf(run).map((seed) => ({ ...run, seed, sweep: sweepOf(run) })),
        )
      : selection.runs.filter((run) => seedsOf(run).length > 0);
    const failedLast = `${toRepeat.length} of ${pluralize(all.length, 'scenario')} failed last time`;
    return { ...selection, runs, notes: [...selection.notes, `${failedLast}; only those run`] };
  }

  /** Stores the results of these runs. The file is written only if something changed. */
  record(runs: readonly PlannedRun[], reports: readonly ScenarioReport[]): void {
    const before = this.read();
    const keyOf = ({ file, name, seed }: FailedRun) => JSON.stringify([file, name, seed]);
    const failed = new Map(before.map((entry) => [keyOf(entry), entry]));
    const ofSweeps = reports.flatMap(({ failureOfSeeds }, at) =>
      failureOfSeeds ? runs[at]!.scenario : [],
    );
    const ofFiles = reports.flatMap(({ failure, file }) =>
      isAboutAllRuns(failure?.by) ? file : [],
    );
    for (const [at, { passed, interrupted, seed }] of reports.entries()) {
      const run = runs[at]!;
      const { file, name } = run.scenario;
      const isSweep = [runs[at - 1], runs[at + 1]].some(
        (other) => other?.scenario === run.scenario,
      );
      const entry = { file: this.nameOf(file), name, seed };
      const known = failed.get(keyOf(entry));
      // None of these shows that the scenario passes: an interrupted run, a truncated one, and one seed of a sweep.
      if (interrupted || (passed && run.cut) || (known?.isOfSweep && !isSweep)) continue;
      const isOfAll = ofSweeps.includes(run.scenario) || ofFiles.includes(file);
      failed.delete(keyOf(entry));
      if (!passed || isOfAll)
        failed.set(keyOf(entry), { ...entry, ...(isOfAll && isSweep && { isOfSweep: true }) });
    }
    const after = [...failed.values()];
    if (JSON.stringify(after) !== JSON.stringify(before)) this.write(after);
  }

  private matches({ file, name }: FailedRun, { scenario }: PlannedRun): boolean {
    return scenario.name === name && this.nameOf(scenario.file) === file;
  }

  private nameOf(file: string): string {
    return toPosixPath(relative(this.project, resolve(file)));
  }

  private read(): readonly FailedRun[] {
    try {
      const { version, failed } = JSON.parse(readFileSync(this.file, 'utf8'));
      return version === VERSION && Array.isArray(failed) ? failed : [];
    } catch {
      return [];
    }
  }

  private write(failed: readonly FailedRun[]): void {
    try {
      const directory = dirname(this.file);
      mkdirSync(directory, { recursive: true });
      if (directory.endsWith('.quorate')) replaceFile(join(directory, '.gitignore'), '*\n');
      replaceFile(this.file, `${JSON.stringify({ version: VERSION, failed }, undefined, 2)}\n`);
    } catch {
      // Ignore the write error. In a read-only project, only `--last-failed` stops working.
    }
  }
}

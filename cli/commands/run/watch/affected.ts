/**
 * Finds the scenarios that an edit affects. A loaded scenario includes its cluster, configuration and steps, so it is
 * affected if its fingerprint has changed. The cells of a file are judged together, and so run together.
 */

import { isAbsolute, resolve, sep } from 'node:path';
import { groupBy, unique } from '../../../../core/base/util/lists.ts';
import { isInside } from '../../../../core/base/util/paths.ts';
import { filesOfPlugin } from '../../../../core/plugin/loading/loader.ts';
import type { PlannedRun } from '../../../../core/runner/planned-run.ts';
import { fingerprint } from '../../../../core/scenario/fingerprint/fingerprint.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import type { ScenarioReport } from '../../../../report/reporter.ts';
import { pluralize } from '../../../../report/text/units.ts';
import { type InputsByScenario, pathsOf } from '../../../real-inputs.ts';
import type { Selection } from '../../../selection/selection.ts';

/** The fingerprint of each file that has run to its end -> whether it passed. */
export type Verdicts = Readonly<Record<string, boolean>>;

/** The state that `--watch` carries from one rerun to the next. */
export interface WatchState {
  readonly verdicts: Verdicts;
  /** Counts the key presses and changed settings, after which all scenarios run. */
  readonly restarts: number;
  /** Counts code changes. Imports are not tracked, so any change affects every scenario that loads user code. */
  readonly codeChanges: number;
  /** Has a path for each change. A loaded scenario does not include what its real programs read. */
  readonly changedPaths: readonly string[];
}

const FINGERPRINT_LENGTH = 12;

export function codeFilesOf({ plugins, programs = [] }: ClusterModel): string[] {
  const mainFiles = plugins.filter(isAbsolute);
  const imported = mainFiles
    .flatMap(filesOfPlugin)
    .map((file) => resolve(file))
    .filter((file) => !file.split(sep).includes('node_modules'));
  return [...mainFiles, ...imported, ...programs.flatMap(({ script }) => script ?? [])];
}

export class AffectedRuns {
  private readonly files: readonly {
    name: string;
    runs: readonly PlannedRun[];
    fingerprint: string;
  }[];

  constructor(
    private readonly fullSelection: Selection,
    private readonly state: WatchState,
    inputs: InputsByScenario,
  ) {
    this.files = groupBy(fullSelection.runs, ({ scenario }) => scenario.file).map((runs) => ({
      name: runs[0]!.scenario.file,
      runs,
      fingerprint: fingerprintOf(runs, state, inputs),
    }));
  }

  get selection(): Selection {
    const { fullSelection, files, state } = this;
    const unchanged = files.filter(({ fingerprint }) => fingerprint in state.verdicts);
    if (unchanged.length === 0) return fullSelection;
    const failing = unchanged
      .filter(({ fingerprint }) => !state.verdicts[fingerprint])
      .map(({ name }) => name);
    const summary = `the change affects ${files.length - unchanged.length} of ${pluralize(files.length, 'scenario file')}`;
    const note = failing.length > 0 ? `${summary}; still failing: ${failing.join(', ')}` : summary;
    const runs = files.filter((file) => !unchanged.includes(file)).flatMap((file) => file.runs);
    return { ...fullSelection, runs, notes: [...fullSelection.notes, note] };
  }

  /** A file that was interrupted or not reached gets no verdict, and so runs in the next round. */
  verdictsAfter(reports: readonly ScenarioReport[]): Verdicts {
    const verdicts: Record<string, boolean> = {};
    for (const { name, runs, fingerprint } of this.files) {
      const fileReports = reports.filter(({ file, interrupted }) => file === name && !interrupted);
      const verdict =
        fileReports.length === runs.length
          ? fileReports.every(({ passed }) => passed)
          : this.state.verdicts[fingerprint];
      if (verdict !== undefined) verdicts[fingerprint] = verdict;
    }
    return verdicts;
  }
}

function fingerprintOf(
  runs: readonly PlannedRun[],
  { restarts, codeChanges, changedPaths }: WatchState,
  inputs: InputsByScenario,
): string {
  const scenarios = unique(runs.map(({ scenario }) => scenario));
  const hasCode = scenarios.some(({ cluster }) => codeFilesOf(cluster).length > 0);

  // The selection may have copies of the loaded scenarios.
  const inputPaths = [...inputs].flatMap(([{ file }, ofScenario]) =>
    file === scenarios[0]!.file ? pathsOf(ofScenario) : [],
  );
  const inputChanges = changedPaths.filter((path) =>
    inputPaths.some((input) => isInside(path, input)),
  );

  const seeds = runs.map(({ seed }) => seed);
  const facts = [scenarios, seeds, restarts, hasCode && codeChanges, inputChanges];
  return fingerprint(facts).slice(0, FINGERPRINT_LENGTH);
}

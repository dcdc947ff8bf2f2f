/** `--last-failed`: records which runs failed. An entry stays until its run is repeated and passes. */

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { replaceFile } from '../../../core/base/output/write-file.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import { isAboutAllRuns } from '../../../core/rules/catalogue.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import { findUpwards } from '../../../features/config/find.ts';
import type { SecretMask } from '../../../report/redaction/secret-mask.ts';
import type { ScenarioReport } from '../../../report/reporter.ts';
import { identityOf, optionsToStore, type StoredOptions } from './run-options.ts';
import type { RunSettings } from './settings.ts';

export interface FailedRun {
  /** Relative to the project folder, with `/` as the separator. */
  readonly file: string;
  readonly name: string;
  readonly seed: number;
  /** True if the sweep failed as a whole, as with `over-seeds`. Only a passing sweep clears the entry. */
  readonly isOfSweep?: boolean;
  readonly options?: StoredOptions;
}

export interface RepeatedRun extends PlannedRun {
  /** The options for this run, which replace those from the command line. */
  readonly options?: StoredOptions;
  /** The stored failure that this run repeats. Its options may be outdated. */
  readonly repeats?: FailedRun;
}

interface RecordContext {
  readonly settings: Pick<RunSettings, 'isStrict' | 'verifyDeterminism'>;
  readonly typed: StoredOptions;
  readonly mask: SecretMask;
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

  /**
   * Stores the results of these runs. The file is written only if something changed.
   *
   * `reports[i]` must belong to `runs[i]`, and a scenario's seeds must be adjacent, since that is how a sweep is
   * recognised. If a sweep or a file failed as a whole, even its passing runs are stored, because the
   * failure can only be reproduced by running them together.
   */
  record(
    runs: readonly RepeatedRun[],
    reports: readonly ScenarioReport[],
    context: RecordContext,
  ): void {
    const before = this.read();
    const { isStrict, verifyDeterminism } = context.settings;

    const optionsByScenario = storedOptionsByScenario(runs, context);
    const failed = new Map(before.map((entry) => [keyOf(entry), entry]));
    const failedSweeps = reports.flatMap(({ failureOfSeeds }, at) =>
      failureOfSeeds ? runs[at]!.scenario : [],
    );
    const failedFiles = reports.flatMap(({ failure, file }) =>
      isAboutAllRuns(failure?.by) ? file : [],
    );

    for (const [at, { passed, interrupted, seed }] of reports.entries()) {
      const run = runs[at]!;
      const { file, name } = run.scenario;
      const isSweep = [runs[at - 1], runs[at + 1]].some(
        (planned) => planned?.scenario === run.scenario,
      );
      const options = { ...optionsByScenario.get(run.scenario), isStrict, verifyDeterminism };
      const entry = { file: this.nameOf(file), name, seed, options };
      const earlierFailure = run.repeats ?? failed.get(keyOf(entry));
      if (earlierFailure && isLessStrict(options, earlierFailure.options)) continue;

      const isTruncatedPass = passed && run.cut;
      const isOneSeedOfSweep = earlierFailure?.isOfSweep && !isSweep;
      const isInconclusive = interrupted || isTruncatedPass || isOneSeedOfSweep;
      if (isInconclusive) continue;

      const hasGroupFailed = failedSweeps.includes(run.scenario) || failedFiles.includes(file);
      failed.delete(keyOf(earlierFailure ?? entry));
      if (!passed || hasGroupFailed)
        failed.set(keyOf(entry), {
          ...entry,
          ...(hasGroupFailed && isSweep && { isOfSweep: true }),
        });
    }

    const after = [...failed.values()];
    if (JSON.stringify(after) !== JSON.stringify(before)) this.write(after);
  }

  matches({ file, name }: FailedRun, { scenario }: PlannedRun): boolean {
    return scenario.name === name && this.nameOf(scenario.file) === file;
  }

  nameOf(file: string): string {
    return toPosixPath(relative(this.project, resolve(file)));
  }

  read(): readonly FailedRun[] {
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

function storedOptionsByScenario(runs: readonly RepeatedRun[], context: RecordContext) {
  const optionsByScenario = new Map<PlannedRun['scenario'], StoredOptions>();
  for (const { scenario, options = context.typed } of runs)
    if (!optionsByScenario.has(scenario))
      optionsByScenario.set(scenario, optionsToStore(options, scenario, context.mask));

  return optionsByScenario;
}

function keyOf({ file, name, seed, options = {} }: FailedRun): string {
  return JSON.stringify([file, name, seed, identityOf(options)]);
}

/** A run that checks less cannot show that a failure is gone. */
function isLessStrict(options: StoredOptions, before: StoredOptions = {}): boolean {
  const ignoresNotes = before.isStrict === true && !options.isStrict;
  return ignoresNotes || (before.verifyDeterminism === true && !options.verifyDeterminism);
}

/** Reads JSON reports for `merge-reports`. A folder expands to the `.json` files in it. */

import { existsSync, statSync } from 'node:fs';
import { describeFileError } from '../../../core/base/errors/file-reason.ts';
import { QuorateError, throwAll } from '../../../core/base/errors/quorate-error.ts';
import { listFilesBelow } from '../../../core/base/input/directory.ts';
import { expandGlobs } from '../../../core/base/input/glob.ts';
import { readText } from '../../../core/base/input/text.ts';
import { registerInputFile } from '../../../core/base/output/inputs.ts';
import { isRecord, omit } from '../../../core/base/util/records.ts';
import { describeDamage } from '../../../core/scenario/schema/published.ts';
import { EXPLORATION_SCHEMA, type Exploration } from '../../../features/explore/exploration.ts';
import { exitCodeForRun } from '../../../report/exit-code.ts';
import { unpackRuns } from '../../../report/reporters/blob.ts';
import { JSON_SCHEMA_VERSION, type JsonReport } from '../../../report/reporters/json.ts';
import { upgradeReport } from './upgrade.ts';

export type RunReportFile = JsonReport & { readonly file: string };
export type ExplorationReportFile = Exploration & {
  readonly file: string;
  readonly quorate: string;
};
export type ReportFile = RunReportFile | ExplorationReportFile;

/** @throws QuorateError command-line/bad-report, for all invalid files at once */
export function readReports(paths: readonly string[]): readonly ReportFile[] {
  const reports: ReportFile[] = [];
  const errors: QuorateError[] = [];
  const collectErrors = (file: string, read: () => void) => {
    try {
      read();
    } catch (error) {
      const why = error instanceof InvalidReport ? error.message : describeFileError(error);
      errors.push(new QuorateError('command-line/bad-report', { file, why }));
    }
  };

  for (const path of expandGlobs(paths)) {
    collectErrors(path, () => {
      for (const file of filesOf(path))
        collectErrors(file, () => void reports.push(readReport(file)));
    });
  }

  throwAll(errors);
  return reports;
}

class InvalidReport extends Error {}

function filesOf(path: string): readonly string[] {
  if (!statSync(path).isDirectory()) return [path];
  const { files, unreadable } = listFilesBelow(path);
  const listedPaths = [...files, ...unreadable.map((entry) => entry.path)];
  // A folder that cannot be listed may hold the report that failed, so it is an error too.
  const unlistableFolder = unreadable.find((entry) => existsSync(entry.path));
  if (unlistableFolder)
    throw new InvalidReport(`\`${unlistableFolder.path}\`: ${unlistableFolder.why}`);
  const reports = listedPaths.filter((file) => file.endsWith('.json')).sort();
  if (reports.length === 0) throw new InvalidReport('the folder has no `.json` files');
  return reports;
}

function readReport(file: string): ReportFile {
  registerInputFile(file);
  let report = parseJson(readText(file));
  if (report?.blob !== undefined) report = unpacked(report);
  // The comment has the checksum of this file, which must not reach the merged report.
  if (isRecord(report)) report = upgradeReport(omit(report, ['$comment']));
  const { schema, schemaVersion = JSON_SCHEMA_VERSION, mode, scenarios } = report ?? {};
  const isExploration = schema === EXPLORATION_SCHEMA;

  // A run report without a valid `mode` is recognised by its other fields, and so reaches the checks below.
  const isRun = typeof mode === 'string' ? mode === 'run' : scenarios && 'exitCode' in report!;
  if (!isExploration && !isRun)
    throw new InvalidReport('it is not a report of a run or an exploration');
  if (!isExploration && schemaVersion !== JSON_SCHEMA_VERSION) {
    throw new InvalidReport(
      `it has version ${schemaVersion}, but this is version ${JSON_SCHEMA_VERSION}`,
    );
  }

  const reportFile = { ...report, file } as ReportFile;
  const damage =
    describeDamage(isExploration ? 'exploration' : 'run-report', report) ??
    describeContradiction(reportFile);
  if (damage) throw new InvalidReport(`it is damaged: ${damage}`);
  return reportFile;
}

function parseJson(text: string): Readonly<Record<string, unknown>> | null {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidReport(text.trim() === '' ? 'it is empty' : 'it is not JSON, or not complete');
  }
}

function unpacked({ blob, ...report }: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const scenarios = unpackRuns(blob);
  if (!scenarios)
    throw new InvalidReport('it is damaged: `blob` is incomplete or cannot be decompressed');
  return { ...report, scenarios };
}

/** Finds inconsistencies that schema validation misses, and that could make the merged report pass wrongly. */
function describeContradiction(report: ReportFile): string | undefined {
  const { index = 1, count = 1 } = report.shard ?? {};
  if (index < 1 || index > count) return '`shard.index` must be from 1 to `shard.count`';
  if (!('scenarios' in report) || report.passed || report.interrupted) return undefined;
  const exitCode = exitCodeForRun(
    report.scenarios,
    [...report.problems, ...report.errors],
    undefined,
  );
  return exitCode === 0 ? '`passed` is false, but no scenario has failed' : undefined;
}

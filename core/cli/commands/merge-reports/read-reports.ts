/** Reads JSON reports for `merge-reports`. A folder expands to the `.json` files in it. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describeFileError } from '../../../errors/file-reason.ts';
import { QuorateError, throwAll } from '../../../errors/quorate-error.ts';
import { EXPLORATION_SCHEMA, type Exploration } from '../../../explore/exploration.ts';
import { registerInputFile } from '../../../output/inputs.ts';
import { exitCodeForRun } from '../../../report/exit-code.ts';
import { JSON_SCHEMA_VERSION, type JsonReport } from '../../../report/json.ts';
import { describeDamage } from '../../../scenario/schema/published.ts';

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
  const attempt = (file: string, read: () => void) => {
    try {
      read();
    } catch (error) {
      const why = error instanceof InvalidReport ? error.message : describeFileError(error);
      errors.push(new QuorateError('command-line/bad-report', { file, why }));
    }
  };
  for (const path of paths) {
    attempt(path, () => {
      for (const file of filesOf(path)) attempt(file, () => void reports.push(readReport(file)));
    });
  }
  throwAll(errors);
  return reports;
}

class InvalidReport extends Error {}

function filesOf(path: string): readonly string[] {
  if (!statSync(path).isDirectory()) return [path];
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json'))
    .sort();
  if (files.length === 0) throw new InvalidReport('the folder has no `.json` files');
  return files.map((name) => join(path, name));
}

function readReport(file: string): ReportFile {
  registerInputFile(file);
  const text = readFileSync(file, 'utf8');
  let report: Readonly<Record<string, unknown>> | null;
  try {
    report = JSON.parse(text.replace(/^\uFEFF/, ''));
  } catch {
    throw new InvalidReport(text.trim() === '' ? 'it is empty' : 'it is not JSON, or not complete');
  }
  const { schema, schemaVersion = JSON_SCHEMA_VERSION, mode, scenarios } = report ?? {};
  const isExploration = schema === EXPLORATION_SCHEMA;
  const isRun = typeof mode === 'string' ? mode === 'run' : scenarios && 'exitCode' in report!;
  if (!isExploration && !isRun)
    throw new InvalidReport('it is not a report of a run or an exploration');
  if (!isExploration && schemaVersion !== JSON_SCHEMA_VERSION) {
    throw new InvalidReport(
      `it has version ${schemaVersion}, but this is version ${JSON_SCHEMA_VERSION}`,
    );
  }
  const read = { ...report, file } as ReportFile;
  const damage =
    describeDamage(isExploration ? 'exploration' : 'run-report', report) ??
    describeContradiction(read);
  if (damage) throw new InvalidReport(`it is damaged: ${damage}`);
  return read;
}

/** What a schema cannot see, and what would make a merged report pass. */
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

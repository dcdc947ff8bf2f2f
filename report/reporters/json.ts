/**
 * The machine-readable report: one JSON object. `schemaVersion` changes when fields change or are
 * removed. Fields ending in `Ms` are virtual
 * milliseconds, except `wallTimeMs`. Durations in measures are microseconds.
 */

import type { Failure } from '../../core/result/failure.ts';
import { type RunVerdict, verdictOf } from '../../core/result/verdict.ts';
import { type JsonFailureReport, toJsonReport } from '../failure/json.ts';
import { failureReport } from '../failure/model/report.ts';
import type {
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from '../reporter.ts';

export const JSON_SCHEMA_VERSION = 3;

export interface JsonScenario extends Omit<ScenarioReport, 'failure' | 'syncEffects'> {
  readonly failure: JsonFailure | undefined;
  /** Derived from `passed` and `failure`. */
  readonly verdict?: RunVerdict;
}

interface JsonFailure extends Failure, Pick<Failure['at'], 'file' | 'line' | 'column'> {
  /** What the terminal and the page show, section by section. Absent in the reports of earlier releases. */
  readonly report?: JsonFailureReport;
}

export interface JsonReport
  extends Pick<RunInfo, 'mode' | 'seed' | 'executor'>,
    Omit<RunSummary, 'interrupted' | 'scenarios'> {
  readonly schemaVersion: typeof JSON_SCHEMA_VERSION;
  readonly quorate: string;
  readonly interrupted: RunSummary['interrupted'] | null;
  readonly scenarios: readonly JsonScenario[];
  /** Set only when running with `--shard`. */
  readonly shard?: RunInfo['shard'];
  readonly sweepId?: RunInfo['sweepId'];
  readonly fingerprints?: RunInfo['fingerprints'];
}

/** Adds its report to the failure, and `file`, `line` and `column` where other tools expect them. */
function toJsonScenario(scenario: ScenarioReport): JsonScenario {
  const { failure } = scenario;
  const verdict = verdictOf(scenario);
  if (!failure) return { ...scenario, verdict, failure };

  const { file, line, column } = failure.at;
  const report = toJsonReport(failureReport(failure, scenario));
  return { ...scenario, verdict, failure: { ...failure, file, line, column, report } };
}

export function jsonReporter(
  { write }: ReporterOptions,
  encode = (report: JsonReport): object => report,
): Reporter {
  let run: RunInfo | undefined;
  return {
    onRunStart(info) {
      run = info;
    },
    onRunEnd(summary) {
      const report: JsonReport = {
        schemaVersion: JSON_SCHEMA_VERSION,
        quorate: run?.version ?? '',
        mode: run?.mode ?? 'run',
        passed: summary.passed,
        exitCode: summary.exitCode,
        interrupted: summary.interrupted ?? null,
        seed: run?.seed ?? 1,
        executor: run?.executor ?? 'threads',
        wallTimeMs: summary.wallTimeMs,
        ...(run?.shard && { shard: run.shard, sweepId: run.sweepId }),
        fingerprints: run?.fingerprints,
        scenarios: summary.scenarios.map(toJsonScenario),
        notRun: summary.notRun,
        problems: summary.problems,
        warnings: summary.warnings,
        errors: summary.errors,
      };
      write(`${JSON.stringify(encode(report), undefined, 2)}\n`);
    },
  };
}

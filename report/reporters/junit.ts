/**
 * JUnit XML for CI servers: a suite per file, a case per scenario and seed. `system-out` contains
 * the run's transcript unless the scenario passed.
 */

import { groupBy } from '../../core/base/util/lists.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import { drawFailure, type FailureOptions } from '../failure/failure.ts';
import {
  formatRunFacts,
  outcomeOf,
  placedText,
  runNotes,
  summarizeFailure,
  testCaseName,
  toTestCases,
} from '../outcome.ts';
import { formatProblems } from '../problems.ts';
import type {
  ReportedError,
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from '../reporter.ts';
import { plainFormat } from '../text/style.ts';
import { pluralize } from '../text/units.ts';
import { prepareWidths } from '../text/width.ts';
import { transcript } from '../transcript.ts';
import { type JunitCase, type JunitOutcome, type JunitSuite, junitDocument } from './junit-xml.ts';

interface CaseOfFile extends Omit<JunitCase, 'classname'> {
  readonly file: string;
}

export function junitReporter(options: ReporterOptions): Reporter {
  let info: RunInfo | undefined;
  return {
    onRunStart(run) {
      info = run;
    },
    async onRunEnd(summary) {
      await prepareWidths(JSON.stringify(summary.scenarios));
      const cases = listCases(summary, info, plainFormat(options.readFile));
      const suites = groupBy(cases, ({ file }) => file).map(suiteOfFile);
      options.write(
        junitDocument('quorate', suites, options.junitFormat, summary.wallTimeMs / 1_000),
      );
    },
  };
}

function listCases(
  summary: RunSummary,
  info: RunInfo | undefined,
  format: FailureOptions,
): CaseOfFile[] {
  const checkedOnly = info?.mode === 'validate' ? info.scenarios : [];
  const message = summary.interrupted ? `not run: ${summary.interrupted}` : 'not run';
  const notRun = { kind: 'skipped', message } as const;

  return [
    ...groupBy(summary.problems, ({ at }) => at.file).map((group) => problemCase(group, format)),
    ...checkedOnly.map(({ name, file }) => ({ file, name })),
    ...summary.scenarios.flatMap(toTestCases).map((scenario) => scenarioCase(scenario, format)),
    ...summary.notRun.map((run) => ({ file: run.file, name: testCaseName(run), outcome: notRun })),
    ...summary.errors.map(errorCase),
  ];
}

function suiteOfFile(fileCases: readonly CaseOfFile[]): JunitSuite {
  const { file } = fileCases[0]!;
  // Replace slashes with dots, which CI servers display as a folder hierarchy.
  const classname = file.replace(/\.ya?ml$/, '').replaceAll('/', '.');
  const cases = fileCases.map((testCase) => ({
    ...testCase,
    classname,
    seconds: testCase.seconds ?? 0,
  }));
  const seconds = cases.reduce((sum, testCase) => sum + testCase.seconds, 0);
  return { file, seconds, cases };
}

function scenarioCase(scenario: ScenarioReport, format: FailureOptions): CaseOfFile {
  const { file, skipped, wallTimeMs } = scenario;
  const run = { file, name: testCaseName(scenario), seconds: wallTimeMs / 1_000 };
  if (skipped !== undefined) return { ...run, outcome: { kind: 'skipped', message: skipped } };
  const lines = [...formatRunFacts(scenario), ...runNotes(scenario).map(placedText)];
  if (outcomeOf(scenario) === 'passed') return { ...run, output: lines.join('\n') };
  lines.push('', ...transcript(scenario, format));
  // Omit the last seed's transcript if the failure applies to the whole sweep.
  const output = scenario.failureOfSeeds ? '' : lines.join('\n');
  return { ...run, outcome: badOutcome(scenario, format), output };
}

function badOutcome(scenario: ScenarioReport, format: FailureOptions): JunitOutcome {
  const { failure } = scenario;
  if (!failure) return { kind: 'error', message: 'interrupted', type: 'interrupted' };
  return {
    kind: outcomeOf(scenario) === 'broken' ? 'error' : 'failure',
    message: summarizeFailure(failure),
    type: failure.isUnknown ? 'unknown' : failure.kind,
    details: drawFailure(scenario, format).join('\n'),
  };
}

function problemCase(problems: readonly Problem[], format: FailureOptions): CaseOfFile {
  const { at, code, message: firstMessage } = problems[0]!;
  const message = problems.length === 1 ? firstMessage : pluralize(problems.length, 'problem');
  const details = formatProblems(problems, format).join('\n').trimEnd();
  const outcome = { kind: 'error', message, type: code, details } as const;
  return { file: at.file, name: 'the file is valid', outcome };
}

function errorCase({ code, message, hint, detail }: ReportedError): CaseOfFile {
  const details = [message, hint, detail].filter(Boolean).join('\n');
  return { file: 'quorate', name: code, outcome: { kind: 'error', message, type: code, details } };
}

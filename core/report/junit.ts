/**
 * JUnit XML for CI servers: a suite per file, a case per scenario and seed. `system-out` contains
 * the run's transcript unless the scenario passed.
 */

import { groupBy } from '../base/util/lists.ts';
import type { Problem } from '../plugin/values/source.ts';
import { drawFailure, type FailureOptions } from './failure.ts';
import {
  formatRunFacts,
  outcomeOf,
  placedText,
  runNotes,
  summarizeFailure,
  testCaseName,
  toTestCases,
} from './outcome.ts';
import { formatProblems } from './problems.ts';
import type {
  ReportedError,
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from './reporter.ts';
import { plainFormat } from './style.ts';
import { transcript } from './transcript.ts';
import { pluralize } from './units.ts';
import { prepareWidths } from './width.ts';
import { element, type XmlElement, xmlDocument } from './xml.ts';

interface Case {
  readonly file: string;
  readonly kind: 'passed' | 'failure' | 'error' | 'skipped';
  readonly seconds: number;
  readonly element: XmlElement;
}

export function junitReporter(options: ReporterOptions): Reporter {
  let info: RunInfo | undefined;
  return {
    onRunStart(run) {
      info = run;
    },
    async onRunEnd(summary) {
      await prepareWidths(JSON.stringify(summary.scenarios));
      options.write(xmlDocument(document(summary, info, plainFormat(options.readFile))));
    },
  };
}

function document(
  summary: RunSummary,
  info: RunInfo | undefined,
  format: FailureOptions,
): XmlElement {
  const checkedOnly = info?.mode === 'validate' ? info.scenarios : [];
  const message = summary.interrupted ? `not run: ${summary.interrupted}` : 'not run';
  const notRun = element('skipped', { message });
  const cases = [
    ...groupBy(summary.problems, ({ at }) => at.file).map((group) => problemCase(group, format)),
    ...checkedOnly.map(({ name, file }) => testCase(file, name, 'passed', 0)),
    ...summary.scenarios.flatMap(toTestCases).map((scenario) => scenarioCase(scenario, format)),
    ...summary.notRun.map(({ name, file }) => testCase(file, name, 'skipped', 0, notRun)),
    ...summary.errors.map(errorCase),
  ];
  const attributes = { name: 'quorate', ...sums(cases), time: seconds(summary.wallTimeMs / 1_000) };
  return element('testsuites', attributes, ...groupBy(cases, ({ file }) => file).map(suite));
}

function suite(cases: readonly Case[]): XmlElement {
  const time = cases.reduce((sum, item) => sum + item.seconds, 0);
  const attributes = { name: cases[0]!.file, ...sums(cases), time: seconds(time) };
  // A sweep can have more cases than a call can have arguments.
  return { ...element('testsuite', attributes), children: cases.map((item) => item.element) };
}

function sums(cases: readonly Case[]) {
  const number = (kind: Case['kind']) =>
    cases.filter((candidate) => candidate.kind === kind).length;
  return {
    tests: cases.length,
    failures: number('failure'),
    errors: number('error'),
    skipped: number('skipped'),
  };
}

function testCase(
  file: string,
  name: string,
  kind: Case['kind'],
  time: number,
  ...inside: XmlElement[]
): Case {
  // Replace slashes with dots, which CI servers display as a folder hierarchy.
  const classname = file.replace(/\.ya?ml$/, '').replaceAll('/', '.');
  const attributes = { name, classname, file, time: seconds(time) };
  return { file, kind, seconds: time, element: element('testcase', attributes, ...inside) };
}

function scenarioCase(scenario: ScenarioReport, format: FailureOptions): Case {
  const { file, failure, wallTimeMs } = scenario;
  const outcome = outcomeOf(scenario);
  const name = testCaseName(scenario);
  const time = wallTimeMs / 1_000;
  if (scenario.skipped !== undefined) {
    return testCase(file, name, 'skipped', time, element('skipped', { message: scenario.skipped }));
  }
  const lines = [...formatRunFacts(scenario), ...runNotes(scenario).map(placedText)];
  if (outcome === 'passed') {
    return testCase(file, name, 'passed', time, element('system-out', {}, lines.join('\n')));
  }
  lines.push('', ...transcript(scenario, format));
  // Omit the last seed's transcript if the failure applies to the whole sweep.
  const out = element('system-out', {}, scenario.failureOfSeeds ? '' : lines.join('\n'));
  if (!failure) {
    const stopped = element('error', { message: 'interrupted', type: 'interrupted' });
    return testCase(file, name, 'error', time, stopped, out);
  }
  const kind = outcome === 'failed' ? 'failure' : 'error';
  const formatted = drawFailure(scenario, format);
  const attributes = { message: summarizeFailure(failure), type: failure.kind };
  return testCase(file, name, kind, time, element(kind, attributes, formatted.join('\n')), out);
}

function problemCase(problems: readonly Problem[], format: FailureOptions): Case {
  const { at, code, message: first } = problems[0]!;
  const message = problems.length === 1 ? first : pluralize(problems.length, 'problem');
  const text = formatProblems(problems, format).join('\n').trimEnd();
  const error = element('error', { message, type: code }, text);
  return testCase(at.file, 'the file is valid', 'error', 0, error);
}

function errorCase({ code, message, cure, detail }: ReportedError): Case {
  const text = [message, cure, detail].filter(Boolean).join('\n');
  return testCase('quorate', code, 'error', 0, element('error', { message, type: code }, text));
}

function seconds(value: number): string {
  return value.toFixed(3);
}

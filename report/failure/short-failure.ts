/** The default form of a failure. `failure.ts` has the whole report, for `-v` and for files. */

import { english } from '../../core/base/errors/message.ts';
import { compact } from '../../core/base/util/lists.ts';
import type { Failure } from '../../core/result/failure.ts';
import { isFailedCheck } from '../diagnosis/failure-kinds.ts';
import type { ScenarioReport } from '../reporter.ts';
import { formatExcerpt } from '../text/excerpt.ts';
import type { Style } from '../text/style.ts';
import { formatExperiment } from './experiment-lines.ts';
import { factLines, labelOf } from './fact-lines.ts';
import { type FailureOptions, failureTitle } from './failure.ts';
import { fitSection, isShortened, MAX_SENTENCE_HEIGHT, type ScreenFormat } from './fit-report.ts';
import { markedPlace } from './interrupted-steps.ts';
import { type FailureReport, type ReportFact, SECTIONS } from './model/fact.ts';
import { failureReport } from './model/report.ts';
import { clip, fits, INDENT, type LabelledRow, labelled, SCREEN_COLUMNS } from './screen.ts';

const CUT_HEIGHT = 2;

/** Formats the part of a failure that is known before any replay. {@link drawShortEnd} formats the rest. */
export function drawShortFailure(scenario: ScenarioReport, options: FailureOptions): string[] {
  const { failure } = scenario;
  if (!failure) return [];

  const { style } = options;
  const excerpt = markedSourceLine(failure, options);
  const mayAdvise = isDescribedByCheck(scenario, failure);
  const message = style.bold(fitMessage(failure.message, mayAdvise));
  const head = [
    failureTitle(scenario, failure, style, excerpt.length === 0),
    ...[...excerpt, message].map((line) => INDENT + line),
  ];

  const report = withoutRepeatedExpectation(
    failureReport(failure, scenario, 'screen'),
    failure,
    excerpt[0] ?? '',
  );
  const { file } = markedPlace(failure).at;

  return [...head, ...drawFitted({ ...report, next: [] }, { style, file, mayAdvise })];
}

function markedSourceLine(
  failure: Failure,
  { style, columns = SCREEN_COLUMNS, readFile }: FailureOptions,
): string[] {
  const { at, remark } = markedPlace(failure);
  const source = readFile(at.file);
  if (source === undefined) return [];

  return formatExcerpt(source, at, {
    style,
    columns: columns - INDENT.length,
    remark,
    linesBefore: 0,
  });
}

/** A check's own description may end with advice, so it gets more rows before it is cut. */
function fitMessage(message: string, mayAdvise: boolean): string {
  return mayAdvise && fits([message], MAX_SENTENCE_HEIGHT) ? message : clip(message, CUT_HEIGHT);
}

function drawFitted(report: FailureReport, format: ScreenFormat): string[] {
  const rows = SECTIONS.map(
    (section): LabelledRow => [labelOf(section), fitSection(section, report[section], format)],
  );
  if (SECTIONS.some((section) => isShortened(section, report[section], format)))
    rows.push(['', [format.style.dim('(shortened; -v shows the full report)')]]);

  return labelled(rows, format.style);
}

/** What further runs have shown, the advice, and the one command to type next. */
export function drawShortEnd(failure: Failure, style: Style, run?: ScenarioReport): string[] {
  const { whyCommand, replay } = failure;
  const findsCause = isFailedCheck(failure) && whyCommand !== undefined;
  const command = findsCause ? whyCommand : replay && `${replay} -v`;
  const next = [...adviceLines(failureReport(failure, run).next, style), ...compact([command])];
  return [
    ...formatExperiment(failure, style).map((line) => INDENT + line),
    ...labelled([['next', next]], style),
  ];
}

/** Advice is never shortened, since half of it is of no use. */
function adviceLines(facts: readonly ReportFact[], style: Style): string[] {
  return facts.flatMap((fact) => factLines(fact, { style }));
}

/** Drops the expected result if the marked line of the source excerpt already shows it. */
function withoutRepeatedExpectation(
  report: FailureReport,
  { comparable }: Failure,
  markedLine: string,
): FailureReport {
  const withoutYamlSyntax = (text: string) => text.replace(/[\s{}:"']/g, '');
  const addsInformation = ({ text }: ReportFact) =>
    comparable || !withoutYamlSyntax(markedLine).includes(withoutYamlSyntax(english(text)));
  return { ...report, expected: report.expected.filter(addsInformation) };
}

/** Whether the failure text is a check's own description, rather than command output or a list of daemons. */
function isDescribedByCheck(
  { steps }: ScenarioReport,
  { step, violations = [] }: Failure,
): boolean {
  const failedStep = steps.findLast(({ path, passed }) => path === step && !passed);
  return !failedStep?.commands.length && violations.length <= 1;
}

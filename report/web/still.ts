/**
 * The static part of a report, shown without scripts: failures first, each with its chart and the text
 * that `quorate run` prints.
 */

import { english, joinTexts, msg, type Text } from '../../core/base/errors/message.ts';
import { knownBugsOfPass } from '../../core/result/caveats.ts';
import type { RunChart } from '../../core/result/chart.ts';
import { describeSeed } from '../../core/scenario/uptime.ts';
import { drawChart } from '../chart/chart-svg.ts';
import { withFailureMarks } from '../chart/failure-marks.ts';
import { drawHistorySvg } from '../chart/history-svg.ts';
import { outcomeMark, outcomeOf, type RunStatus, testCaseName } from '../outcome.ts';
import { formatProblems } from '../problems.ts';
import type { ReporterOptions, RunInfo, RunSummary, ScenarioReport } from '../reporter.ts';
import { prettyReporter } from '../reporters/pretty.ts';
import { matrixTables } from '../summary/matrix.ts';
import { formatMatrixTable } from '../summary/matrix-table.ts';
import { formatReleaseRemarks } from '../summary/release-remarks.ts';
import { formatSeedTable } from '../summary/seed-table.ts';
import { formatTotals } from '../summary/totals.ts';
import { plainFormat, styleFor } from '../text/style.ts';
import { formatTable, prepareWidths } from '../text/width.ts';
import { element, type XmlElement } from '../text/xml.ts';

export interface ShownRun {
  readonly report: ScenarioReport;
  readonly chart: RunChart | undefined;
}

export interface StaticReport {
  readonly info: RunInfo;
  readonly summary: RunSummary;
  /** Runs that are shown in full. */
  readonly shown: readonly ShownRun[];
  readonly readFile: ReporterOptions['readFile'];
  readonly redact: (run: ShownRun) => ShownRun;
}

const PLAIN = styleFor(false);
const ABOUT =
  'A report by Quorate, a cluster simulator. The times in its charts and steps are simulated.';

export async function staticReport(content: StaticReport): Promise<XmlElement[]> {
  const { info, summary, shown, readFile, redact } = content;
  const { scenarios, problems, notRun } = summary;
  const parts = [element('h1', {}, english(headline(summary, info.mode)))];
  parts.push(...formatReleaseRemarks(scenarios).map((phrase) => element('p', {}, `${phrase}.`)));

  const isSimulated = info.executor !== 'real' && !scenarios.some((run) => run.realProcesses);
  if (shown.some(({ chart }) => chart) && isSimulated) parts.push(element('p', {}, ABOUT));

  if (problems.length > 0) {
    await prepareWidths(...problems.map(({ at }) => readFile(at.file) ?? ''));
    parts.push(
      preformatted(formatProblems(problems, { ...plainFormat(readFile), hidesValues: true })),
    );
  }

  for (const { message, hint } of summary.errors)
    parts.push(element('p', {}, `${message}. ${hint}`));
  for (const run of shown) parts.push(...(await section(redact(run), info, readFile)));

  const unshownRuns = scenarios.filter((report) => !shown.some((run) => run.report === report));
  if (unshownRuns.length > 0)
    parts.push(element('h2', {}, 'Other runs'), preformatted(formatRunList(unshownRuns)));

  const seedTable = info.seeds ? formatSeedTable(scenarios, PLAIN) : [];
  const matrices = matrixTables(scenarios).flatMap((matrix) => formatMatrixTable(matrix, PLAIN));
  const summaryLines = [...seedTable, ...matrices, ...formatTotals(summary, info, PLAIN)];
  if (scenarios.length + notRun.length !== 1) parts.push(preformatted(summaryLines));
  return parts;
}

/** Returns the report's headline, such as `2 of 50 runs failed`. It says "passed" only if the exit code is 0. */
export function headline(summary: RunSummary, mode: RunInfo['mode']): Text {
  const { scenarios, exitCode } = summary;
  const [firstRun] = scenarios;
  if (!firstRun) return headlineWithoutRuns(summary, mode);

  const total = scenarios.length;
  const failed = countRuns(scenarios, 'failed') + countRuns(scenarios, 'broken');
  const unknown = countRuns(scenarios, 'unknown');
  const skipped = countRuns(scenarios, 'skipped');
  const remarks = reasonsForIncomplete(summary);

  if (total === 1 && remarks.length === 0) {
    if (unknown > 0) return msg`[one-run-unproved] ${firstRun.name}: not proved`;
    const verdict = firstRun.passed ? 'passed' : 'failed';
    return msg`[one-run] ${firstRun.name}: ${skipped > 0 ? 'skipped' : verdict}`;
  }

  if (skipped > 0) remarks.unshift(msg`[runs-skipped] ${skipped} skipped`);
  if (unknown > 0) remarks.unshift(msg`[some-unproved] ${unknown} of ${total} runs not proved`);
  if (failed > 0)
    return joinTexts([msg`[some-failed] ${failed} of ${total} runs failed`, ...remarks], ', ');
  if (unknown > 0) return joinTexts(remarks, ', ');
  if (exitCode !== 0) return msg`[runs-incomplete] Incomplete: ${joinTexts(remarks, ', ')}`;
  if (skipped === 0) return msg`[all-passed] All ${total} runs passed`;
  return joinTexts(
    [msg`[some-passed] ${total - skipped} of ${total} runs passed`, ...remarks],
    ', ',
  );
}

function headlineWithoutRuns({ problems, exitCode }: RunSummary, mode: RunInfo['mode']): Text {
  if (problems.length > 0) return 'The files have problems';
  if (mode === 'validate' && exitCode === 0) return 'The files have no problems';
  return 'No scenario was run';
}

function reasonsForIncomplete({ scenarios, notRun, problems, errors }: RunSummary): Text[] {
  const reasons: Text[] = [];
  const unfinished = notRun.length + countRuns(scenarios, 'interrupted');
  if (unfinished > 0) reasons.push(msg`[runs-unfinished] ${unfinished} not finished`);
  if (problems.length > 0) reasons.push(msg`[files-invalid] some files are invalid`);
  return [...reasons, ...errors.map(({ message }) => message)];
}

function countRuns(runs: readonly ScenarioReport[], outcome: RunStatus): number {
  return runs.filter((run) => outcomeOf(run) === outcome).length;
}

async function section(
  { report, chart }: ShownRun,
  info: RunInfo,
  readFile: ReporterOptions['readFile'],
): Promise<XmlElement[]> {
  const { name, steps } = report;
  const printed = await prettyText(report, info, readFile);
  const isOnlyRun = info.scenarios.length === 1;
  const parts = isOnlyRun ? [] : [element('h2', {}, testCaseName(report))];
  const { history } = report.failure ?? report.expectedFailure ?? {};
  if (history) parts.push(element('figure', {}, drawHistorySvg(history)));

  if (chart) {
    const marked = withFailureMarks(chart, report);
    await prepareWidths(JSON.stringify(marked.hosts), JSON.stringify(steps));
    parts.push(element('figure', {}, drawChart(marked, { title: name, steps })));
  }
  return [...parts, preformatted(printed.split('\n'))];
}

/** Returns the text that `quorate run` would print for this run alone. */
async function prettyText(
  report: ScenarioReport,
  info: RunInfo,
  readFile: ReporterOptions['readFile'],
): Promise<string> {
  const printed: string[] = [];
  const write = (chunk: string) => void printed.push(chunk);
  const options = { write, colour: false, columns: undefined, verbose: false, readFile };
  const reporter = prettyReporter(options);
  await reporter.onRunStart?.({ ...info, seeds: undefined, notes: [], scenarios: [report] });
  await reporter.onScenarioEnd?.(report);
  return printed.join('');
}

function formatRunList(reports: readonly ScenarioReport[]): string[] {
  const rows = reports.slice(0, MAX_LISTED).map((report) => {
    const { skipped, name, file, line } = report;
    const mark = outcomeMark(report);
    const bugs = knownBugsOfPass(report).map((bug) => `(known bug: ${bug.name})`);
    return [
      skipped === undefined ? mark : 'skipped',
      [name, ...bugs].join(' '),
      describeSeed(report),
      `${file}:${line}`,
    ];
  });
  const omittedCount = reports.length - MAX_LISTED;
  return [...formatTable(rows), ...(omittedCount > 0 ? [`… and ${omittedCount} more`] : [])];
}

const MAX_LISTED = 2_000;

function preformatted(lines: readonly string[]): XmlElement {
  return element('pre', {}, lines.join('\n').replace(/^\n+/, '').trimEnd());
}

/** Formats the whole report of a failure, for `-v` and for files. `short-failure.ts` has the default form. */

import { compact } from '../../core/base/util/lists.ts';
import type { Failure } from '../../core/result/failure.ts';
import type { PowerCut } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { describeSeed } from '../../core/scenario/uptime.ts';
import { outcomeBadge } from '../outcome.ts';
import type { ReporterOptions, ScenarioReport } from '../reporter.ts';
import { formatExcerpt } from '../text/excerpt.ts';
import { type Style, styleFor } from '../text/style.ts';
import { packLines, prepareWidths } from '../text/width.ts';
import { formatExperiment } from './experiment-lines.ts';
import { factLines, labelOf } from './fact-lines.ts';
import { markedPlace } from './interrupted-steps.ts';
import { type FailureReport, type ReportFact, SECTIONS } from './model/fact.ts';
import { powerCutFacts } from './model/power-cuts.ts';
import { failureReport } from './model/report.ts';
import { INDENT, LABEL_WIDTH, type LabelledRow, labelled } from './screen.ts';

export type FailureOptions = Pick<ReporterOptions, 'columns' | 'readFile'> & {
  readonly style: Style;
};

const RECORDING_OR_REAL_RUN = / --(replay|executor real)\b/;

/** Prepares display widths (see `prepareWidths`). Must be awaited before formatting the scenario or its failure. */
export function prepareReportWidths(
  scenario: ScenarioReport,
  readFile: FailureOptions['readFile'],
): Promise<void> {
  const source = scenario.failure && readFile(markedPlace(scenario.failure).at.file);
  return prepareWidths(JSON.stringify(scenario), source ?? '');
}

export function drawFailure(scenario: ScenarioReport, options: FailureOptions): string[] {
  return [...drawFailureStart(scenario, options), ...drawFailureEnd(scenario, options)];
}

/** Formats the part of a failure that is known before any replay. */
export function drawFailureStart(scenario: ScenarioReport, options: FailureOptions): string[] {
  const { failure } = scenario;
  if (!failure) return [];
  const { style, columns } = options;
  return [
    failureTitle(scenario, failure, style),
    '',
    ...sourceExcerpt(failure, options),
    INDENT + style.bold(failure.message),
    ...drawSections({ ...failureReport(failure, scenario), next: [] }, style, columns),
  ];
}

/** The last part of a failure. It needs further runs, so a terminal gets it after the rest. */
export function drawFailureEnd(scenario: ScenarioReport, options: FailureOptions): string[] {
  const { failure } = scenario;
  if (!failure) return [];

  const { style } = options;
  const next = [
    ...failureReport(failure, scenario).next.flatMap((fact) => linesOf(fact, style)),
    ...compact([failure.whyCommand]),
  ];

  return [
    ...formatExperiment(failure, style, true).map((line) => INDENT + line),
    ...labelled(
      [
        ['next', next],
        ['replay', replayLines(scenario, failure, options)],
      ],
      style,
    ),
  ];
}

/** Formats what failed and why, without the state of healthy daemons, advice, colours or indentation. */
export function failureReasons(failure: Failure, cuts: readonly PowerCut[] = []): string[] {
  const report = failureReport(failure);
  const now = [
    ...report.now.filter(({ kind }) => kind !== 'state'),
    ...powerCutFacts(cuts).filter(({ isDetail }) => !isDetail),
  ];
  const lines = drawSections({ ...report, now, next: [] }, styleFor(false));
  return [failure.message, ...compact(lines).map((line) => line.slice(INDENT.length))];
}

function drawSections(report: FailureReport, style: Style, columns?: number): string[] {
  const rows = SECTIONS.map(
    (section): LabelledRow => [
      labelOf(section),
      report[section].flatMap((fact) => linesOf(fact, style, columns)),
    ],
  );
  return labelled(rows, style);
}

function linesOf(fact: ReportFact, style: Style, columns = 100): string[] {
  const lines = factLines(fact, { style });
  if (fact.kind === 'state')
    return packLines(['state:', ...lines], '     ', columns - INDENT.length - LABEL_WIDTH).map(
      style.dim,
    );
  const { effects = [] } = fact;
  return [...lines, ...effects.flatMap((effect) => factLines(effect, { style, parent: fact }))];
}

export function failureTitle(
  scenario: ScenarioReport,
  failure: Failure,
  style: Style,
  withStep = true,
): string {
  const step = scenario.steps.findLast(({ path, passed }) => path === failure.step && !passed);
  const { at } = markedPlace(failure);
  const where = `${at.file}:${at.line}:${at.column}`;
  const titleParts = [
    scenario.name,
    ...headings(scenario.steps, failure.step),
    withStep && step?.title,
  ].filter(Boolean);
  const badge = outcomeBadge(failure.isUnknown ? 'unknown' : 'failed', style);
  return `${badge} ${style.bold(titleParts.join(' > '))}   ${style.dim(`${where}   ${describeSeed(scenario)}`)}`;
}

/** Returns the names of a step and of the groups around it, outermost first: for `2.1`, those of `2` and `2.1`. */
function headings(steps: readonly StepResult[], path: string | undefined): string[] {
  if (path === undefined) return [];
  const parts = path.split('.');
  const ancestors = parts.map((_, at) => parts.slice(0, at + 1).join('.'));
  return ancestors.flatMap((ancestor, at) => {
    const step = steps.findLast((result) => result.path === ancestor);
    // Unnamed loop iterations and included files fall back on their title. Plain groups and the failed step do not.
    const omitsTitle = at === ancestors.length - 1 || step?.subject !== undefined;
    return step?.name ?? (omitsTitle ? [] : (step?.title ?? []));
  });
}

function sourceExcerpt(failure: Failure, { readFile, style, columns }: FailureOptions): string[] {
  const { at, remark } = markedPlace(failure);
  const text = readFile(at.file);
  if (text === undefined) return [];
  const room = columns === undefined ? undefined : columns - INDENT.length;
  const lines = formatExcerpt(text, at, { style, columns: room, remark });
  return [...lines.map((line) => INDENT + line), ''];
}

function replayLines(
  { file, realProcesses }: ScenarioReport,
  failure: Failure,
  { style, columns }: FailureOptions,
): string[] {
  const { replay, at, step } = failure;
  if (replay === undefined) return [];

  // `end` is the path of the checks under `eventually`, which are not steps of the timeline.
  const isStep = step !== undefined && step !== 'end' && at.file === file;
  const supportsBreak = replay.startsWith('npx ') && !RECORDING_OR_REAL_RUN.test(replay);
  if (!isStep || !supportsBreak || realProcesses) return [replay];

  const room = (columns ?? Number.POSITIVE_INFINITY) - INDENT.length - LABEL_WIDTH;
  return packLines([replay, `${style.dim('debug with')}   --break ${at.line}`], '   ', room);
}

/** The job's summary page in GitHub Actions: a table of scenarios, followed by failures. */

import { english } from '../../core/base/errors/message.ts';
import { drawFailure } from '../failure/failure.ts';
import { locatedNoteLines, outcomeOf, placedText, summarizeFailure } from '../outcome.ts';
import type { ReporterOptions, RunInfo, RunSummary, ScenarioReport } from '../reporter.ts';
import { formatAssumptions } from '../summary/assumptions.ts';
import { describeDecisiveSettings } from '../summary/decisive-settings.ts';
import { formatReleaseRemarks } from '../summary/release-remarks.ts';
import { formatOutcomeCounts } from '../summary/totals.ts';
import { withoutControls } from '../text/clean.ts';
import { plainFormat, styleFor } from '../text/style.ts';
import { humanDuration } from '../text/units.ts';

/** Stays well below GitHub's one-megabyte limit for the summary page. */
const MAX_CHARACTERS = 200_000;
/** Maximum number of rows for passed scenarios. Scenarios that did not pass are always shown. */
const MAX_PASSED_ROWS = 100;

export function summaryMarkdown(
  summary: RunSummary,
  info: RunInfo,
  { readFile }: Pick<ReporterOptions, 'readFile'>,
): string {
  const { scenarios, problems, errors } = summary;
  const counts = formatOutcomeCounts(summary, styleFor(false)).join(', ');
  const head = `### Quorate: ${counts || verdictWithoutRuns(summary, info)}`;
  const parts = [head, ''];
  if (scenarios.length > 0) parts.push(table(scenarios).join('\n'), '');
  for (const scenario of scenarios)
    if (scenario.failure) parts.push(failureDetails(scenario, readFile));

  for (const { at, message, code } of problems) {
    parts.push(`- \`${at.file}:${at.line}:${at.column}\` ${escapeInline(message)} (\`${code}\`)`);
  }

  for (const { message, hint } of errors)
    parts.push(`- ${escapeInline(message)}. ${escapeInline(hint)}`);
  return truncatePage(`${parts.join('\n').trimEnd()}\n\n`);
}

function truncatePage(page: string): string {
  if (page.length <= MAX_CHARACTERS) return page;

  const truncated = page.slice(0, MAX_CHARACTERS);
  // An odd number of fences means that the cut fell inside a code block, which must be closed.
  const closingFence = (truncated.match(/^````$/gm) ?? []).length % 2 === 0 ? '' : '\n````\n';
  return `${truncated}${closingFence}\n\n… See the log for the rest.\n\n`;
}

function verdictWithoutRuns({ passed }: RunSummary, { mode }: RunInfo): string {
  if (mode === 'validate') return passed ? 'no problems' : 'problems';
  return 'no scenarios ran';
}

function table(scenarios: readonly ScenarioReport[]): string[] {
  const passed = scenarios.filter(isPassWithoutRemark);
  const hidden = new Set(passed.slice(MAX_PASSED_ROWS));
  const shown = scenarios.filter((scenario) => !hidden.has(scenario));
  const rows = shown.map(tableRow);

  const more = hidden.size > 0 ? ['', `And ${hidden.size} more that passed.`] : [];
  const head = ['| | scenario | file | seed | virtual | real |', '|---|---|---|--:|--:|--:|'];
  return [...head, ...rows, ...more];
}

function isPassWithoutRemark(scenario: ScenarioReport): boolean {
  return (
    scenario.passed &&
    !scenario.caveats &&
    !scenario.decisiveSyncs &&
    !scenario.assumptions &&
    formatReleaseRemarks([scenario]).length === 0 &&
    locatedNoteLines(scenario).length === 0
  );
}

function tableRow(scenario: ScenarioReport): string {
  const { name, file, seed, virtualTimeMs, wallTimeMs, failure, caveats = [] } = scenario;
  const remarks = [
    ...(failure ? [summarizeFailure(failure)] : []),
    ...formatReleaseRemarks([scenario]),
    ...caveats.map(({ text }) => text),
    ...describeDecisiveSettings(scenario).map(english),
    ...formatAssumptions([{ ...scenario, caveats: [] }]),
    ...locatedNoteLines(scenario).map(placedText),
  ];
  const cells = [
    MARKS[outcomeOf(scenario)],
    [name, ...remarks].map(escapeInline).join('<br>'),
    `\`${file}\``,
    String(seed),
    humanDuration(virtualTimeMs),
    humanDuration(wallTimeMs),
  ];
  return `| ${cells.join(' | ')} |`;
}

const MARKS = {
  passed: '✅',
  failed: '❌',
  unknown: '❓',
  broken: '💥',
  interrupted: '⏸',
  skipped: '⏭',
} as const;

function failureDetails(scenario: ScenarioReport, readFile: ReporterOptions['readFile']): string {
  const drawn = drawFailure(scenario, plainFormat(readFile));
  const text = withoutControls(drawn.join('\n')).replaceAll('````', "'''''");
  const block = ['````', text.trimEnd(), '````'].join('\n');
  return `<details><summary>${escapeInline(scenario.name)}</summary>\n\n${block}\n\n</details>\n`;
}

function escapeInline(text: string): string {
  return withoutControls(text)
    .replace(/[\r\n]+/g, ' ')
    .replace(/[&<>]/g, (letter) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;' })[letter]!)
    .replace(/[\\|*_[\]]/g, '\\$&');
}

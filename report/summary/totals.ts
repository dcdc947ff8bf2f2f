/** The last lines of a text report: number of passed and failed scenarios, and the duration. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import { formatLeniency, isRealRun, outcomeOf } from '../outcome.ts';
import type { RunInfo, RunSummary, ScenarioReport } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { humanDuration, pluralize } from '../text/units.ts';
import { formatReleaseRemarks } from './release-remarks.ts';

export function formatTotals(summary: RunSummary, info: RunInfo, style: Style): string[] {
  const { scenarios, interrupted } = summary;
  const parts = formatOutcomeCounts(summary, style);
  if (scenarios.length + summary.notRun.length === 0)
    return parts.map((errors) => ` ${errors}; nothing was run`);

  const label = info.seeds ? '      runs' : ' scenarios';
  const lines = parts.length > 0 ? [`${label}  ${parts.join(', ')}`] : [];
  if (scenarios.length === 0) return lines;

  lines.push(...formatReleaseRemarks(scenarios).map((phrase) => `  releases  ${phrase}`));
  const { total, skipped } = countSteps(scenarios);
  const totalVirtualMs = scenarios.reduce((sum, { virtualTimeMs }) => sum + virtualTimeMs, 0);
  lines.push(`     steps  ${total}${skipped > 0 ? `, ${skipped} skipped` : ''}`);
  if (interrupted) lines.push(`   stopped  by ${interrupted}; the results above are partial`);

  const wallTime = humanDuration(summary.wallTimeMs);
  const time = scenarios.some(isRealRun)
    ? wallTime
    : `${humanDuration(totalVirtualMs)} of virtual time in ${wallTime}`;
  return [...formatFailures(summary, style), '', ...lines, `      time  ${time}`];
}

export function countSteps(runs: readonly ScenarioReport[]): { total: number; skipped: number } {
  const counts = { total: 0, skipped: 0 };
  for (const { steps, omittedSteps } of runs) {
    counts.total += omittedSteps?.total ?? steps.length;
    counts.skipped +=
      omittedSteps?.skipped ?? steps.filter(({ skipped }) => skipped !== undefined).length;
  }
  return counts;
}

/** Lists the scenarios that did not pass, each once, if there were several scenarios. */
function formatFailures({ scenarios }: RunSummary, style: Style): string[] {
  const keyOf = ({ file, name }: ScenarioReport) => `${file} ${name}`;
  if (uniqueBy(scenarios, keyOf).length < 2) return [];

  const list = (heading: string, mark: string, runs: readonly ScenarioReport[]) => {
    const lines = uniqueBy(runs, keyOf).map(({ name, file, failure }) => {
      const place = failure!.at.file === file ? `${file}:${failure!.at.line}` : file;
      return `   ${mark} ${name}   ${style.dim(place)}`;
    });
    return lines.length > 0 ? ['', heading, ...lines] : [];
  };
  const failed = scenarios.filter(({ failure }) => failure && !failure.isUnknown);
  const unknown = scenarios.filter(({ failure }) => failure?.isUnknown);
  return [
    ...list(' Failed:', style.red('✗'), failed),
    ...list(' Unknown:', style.yellow('?'), unknown),
  ];
}

/** Formats counts such as `2 failed`, `5 passed` and `1 not run`. Zero counts are omitted. */
export function formatOutcomeCounts(summary: RunSummary, style: Style): string[] {
  const { scenarios, notRun, problems } = summary;
  const skipped = scenarios.filter((scenario) => scenario.skipped !== undefined).length;
  const passed = scenarios.filter((scenario) => scenario.passed).length - skipped;
  const stopped = scenarios.filter((scenario) => scenario.interrupted).length;
  const unknown = scenarios.filter((scenario) => outcomeOf(scenario) === 'unknown').length;
  const failed = scenarios.length - passed - skipped - stopped - unknown;

  const counts: string[] = [];
  if (failed > 0) counts.push(style.red(`${failed} failed`));
  if (unknown > 0) counts.push(style.yellow(`${unknown} unknown`));
  if (passed > 0) counts.push(style.green(`${passed} passed`));
  if (skipped > 0) counts.push(`${skipped} skipped`);
  if (stopped > 0) counts.push(style.yellow(`${stopped} interrupted`));
  if (notRun.length > 0) counts.push(style.yellow(`${notRun.length} not run`));
  if (problems.length > 0) counts.push(style.red(pluralize(problems.length, 'error')));
  return [...counts, ...formatLeniency(scenarios)];
}

export function formatValidationSummary(
  { problems, warnings }: RunSummary,
  info: RunInfo,
  style: Style,
): string[] {
  if (problems.length > 0) return ['', style.red(` ${pluralize(problems.length, 'problem')}`)];
  const { scenarios, clusters = 0, stepsFiles = 0 } = info;
  const steps = stepsFiles > 0 ? `, ${stepsFiles} of steps` : '';
  const validated = `${pluralize(scenarios.length, 'scenario')}, ${pluralize(clusters, 'cluster file')}${steps}`;
  const warningCount =
    warnings.length > 0 ? `, ${style.yellow(pluralize(warnings.length, 'warning'))}` : '';
  return [`${style.green('✓')} ${validated}: no problems${warningCount}`];
}

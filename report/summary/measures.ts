/** A table of measures: one row per workload, and the measures of plugins. */

import type { ScenarioResult } from '../../core/result/result.ts';
import { formatOutage } from '../failure/outage.ts';
import type { ReporterOptions } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { displayWidth, formatTable } from '../text/width.ts';
import { describeHistory } from './history.ts';
import { DETAIL_MEASURES, repeatsErrors } from './matrix.ts';

const INDENT = '   ';
const ALWAYS_SHOWN = ['acknowledged', 'errors', 'lost', 'p99', 'longest-outage'];

type MeasuredRun = Pick<
  ScenarioResult,
  'workloads' | 'measures' | 'failure' | 'outages' | 'checkedMeasures' | 'realProcesses'
>;

/** Shows the main measures, those that failed a check, and others that are not 0. With `verbose`, shows all, and the outages. */
export function formatMeasureTable(
  run: MeasuredRun,
  style: Style,
  { verbose, columns }: Pick<ReporterOptions, 'verbose' | 'columns'>,
): string[] {
  const { workloads, measures, failure, outages = [] } = run;
  if (workloads.length === 0) return [];

  const tables = fitColumns(
    columnNames(run, verbose),
    (names) => drawTable(workloads, names, style),
    columns,
  );
  const histories = workloads.flatMap(({ name, history }) =>
    describeHistory(history).map((line) => `${name}  ${line}`),
  );
  const pluginMeasures = Object.entries(measures)
    .filter(([name, { value }]) => verbose || isWorthShowing(run, name, value !== 0))
    .map(([name, { text }]) => `${name}  ${text}`);
  // A failure lists its own outages.
  const waits = verbose && !failure?.outages ? outages.flatMap(formatOutage) : [];

  const details = [...histories, ...pluginMeasures, ...waits].map((line) => INDENT + line);
  return [...tables, ...details, ''];
}

/** A measure gets a column if it is worth showing for any workload. */
function columnNames(run: MeasuredRun, isVerbose: boolean): string[] {
  const names = new Set<string>();
  for (const workload of run.workloads) {
    // A real run ends up in bug reports, where `acknowledged`, which counts reads and omits some clients, would seem
    // to contradict the history's count of acknowledged writes.
    const details =
      run.realProcesses && workload.history?.collection
        ? [...DETAIL_MEASURES, 'acknowledged']
        : DETAIL_MEASURES;

    for (const [name, { value }] of Object.entries(workload.measures)) {
      const isDetail = details.includes(name);
      const isAlwaysShown = isVerbose || (ALWAYS_SHOWN.includes(name) && !isDetail);
      const isNotable = value !== 0 && !isDetail;
      if (isAlwaysShown || isWorthShowing(run, `${workload.name}.${name}`, isNotable))
        names.add(name);
    }
  }
  return [...names];
}

function isWorthShowing(
  { workloads, failure, checkedMeasures = [] }: MeasuredRun,
  fullName: string,
  isNotable: boolean,
): boolean {
  const hasFailed = failure?.violations?.some(
    (violation) => violation.kind === 'measure' && violation.measure === fullName,
  );
  if (hasFailed) return true;

  if (repeatsErrors(fullName, workloads))
    return checkedMeasures.some(({ measure }) => measure === fullName);
  return isNotable;
}

function drawTable(
  workloads: MeasuredRun['workloads'],
  measureNames: readonly string[],
  style: Style,
): string[] {
  const rows = workloads.map(({ name, measures }) => [
    name,
    ...measureNames.map((measure) => measures[measure]?.text ?? '-'),
  ]);
  const [heading, ...body] = formatTable([['', ...measureNames], ...rows], true);
  return [style.dim(heading!), ...body].map((line) => INDENT + line);
}

/** A table that the terminal wraps loses its headings, so columns that do not fit get a table of their own. */
export function fitColumns(
  names: readonly string[],
  tableOf: (names: readonly string[]) => string[],
  columns: number | undefined,
): string[] {
  const groups: string[][] = [[]];
  for (const name of names) {
    const last = groups.at(-1)!;
    const isFull =
      columns && last.length > 0 && displayWidth(tableOf([...last, name])[0]!) > columns;
    if (isFull) groups.push([name]);
    else last.push(name);
  }
  return groups.flatMap(tableOf);
}

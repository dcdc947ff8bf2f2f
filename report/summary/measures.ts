/** A table of measures: one row per workload, and the measures of plugins. */

import { unique } from '../../core/base/util/lists.ts';
import type { MeasureResult, ScenarioResult } from '../../core/result/result.ts';
import { formatOutage } from '../failure/outage.ts';
import type { ReporterOptions } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { displayWidth, formatTable } from '../text/width.ts';
import { describeHistory } from './history.ts';
import { DETAIL_MEASURES, repeatsErrors } from './matrix.ts';

const INDENT = '   ';
const ALWAYS_SHOWN = ['acknowledged', 'errors', 'lost', 'p99', 'longest-outage'];

/** Shows the main measures, those that failed a check, and others that are not 0. With `verbose`, shows all, and the outages. */
export function formatMeasureTable(
  {
    workloads,
    measures,
    failure,
    outages = [],
    checkedMeasures = [],
  }: Pick<ScenarioResult, 'workloads' | 'measures' | 'failure' | 'outages' | 'checkedMeasures'>,
  style: Style,
  { verbose, columns }: Pick<ReporterOptions, 'verbose' | 'columns'>,
): string[] {
  if (workloads.length === 0) return [];

  const failed = (failure?.violations ?? []).flatMap((found) =>
    found.kind === 'measure' ? found.measure : [],
  );

  const matters = (fullName: string, { value }: MeasureResult, isDetail = false) => {
    if (verbose || failed.includes(fullName)) return true;
    if (repeatsErrors(fullName, workloads))
      return checkedMeasures.some(({ measure }) => measure === fullName);
    return !isDetail && value !== 0;
  };

  const names = unique(
    workloads.flatMap((workload) =>
      Object.entries(workload.measures).flatMap(([name, result]) =>
        ALWAYS_SHOWN.includes(name) ||
        matters(`${workload.name}.${name}`, result, DETAIL_MEASURES.includes(name))
          ? name
          : [],
      ),
    ),
  );

  const tableOf = (some: readonly string[]) => {
    const rows = workloads.map(({ name, measures }) => [
      name,
      ...some.map((measure) => measures[measure]?.text ?? '-'),
    ]);
    return formatTable([['', ...some], ...rows], true).map(
      (line, at) => INDENT + (at === 0 ? style.dim(line) : line),
    );
  };

  const pluginLines = Object.entries(measures).flatMap(([name, result]) =>
    matters(name, result) ? `${INDENT}${name}  ${result.text}` : [],
  );
  const histories = workloads.flatMap(({ name, history }) =>
    describeHistory(history).map((line) => `${INDENT}${name}  ${line}`),
  );

  // A failure lists its own outages.
  const explained = verbose && !failure?.outages ? outages.flatMap(formatOutage) : [];
  const waits = explained.map((line) => INDENT + line);
  return [...fitColumns(names, tableOf, columns), ...histories, ...pluginLines, ...waits, ''];
}

/** A table that the terminal wraps loses its headings, so columns that do not fit get a table of their own. */
export function fitColumns(
  names: readonly string[],
  tableOf: (some: readonly string[]) => string[],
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

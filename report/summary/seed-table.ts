/** The table at the end of a sweep: how each measure is distributed over the seeds. */

import { groupBy } from '../../core/base/util/lists.ts';
import { type Distribution, distributions, STATISTICS } from '../../core/scenario/over-seeds.ts';
import type { ScenarioReport } from '../reporter.ts';
import type { Style } from '../text/style.ts';
import { humanDuration } from '../text/units.ts';
import { formatTable } from '../text/width.ts';

const HEADINGS: Readonly<Record<keyof typeof STATISTICS, string>> = {
  least: 'min',
  median: 'median',
  p99: '99 %',
  most: 'max',
};
const COLUMNS = Object.keys(STATISTICS) as (keyof typeof STATISTICS)[];
const INDENT = '     ';

/** Scenario and measure -> distribution. Measures that are always 0 are omitted. */
function distributionsByScenario(
  reports: readonly ScenarioReport[],
): readonly (readonly [ScenarioReport, ReadonlyMap<string, Distribution>])[] {
  return groupBy(reports, ({ file, name }) => `${file} ${name}`).flatMap((runs) => {
    const nonZero = [...distributions(runs)].filter(([, { most }]) => most.value !== 0);
    return runs.length > 1 && nonZero.length > 0 ? [[runs[0]!, new Map(nonZero)] as const] : [];
  });
}

export function formatSeedTable(reports: readonly ScenarioReport[], style: Style): string[] {
  const measured = distributionsByScenario(reports);
  if (measured.length === 0) return [];

  const groups = measured.map(([{ name }, measures]) => ({
    name,
    rows: [...measures].flatMap(rowsOf),
  }));

  const titles = ['', ...COLUMNS.map((statistic) => HEADINGS[statistic]), 'of'];
  const [head = '', ...lines] = formatTable([titles, ...groups.flatMap(({ rows }) => rows)], true);
  const parts = groups.flatMap(({ name, rows }) => {
    const scenarioLines = lines.splice(0, rows.length).map((line) => INDENT + line);
    return measured.length === 1 ? scenarioLines : [`   ${style.bold(name)}`, ...scenarioLines];
  });
  return ['', INDENT + style.dim(head), ...parts];
}

/** The row of a measure, and below it the uptimes of its extreme values if they differ. */
function rowsOf([measure, distribution]: readonly [string, Distribution]): string[][] {
  const { least, most } = distribution;
  const values = [
    measure,
    ...COLUMNS.map((column) => distribution[column].text),
    `seed ${most.seed}`,
  ];
  if (least.uptimeMs === most.uptimeMs || least.value === most.value) return [values];
  const uptimes = COLUMNS.map((column) =>
    column === 'least' || column === 'most'
      ? humanDuration(distribution[column].uptimeMs ?? 0)
      : '',
  );
  return [values, ['  at uptime', ...uptimes]];
}

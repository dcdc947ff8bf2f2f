/** A table of measures: one row per workload, and the measures of plugins. */

import type { ScenarioResult } from '../scenario/result.ts';
import type { Style } from './style.ts';
import { formatTable } from './width.ts';

const INDENT = '   ';

/** Formats the measures as a table, counts before durations. Measures without a value are omitted. */
export function formatMeasureTable(
  { workloads, measures }: Pick<ScenarioResult, 'workloads' | 'measures'>,
  style: Style,
): string[] {
  const names = [...new Set(workloads.flatMap((workload) => Object.keys(workload.measures)))];
  const rows = workloads.map(({ name, measures }) => [
    name,
    ...names.map((measure) => measures[measure]?.text ?? '-'),
  ]);
  const lines = formatTable([['', ...names], ...rows], true).map(
    (line, at) => INDENT + (at === 0 ? style.dim(line) : line),
  );
  const pluginLines = Object.entries(measures).map(
    ([name, { text }]) => `${INDENT}${name}  ${text}`,
  );
  const histories = workloads.flatMap(({ name, history }) =>
    history?.linearizable
      ? `${INDENT}${name}  ${history.operations} operations are linearizable`
      : [],
  );
  return workloads.length === 0 ? [] : [...lines, ...histories, ...pluginLines, ''];
}

/** The verdicts of a real matrix with two variables, as a grid. Its cells run once each, so their metrics say little. */

import { english } from '../../core/base/errors/message.ts';
import { maxBy, unique } from '../../core/base/util/lists.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { isRealRun, outcomeMark } from '../outcome.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { formatTable } from '../text/width.ts';
import { type MatrixTable, MONITORS } from './matrix.ts';

export function isGrid({ variables, rows }: MatrixTable): boolean {
  return variables.length === 2 && rows.every(({ run, seeds }) => seeds === 1 && isRealRun(run));
}

/** A line for each cell that has not passed follows the grid. A cell that has not run is empty. */
export function formatMatrixGrid({ title, variables, rows }: MatrixTable, style: Style): string[] {
  const [down = '', across = ''] = variables;
  const runs = rows.map(({ run }) => run);
  const valuesOf = (variable: string) => unique(runs.map(({ cell }) => cell[variable]!));
  const markAt = (row: string, column: string) => {
    const run = runs.find(({ cell }) => cell[down] === row && cell[across] === column);
    return run ? outcomeMark(run) : '';
  };

  const columns = valuesOf(across);
  const [head = '', ...lines] = formatTable([
    [down, ...columns].map(sanitizeLine),
    ...valuesOf(down).map((row) => [
      sanitizeLine(row),
      ...columns.map((column) => markAt(row, column)),
    ]),
  ]);

  const failures = runs.filter(({ passed }) => !passed);
  const describe = (run: ScenarioResult) =>
    sanitizeLine(`${run.cell[down]}, ${run.cell[across]}: ${describeFailure(run)}`);
  return [
    '',
    ` ${english(title)}:`,
    `   ${style.dim(head)}`,
    ...lines.map((line) => `   ${line}`),
    ...(failures.length > 0 ? [''] : []),
    ...failures.map((run) => `   ${style.red(outcomeMark(run))} ${describe(run)}`),
  ];
}

/** Prefers the name of the step or group that has the failed check, since the user has said there what it means. */
function describeFailure({ failure, steps }: ScenarioResult): string {
  const { at, kind, message, actual } = failure!;
  const seen = actual?.split('\n')[0];
  if (seen !== undefined && MONITORS.includes(kind)) return seen;

  const named = steps.filter(({ name, passed, setup }) => name && !passed && !setup);
  const above = named.filter(({ file, line }) => file === at.file && line <= at.line);
  const owner = maxBy(above, ({ line }) => line) ?? named.at(-1);

  if (!owner || seen === undefined) return message;
  return `expected "${owner.name}", but ${seen}`;
}

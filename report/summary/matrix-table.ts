/** The table at the end of a matrix, for the terminal. */

import { english } from '../../core/base/errors/message.ts';
import { outcomeMark } from '../outcome.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { formatTable } from '../text/width.ts';
import { columnsOf, type MatrixTable } from './matrix.ts';
import { fitColumns } from './measures.ts';

/** The width in a log, which has none of its own. */
const DEFAULT_COLUMNS = 120;

export function formatMatrixTable(
  table: MatrixTable,
  style: Style,
  columns = DEFAULT_COLUMNS,
): string[] {
  const { title, variables, rows, conclusions } = table;
  const texts = new Map(columnsOf(table));
  const values = rows.map(({ run }) => variables.map((name) => sanitizeLine(run.cell[name] ?? '')));
  const [heading = '', ...labels] = formatTable([variables, ...values]);

  const tableOf = (names: readonly string[]) => {
    const body = rows.map((row, at) => [
      labels[at] ?? '',
      ...names.map((name) => sanitizeLine(english(texts.get(name)!(row)))),
    ]);
    const [head = '', ...lines] = formatTable([[heading, ...names], ...body], true);
    const marks = rows.map(({ run }) => (run.passed ? style.green : style.red)(outcomeMark(run)));
    return [`     ${style.dim(head)}`, ...lines.map((line, at) => `   ${marks[at]} ${line}`)];
  };

  return [
    '',
    ` ${english(title)}:`,
    ...fitColumns([...texts.keys()], tableOf, columns),
    ...conclusions.map((conclusion) => `   ${sanitizeLine(english(conclusion))}`),
  ];
}

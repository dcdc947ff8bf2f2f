/** Compares the cells of each matrix by their measures. Each row leads to its run. */

import {
  columnsOf,
  type MatrixRow,
  type MatrixTable,
  matrixTables,
} from '../../../report/summary/matrix.ts';
import { toFragment } from '../address.ts';
import type { Run } from '../finished-run.ts';
import { t, translate, translateTerm } from '../language/language.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { TableHead } from '../parts/table-head.tsx';

export function MatrixTables({ runs }: { runs: readonly Run[] }) {
  const results = runs.toSorted((a, b) => a.index - b.index).map(({ result }) => result);
  return (
    <>
      {matrixTables(results).map((table) => (
        <details key={table.file} class="group" open>
          <summary>
            <h2>{translate(table.title)} </h2>
          </summary>
          <div class="matrix">
            <table>
              <TableHead
                titles={[
                  ...table.variables,
                  t('result'),
                  ...columnsOf(table).map(([title]) => translateTerm(title)),
                ]}
              />
              <tbody>
                {table.rows.map((row, at) => (
                  <Row key={at} table={table} row={row} runs={runs} />
                ))}
              </tbody>
            </table>
            {table.conclusions.map((conclusion, at) => (
              <Paragraph key={at} text={translate(conclusion)} />
            ))}
          </div>
        </details>
      ))}
    </>
  );
}

function Row({ table, row, runs }: { table: MatrixTable; row: MatrixRow; runs: readonly Run[] }) {
  const { file, index, seed, result } = runs.find((run) => run.result === row.run)!;
  return (
    <tr>
      {table.variables.map((name) => (
        <th key={name} scope="row">
          {result.cell[name]}
        </th>
      ))}
      <td>
        <a
          href={toFragment({ screen: 'run', file, index, seed })}
          class={result.passed ? '' : 'failed'}
        >
          {t(result.passed ? 'Passed' : result.failure?.isUnknown ? 'Not proved' : 'Failed')}
        </a>
      </td>
      {columnsOf(table).map(([title, textOf]) => (
        <td key={title}>{translate(textOf(row))}</td>
      ))}
    </tr>
  );
}

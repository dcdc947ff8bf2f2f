/** The progress of an assessment on stderr: a line for each row. */

import type { AssessProgress } from '../../../assess/assess.ts';
import { formatCellOutage } from '../../../assess/report/grid.ts';
import { sanitizeLine } from '../../../report/clean.ts';
import { pluralize } from '../../../report/units.ts';

const print = (line: string) => void process.stderr.write(`${sanitizeLine(line).trimEnd()}\n`);

export const progress: AssessProgress = {
  onClusterDetected: ({ path, source, hosts }) =>
    print(` ${path} is ${source}, with ${pluralize(hosts.length, 'host')}`),
  onRow({ holds, name, cells }, number, total) {
    const failed = cells.flatMap((cell) =>
      cell.holds ? [] : `${cell.service} ${formatCellOutage(cell)}`,
    );
    print(
      `${`${number}/${total}`.padStart(8)} ${holds ? '✓' : '✗'} ${name}   ${failed.join(', ')}`,
    );
  },
  onRound: (changes, rows) =>
    print(
      `${' '.repeat(9)}runs ${pluralize(rows, 'failure')} again, with ${pluralize(changes, 'change')}`,
    ),
};

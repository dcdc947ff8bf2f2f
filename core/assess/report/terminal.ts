/** The report for a terminal: what was understood, a line for each row as it is played, and the result. */

import type { Block } from '../../report/blocks/block.ts';
import { drawBlocks } from '../../report/blocks/terminal.ts';
import { printable } from '../../report/clean.ts';
import { styleFor } from '../../report/style.ts';
import { count } from '../../report/units.ts';
import { padStart, prepareWidths } from '../../report/width.ts';
import { details, outageText, summary, understood, verdictOf } from './outline.ts';
import type { AssessReporter, AssessReporterOptions } from './reporter.ts';

export function terminalReporter({
  write,
  colour,
  columns,
}: AssessReporterOptions): AssessReporter {
  const style = styleFor(colour);
  const print = (lines: readonly string[]) => write(`${lines.join('\n')}\n`);
  const draw = async (blocks: readonly Block[]) => {
    await prepareWidths(JSON.stringify(blocks));
    print(drawBlocks(blocks, style, columns));
  };
  return {
    onUnderstood: (understanding) => draw(understood(understanding)),
    onRow({ holds, name, cells }, number, total) {
      const bad = cells
        .filter((cell) => !cell.holds)
        .map((cell) => `${cell.service} ${outageText(cell)}`);
      const mark = holds ? style.green('✓') : style.red('✗');
      const place = style.dim(padStart(`${number}/${total}`, 8));
      print([
        ...(number === 1 ? [''] : []),
        `${place} ${mark} ${printable(name)}   ${style.dim(bad.join(', '))}`.trimEnd(),
      ]);
    },
    onRound: (changes, rows) =>
      print([
        style.dim(
          `${' '.repeat(9)}plays ${count(rows, 'failure')} again, with ${count(changes, 'change')}`,
        ),
      ]),
    async onEnd({ assessment }) {
      // The table comes last, where the reader's eyes are.
      await draw([...details(assessment), ...summary(assessment)]);
      const badge = assessment.passed ? style.green(' PASS ') : style.red(' FAIL ');
      print(['', `${style.inverse(badge)} ${verdictOf(assessment)}`]);
    },
  };
}

/**
 * comm: compares two sorted files line by line. An unsorted file is reported once. The order is checked
 * only after the first line that one of the files lacks, so equal files need not be sorted.
 */

import { command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { linesOf, readText } from '../lib/files.ts';
import { expectOperands } from '../lib/options.ts';

export const comm = command({
  name: 'comm',
  summary: 'Compares two sorted files line by line',
  usage: 'comm [-123] FILE1 FILE2',
  options: { flags: '123' },
  async main(sys, options) {
    const files: string[][] = [];
    for (const path of expectOperands(options.operands, 2, 2)) {
      try {
        files.push(linesOf(await readText(sys, path)));
      } catch (error) {
        return sys.fail(1, `comm: ${path}: ${strerror(error)}`);
      }
    }

    const rows = merged(files);
    const firstLone = rows.findIndex(({ taken }) => taken.length === 1);
    const disorders = files.map((lines, file) =>
      rows.findIndex(({ taken }, row) => {
        const at = taken.find((entry) => entry.file === file)?.at;
        if (at === undefined || firstLone < 0 || row < firstLone) return false;
        const from = Math.min(at, lines.length - 2);
        return from >= 0 && lines[from]! > lines[from + 1]!;
      }),
    );

    for (const [row, { line, taken }] of rows.entries()) {
      const column = taken.reduce((sum, { file }) => sum + file + 1, 0);
      const before = ['1', '2'].slice(0, column - 1).filter((letter) => !options.has(letter));
      if (!options.has(`${column}`)) sys.print(`${'\t'.repeat(before.length)}${line}`);
      for (const [file, at] of disorders.entries()) {
        if (at === row) sys.stderr.write(`comm: file ${file + 1} is not in sorted order\n`);
      }
    }

    return disorders.some((at) => at >= 0) ? sys.fail(1, 'comm: input is not in sorted order') : 0;
  },
});

/** Merges sorted files. Each row holds the next smallest line and its index in each file that contains it. */
function merged(files: readonly string[][]) {
  const rows: { line: string; taken: { file: number; at: number }[] }[] = [];
  const next = files.map(() => 0);
  for (;;) {
    const heads = files.map((lines, file) => lines[next[file]!]);
    const [line] = heads.toSorted();
    if (line === undefined) return rows;
    const taken = heads.flatMap((head, file) =>
      head === line ? [{ file, at: next[file]!++ }] : [],
    );
    rows.push({ line, taken });
  }
}

/** wc: counts lines, words and bytes. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { orStdin, readBytes, statOf } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';

/** The counts of a file, or the reason why it could not be read. */
interface Row {
  readonly name: string;
  readonly reason?: string;
  readonly counts?: readonly number[];
}

const WIDTH_FOR_UNKNOWN_SIZE = 7;

export const wc = command({
  name: 'wc',
  summary: 'Counts lines, words and bytes',
  usage: 'wc [-lwmc] [FILE]...',
  options: {
    flags: 'lwmc',
    long: { lines: 'l', words: 'w', chars: 'm', bytes: 'c' },
  },
  async main(sys, options) {
    const letters = chosenLetters(options);
    const paths = orStdin(options.operands);
    const totals = letters.map(() => 0);

    const rows: Row[] = [];
    for (const path of paths) {
      let bytes: Uint8Array = new Uint8Array(0);
      try {
        bytes = await readBytes(sys, path);
      } catch (error) {
        const reason = strerror(error);
        rows.push({ name: path, reason });
        if (reason !== 'Is a directory') continue;
      }

      const counts = letters.map((letter) => countOf(letter, bytes));
      for (const [index, count] of counts.entries()) totals[index]! += count;
      rows.push({ name: options.operands.length > 0 ? path : '', counts });
    }
    if (paths.length > 1) rows.push({ name: 'total', counts: totals });

    const width = columnWidth(sys, options.operands);
    const isSingleNumber = letters.length === 1 && paths.length === 1;
    return printRows(sys, rows, isSingleNumber ? 1 : width);
  },
});

/** The option letters of the counts, in the order of their columns. */
function chosenLetters(options: Options): string[] {
  const letters = [...'lwmc'].filter((letter) => options.has(letter));
  return letters.length > 0 ? letters : [...'lwc'];
}

/** Columns are as wide as the total size of the files. */
function columnWidth(sys: System, files: readonly string[]): number {
  const stats = files.flatMap((path) => statOf(sys, path) ?? []);
  const isSizeKnown = files.length > 0 && stats.every(({ kind }) => kind === 'file');
  if (!isSizeKnown) return WIDTH_FOR_UNKNOWN_SIZE;

  const totalBytes = stats.reduce((sum, { size }) => sum + size, 0);
  return String(totalBytes).length;
}

/** @returns the exit code */
function printRows(sys: System, rows: readonly Row[], width: number): number {
  let code = 0;
  for (const { name, reason, counts = [] } of rows) {
    const columns = counts.map((count) => String(count).padStart(width)).join(' ');
    if (reason !== undefined) code = sys.fail(1, `wc: ${name}: ${reason}`);
    else sys.print(name === '' ? columns : `${columns} ${name}`);
  }
  return code;
}

function countOf(letter: string, bytes: Uint8Array): number {
  if (letter === 'c') return bytes.length;
  if (letter === 'm') return [...new TextDecoder().decode(bytes)].length;
  if (letter === 'w') return new TextDecoder().decode(bytes).match(/\S+/g)?.length ?? 0;
  let lines = 0;
  for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1)) lines++;
  return lines;
}

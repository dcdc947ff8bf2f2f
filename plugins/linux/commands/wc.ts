/** wc: counts lines, words and bytes. */

import { command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { orStdin, readBytes, statOf } from '../lib/files.ts';

export const wc = command({
  name: 'wc',
  summary: 'Counts lines, words and bytes',
  usage: 'wc [-lwmc] [FILE]...',
  options: {
    flags: 'lwmc',
    long: { lines: 'l', words: 'w', chars: 'm', bytes: 'c' },
  },
  async main(sys, options) {
    const letters = [...'lwmc'].filter((letter) => options.has(letter));
    const shown = letters.length > 0 ? letters : [...'lwc'];
    const paths = orStdin(options.operands);
    const totals = shown.map(() => 0);

    const results: { name: string; reason?: string; counts?: number[] }[] = [];
    for (const path of paths) {
      let bytes: Uint8Array = new Uint8Array(0);
      try {
        bytes = await readBytes(sys, path);
      } catch (error) {
        const reason = strerror(error);
        results.push({ name: path, reason });
        if (reason !== 'Is a directory') continue;
      }

      const counts = shown.map((letter) => countOf(letter, bytes));
      for (const [index, count] of counts.entries()) totals[index]! += count;
      results.push({ name: options.operands.length > 0 ? path : '', counts });
    }

    // Columns are as wide as the total size of the files, or 7 if a size is unknown.
    const sizes = options.operands.map((path) => statOf(sys, path));
    const isKnown =
      sizes.length > 0 && sizes.every((stat) => stat === undefined || stat.kind === 'file');
    const total = sizes.reduce((sum, stat) => sum + (stat?.size ?? 0), 0);
    const isSingle = shown.length === 1 && paths.length === 1;
    const width = isSingle ? 1 : isKnown ? String(total).length : 7;
    if (paths.length > 1) results.push({ name: 'total', counts: totals });

    let code = 0;
    for (const { name, reason, counts = [] } of results) {
      const columns = counts.map((count) => String(count).padStart(width)).join(' ');
      if (reason !== undefined) code = sys.fail(1, `wc: ${name}: ${reason}`);
      else sys.print(name === '' ? columns : `${columns} ${name}`);
    }
    return code;
  },
});

function countOf(letter: string, bytes: Uint8Array): number {
  if (letter === 'c') return bytes.length;
  if (letter === 'm') return [...new TextDecoder().decode(bytes)].length;
  if (letter === 'w') return new TextDecoder().decode(bytes).match(/\S+/g)?.length ?? 0;
  let lines = 0;
  for (let at = bytes.indexOf(10); at >= 0; at = bytes.indexOf(10, at + 1)) lines++;
  return lines;
}

/** sort: orders lines by code unit, as in the C locale. */

import { command } from '../lib/command.ts';
import { CommandError, strerror } from '../lib/errors.ts';
import { linesOf, orStdin, readText } from '../lib/files.ts';
import { compare } from '../lib/numbers.ts';

export const sort = command({
  name: 'sort',
  summary: 'Sorts lines',
  usage: 'sort [-nru] [FILE]...',
  options: { flags: 'nru', long: { 'numeric-sort': 'n', reverse: 'r', unique: 'u' }, usageCode: 2 },
  async main(sys, options) {
    const lines: string[] = [];
    for (const path of orStdin(options.operands)) {
      try {
        for (const line of linesOf(await readText(sys, path))) lines.push(line);
      } catch (error) {
        const reason = strerror(error);
        const verb = reason === 'Is a directory' ? 'read failed' : 'cannot read';
        throw new CommandError(`${verb}: ${path}: ${reason}`, 2);
      }
    }
    const byNumber = (a: string, b: string): number => leadingNumber(a) - leadingNumber(b);
    const order = options.has('n') ? byNumber : compare<string>;
    const sign = options.has('r') ? -1 : 1;
    // Equal lines are ordered by their bytes, except with -u, which keeps only one of them.
    lines.sort((a, b) => sign * (order(a, b) || (options.has('u') ? 0 : compare(a, b))));
    const kept = options.has('u')
      ? lines.filter((line, index) => index === 0 || order(lines[index - 1] ?? '', line) !== 0)
      : lines;
    sys.stdout.write(kept.map((line) => `${line}\n`).join(''));
  },
});

function leadingNumber(line: string): number {
  return Number(/^\s*(-?\d*\.?\d+)/.exec(line)?.[1] ?? 0);
}

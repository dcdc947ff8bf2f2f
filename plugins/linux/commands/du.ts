/** du: the disk space of files, and of directories with their contents. */

import { command } from '../lib/command.ts';
import { UsageError } from '../lib/errors.ts';
import { humanSize, kilobytesOf } from '../lib/file-format.ts';
import { entryAt, forEachPath } from '../lib/files.ts';
import { joinPath, resolvePath } from '../lib/paths.ts';

export const du = command({
  name: 'du',
  summary: 'Prints the disk space of files and directories',
  usage: 'du [-achkms] [-d DEPTH] [FILE]...',
  options: {
    flags: 'achkms',
    values: 'd',
    long: { all: 'a', total: 'c', 'human-readable': 'h', 'max-depth': 'd', summarize: 's' },
  },
  async main(sys, options) {
    const deepest = depthOf(options.has('s') ? '0' : options.value('d'));
    const print = (kilobytes: number, name: string) => {
      const isHuman = options.has('h');
      const plain = options.has('m') ? Math.ceil(kilobytes / 1_024) : kilobytes;
      sys.print(`${isHuman ? humanSize(kilobytes * 1_024) : plain}\t${name}`);
    };
    /** Paths already counted, so that a file counts only once even if the operands overlap. */
    const counted = new Set<string>();
    const measure = (name: string, depth: number): number => {
      const path = resolvePath(sys.cwd, name);
      if (counted.has(path)) return 0;
      const stat = entryAt(sys, path);
      counted.add(path);
      const isDirectory = stat.kind === 'directory';
      let sum = kilobytesOf(stat);
      if (isDirectory) {
        for (const entry of sys.disk.list(path)) sum += measure(joinPath(name, entry), depth + 1);
      }
      const isShown = depth === 0 || isDirectory || options.has('a');
      if (isShown && depth <= deepest) print(sum, name);
      return sum;
    };
    let total = 0;
    const names = options.operands.length > 0 ? options.operands : ['.'];
    const failure = (name: string) => `du: cannot access '${name}'`;
    const code = await forEachPath(sys, names, failure, (name) => {
      total += measure(name, 0);
    });
    if (options.has('c')) print(total, 'total');
    return code;
  },
});

function depthOf(text: string | undefined): number {
  if (text === undefined) return Number.POSITIVE_INFINITY;
  if (!/^\d+$/.test(text)) throw new UsageError(`invalid maximum depth ‘${text}’`);
  return Number(text);
}

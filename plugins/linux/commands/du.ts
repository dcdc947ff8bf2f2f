/** du: the disk space of files, and of directories with their contents. */

import { command } from '../lib/command.ts';
import { UsageError } from '../lib/errors.ts';
import { humanSize, kilobytesOf } from '../lib/file-format.ts';
import { forEachPath } from '../lib/files.ts';
import { integer } from '../lib/numbers.ts';
import { type WalkEntry, walk } from '../lib/walk.ts';

export const du = command({
  name: 'du',
  summary: 'Prints the disk usage of files and directories',
  usage: 'du [-achkms] [-d DEPTH] [FILE]...',
  options: {
    flags: 'achkms',
    numbers: { d: integer((text) => new UsageError(`invalid maximum depth ‘${text}’`)) },
    long: { all: 'a', total: 'c', 'human-readable': 'h', 'max-depth': 'd', summarize: 's' },
  },
  async main(sys, options) {
    const deepest = options.has('s') ? 0 : (options.number('d') ?? Infinity);

    const print = (kilobytes: number, name: string) => {
      const isHuman = options.has('h');
      const plain = options.has('m') ? Math.ceil(kilobytes / 1_024) : kilobytes;
      sys.print(`${isHuman ? humanSize(kilobytes * 1_024) : plain}\t${name}`);
    };

    /** Paths already counted, so that a file counts only once even if the operands overlap. */
    const counted = new Set<string>();
    let total = 0;
    /** By depth: the total before the entry that is being measured. */
    const before: number[] = [];
    const enters = ({ path }: WalkEntry) => !counted.has(path);

    const leave = ({ name, path, stat, depth }: WalkEntry) => {
      if (counted.has(path)) return;
      counted.add(path);
      total += kilobytesOf(stat);
      const isShown = depth === 0 || stat.kind === 'directory' || options.has('a');
      if (isShown && depth <= deepest) print(total - before[depth]!, name);
    };

    const names = options.operands.length > 0 ? options.operands : ['.'];
    const failure = (name: string) => `du: cannot access '${name}'`;
    const code = await forEachPath(sys, names, failure, (name) => {
      for (const { depth } of walk(sys, name, { enters, leave })) before[depth] = total;
    });
    if (options.has('c')) print(total, 'total');
    return code;
  },
});

/** du: the disk space of files, and of directories with their contents. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { UsageError } from '../lib/errors.ts';
import { humanSize, kilobytesOf } from '../lib/file-format.ts';
import { forEachPath } from '../lib/files.ts';
import { integer } from '../lib/numbers.ts';
import type { Options } from '../lib/options.ts';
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
    const names = options.operands.length > 0 ? options.operands : ['.'];
    const failure = (name: string) => `du: cannot access '${name}'`;

    const usage = new DiskUsage(sys, options);
    const code = await forEachPath(sys, names, failure, (name) => usage.measure(name));
    if (options.has('c')) usage.printTotal();
    return code;
  },
});

class DiskUsage {
  /** A file counts only once, even if the operands overlap. */
  private readonly countedPaths = new Set<string>();
  private totalKilobytes = 0;
  /** By depth: the total before the entry that is being measured. */
  private readonly kilobytesBefore: number[] = [];
  private readonly maxDepth: number;

  constructor(
    private readonly sys: System,
    private readonly options: Options,
  ) {
    this.maxDepth = options.has('s') ? 0 : (options.number('d') ?? Infinity);
  }

  /** Prints the usage of a tree, each directory after its contents. */
  measure(name: string): void {
    const entries = walk(this.sys, name, {
      enters: ({ path }) => !this.countedPaths.has(path),
      leave: (entry) => this.count(entry),
    });
    for (const { depth } of entries) this.kilobytesBefore[depth] = this.totalKilobytes;
  }

  printTotal(): void {
    this.print(this.totalKilobytes, 'total');
  }

  private count({ name, path, stat, depth }: WalkEntry): void {
    if (this.countedPaths.has(path)) return;
    this.countedPaths.add(path);
    this.totalKilobytes += kilobytesOf(stat);

    const isShown = depth === 0 || stat.kind === 'directory' || this.options.has('a');
    if (isShown && depth <= this.maxDepth) {
      this.print(this.totalKilobytes - this.kilobytesBefore[depth]!, name);
    }
  }

  private print(kilobytes: number, name: string): void {
    this.sys.print(`${formatSize(kilobytes, this.options)}\t${name}`);
  }
}

function formatSize(kilobytes: number, options: Options): string {
  if (options.has('h')) return humanSize(kilobytes * 1_024);
  return String(options.has('m') ? Math.ceil(kilobytes / 1_024) : kilobytes);
}

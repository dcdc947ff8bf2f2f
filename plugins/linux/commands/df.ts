/** df: the space on the disk of this host, which has one file system. */

import { command } from '../lib/command.ts';
import { humanSize } from '../lib/file-format.ts';
import { forEachPath } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';

const DEVICE = '/dev/sda1';
const TYPE = 'ext4';

export const df = command({
  name: 'df',
  summary: "Prints the disk's size and free space",
  usage: 'df [-hkmPT] [FILE]...',
  options: {
    flags: 'hkmPT',
    long: { 'human-readable': 'h', portability: 'P', 'print-type': 'T' },
  },
  async main(sys, options) {
    const paths = options.operands.length === 0 ? ['/'] : [];
    const failure = (file: string) => `df: ${file}`;
    const code = await forEachPath(sys, options.operands, failure, (file) => {
      const path = resolvePath(sys.cwd, file);
      sys.disk.stat(path);
      paths.push(path);
    });
    if (paths.length === 0) return code;

    const isHuman = options.has('h');
    const unit = options.has('m') ? 1_048_576 : 1_024;
    const size = (bytes: number) => (isHuman ? humanSize(bytes) : String(Math.ceil(bytes / unit)));
    const total = sys.disk.totalBytes();
    const rows = paths.map((path) => {
      const free = Math.max(0, sys.disk.freeBytes(path));
      const used = total - free;
      return [size(total), size(used), size(free), `${Math.ceil((100 * used) / total)}%`];
    });

    const isPortable = options.has('P') && !isHuman;
    const blocks = `${options.has('m') ? '1M' : isPortable ? '1024' : '1K'}-blocks`;
    const heads = isHuman
      ? ['Size', 'Used', 'Avail', 'Use%']
      : [blocks, 'Used', 'Available', isPortable ? 'Capacity' : 'Use%'];
    const widths = heads.map((head, at) =>
      Math.max(at === 3 ? 4 : 5, head.length, ...rows.map((row) => row[at]!.length)),
    );

    const line = (device: string, type: string, cells: readonly string[], place: string) => {
      const columns = cells.map((cell, at) => cell.padStart(widths[at]!));
      const name = options.has('T') ? `${device.padEnd(14)} ${type}` : device.padEnd(14);
      sys.print(`${name} ${columns.join(' ')} ${place}`);
    };

    line('Filesystem', 'Type', heads, 'Mounted on');
    for (const row of rows) line(DEVICE, TYPE, row, '/');
    return code;
  },
});

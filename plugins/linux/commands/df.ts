/** df: the space on the disk of this host, which has one file system. */

import { command } from '../lib/command.ts';
import { reasonOf } from '../lib/errors.ts';
import { humanSize } from '../lib/file-format.ts';
import { resolvePath } from '../lib/paths.ts';

const DEVICE = '/dev/sda1';
const TYPE = 'ext4';

export const df = command({
  name: 'df',
  summary: 'Prints the size and the free space of the disk',
  usage: 'df [-hkmPT] [FILE]...',
  options: {
    flags: 'hkmPT',
    long: { 'human-readable': 'h', portability: 'P', 'print-type': 'T' },
  },
  main(sys, options) {
    let code = 0;
    const paths = options.operands.length === 0 ? ['/'] : [];
    for (const file of options.operands) {
      try {
        const path = resolvePath(sys.cwd, file);
        sys.disk.stat(path);
        paths.push(path);
      } catch (error) {
        code = sys.fail(1, `df: ${file}: ${reasonOf(error)}`);
      }
    }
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
    const line = (device: string, type: string, cells: readonly string[], place: string) => {
      const columns = cells.map((cell, at) => {
        const least = at === 3 ? 4 : 5;
        return cell.padStart(
          Math.max(least, heads[at]!.length, ...rows.map((row) => row[at]!.length)),
        );
      });
      const name = options.has('T') ? `${device.padEnd(14)} ${type}` : device.padEnd(14);
      sys.print(`${name} ${columns.join(' ')} ${place}`);
    };
    line('Filesystem', 'Type', heads, 'Mounted on');
    for (const row of rows) line(DEVICE, TYPE, row, '/');
    return code;
  },
});

/** df: the space on the disk of this host, which has one file system. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { humanSize } from '../lib/file-format.ts';
import { forEachPath } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';

const DEVICE = '/dev/sda1';
const TYPE = 'ext4';
const DEVICE_WIDTH = 14;
/** Of the columns for total, used and free space, and the percentage. */
const MIN_WIDTHS = [5, 5, 5, 4];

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

    const rows = paths.map((path) => usageCells(sys, path, options));
    printTable(sys, rows, options);
    return code;
  },
});

function usageCells({ disk }: System, path: string, options: Options): string[] {
  const total = disk.totalBytes();
  const free = Math.max(0, disk.freeBytes(path));
  const used = total - free;

  const sizes = [total, used, free].map((bytes) => formatSize(bytes, options));
  return [...sizes, `${Math.ceil((100 * used) / total)}%`];
}

function formatSize(bytes: number, options: Options): string {
  if (options.has('h')) return humanSize(bytes);
  const blockBytes = options.has('m') ? 1_048_576 : 1_024;
  return String(Math.ceil(bytes / blockBytes));
}

function usageHeaders(options: Options): string[] {
  if (options.has('h')) return ['Size', 'Used', 'Avail', 'Use%'];

  const isPortable = options.has('P');
  const kilobyte = isPortable ? '1024' : '1K';
  const blockSize = options.has('m') ? '1M' : kilobyte;
  return [`${blockSize}-blocks`, 'Used', 'Available', isPortable ? 'Capacity' : 'Use%'];
}

function printTable(sys: System, rows: readonly string[][], options: Options): void {
  const headers = usageHeaders(options);
  const widths = headers.map((header, at) =>
    Math.max(MIN_WIDTHS[at]!, header.length, ...rows.map((row) => row[at]!.length)),
  );

  const printRow = (device: string, type: string, cells: readonly string[], mountPoint: string) => {
    const columns = cells.map((cell, at) => cell.padStart(widths[at]!));
    if (options.has('T')) columns.unshift(type);
    sys.print(`${device.padEnd(DEVICE_WIDTH)} ${columns.join(' ')} ${mountPoint}`);
  };

  printRow('Filesystem', 'Type', headers, 'Mounted on');
  for (const row of rows) printRow(DEVICE, TYPE, row, '/');
}

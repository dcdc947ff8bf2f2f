/** touch and truncate: create missing files, and set their time stamps or their size. */

import { command } from '../lib/command.ts';
import { readSize } from '../lib/devices.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { forEachPath, isDirectory } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';

export const touch = command({
  name: 'touch',
  summary: 'Creates empty files, or updates their timestamps',
  usage: 'touch [-c] FILE...',
  options: { flags: 'c', long: { 'no-create': 'c' } },
  main(sys, options) {
    if (options.operands.length === 0) throw new UsageError('missing file operand');
    const failure = (path: string) => `touch: cannot touch '${path}'`;
    return forEachPath(sys, options.operands, failure, (path) => {
      const absolute = resolvePath(sys.cwd, path);
      if (isDirectory(sys, path) || (options.has('c') && !sys.disk.exists(absolute))) return;
      sys.disk.append(absolute, '');
    });
  },
});

/** Computes the new size, for each sign that may precede the amount. */
const RESIZE: Readonly<Record<string, (size: number, bytes: number) => number>> = {
  '': (_, bytes) => bytes,
  '+': (size, bytes) => size + bytes,
  '-': (size, bytes) => Math.max(0, size - bytes),
  '<': Math.min,
  '>': Math.max,
};

export const truncate = command({
  name: 'truncate',
  summary: 'Empties or shortens files',
  usage: 'truncate [-c] -s [+|-|<|>]SIZE FILE...',
  options: { flags: 'c', values: 's', long: { 'no-create': 'c', size: 's' } },
  main(sys, options) {
    const wanted = options.value('s');
    if (wanted === undefined) {
      throw new UsageError('you must specify either ‘--size’ or ‘--reference’');
    }
    const [, sign = '', amount = ''] = /^([-+<>]?)(.*)$/s.exec(wanted.trimStart())!;
    const bytes = readSize(amount, { m: 1_048_576, g: 1_073_741_824 });
    if (bytes === undefined && /^[/%]|^\d+[TPE]/i.test(amount)) {
      throw new NotModelled(`the size ‘${wanted}’`);
    }
    if (bytes === undefined) throw new CommandError(`Invalid number: ‘${wanted}’`);
    if (options.operands.length === 0) throw new UsageError('missing file operand');
    let code = 0;
    for (const path of options.operands) {
      const absolute = resolvePath(sys.cwd, path);
      if (options.has('c') && !sys.disk.exists(absolute)) continue;
      const reason = failureOf(() => sys.disk.append(absolute, ''));
      if (reason !== undefined) {
        code = sys.fail(1, `truncate: cannot open '${path}' for writing: ${reason}`);
        continue;
      }
      const { size } = sys.disk.stat(absolute);
      const newSize = RESIZE[sign]!(size, bytes);
      // Growing a file would create a hole that uses no disk space, and sparse files are not modelled.
      if (newSize > size) throw new NotModelled('sparse files; `dd if=/dev/zero` writes zeros');
      sys.disk.truncate(absolute, newSize);
    }
    return code;
  },
});

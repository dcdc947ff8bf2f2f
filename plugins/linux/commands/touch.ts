/** touch and truncate: create missing files, and set their time stamps or their size. */

import type { System } from '../../../core/plugin/index.ts';
import { setModifiedTime } from '../../../core/plugin/internal.ts';
import { parseDate } from '../date/parse.ts';
import { zoneOf } from '../date/zones.ts';
import { command } from '../lib/command.ts';
import { readSize } from '../lib/devices.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { forEachPath, isDirectory, statOf } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';

export const touch = command({
  name: 'touch',
  summary: 'Creates empty files, or updates their timestamps',
  usage: 'touch [-c] [-d DATE | -t CCYYMMDDhhmm[.ss]] FILE...',
  options: { flags: 'c', values: 'dt', long: { 'no-create': 'c', date: 'd' } },
  main(sys, options) {
    if (options.operands.length === 0) throw new UsageError('missing file operand');
    const timeMs = wantedTime(sys, options);

    const failure = (path: string) => `touch: cannot touch '${path}'`;
    return forEachPath(sys, options.operands, failure, (path) => {
      const absolute = resolvePath(sys.cwd, path);
      if (options.has('c') && !sys.disk.exists(absolute)) return;
      if (!isDirectory(sys, path)) sys.disk.append(absolute, '');
      if (timeMs !== undefined) setModifiedTime(sys, absolute, timeMs);
      else if (isOwnDirectory(sys, path)) setModifiedTime(sys, absolute, sys.clock.wall());
    });
  },
});

function isOwnDirectory(sys: System, path: string): boolean {
  const stat = statOf(sys, path);
  return stat?.kind === 'directory' && ['root', stat.owner].includes(sys.user);
}

/** The time of `-d` or `-t`, if there is one. */
function wantedTime(sys: System, options: Options): number | undefined {
  const stamp = options.value('t');
  const given = stamp ?? options.value('d');
  if (given === undefined) return undefined;

  const text = stamp === undefined ? given : stampAsDate(stamp);
  const timeMs = parseDate(text, sys.clock.wall(), zoneOf(sys.env.get('TZ')));
  if (timeMs === undefined) throw new CommandError(`invalid date format ‘${given}’`);
  return timeMs;
}

function stampAsDate(stamp: string): string {
  const [, day, hours, minutes, seconds = '00'] =
    /^(\d{8})(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(stamp) ?? [];
  if (day === undefined) throw new NotModelled(`the time stamp ‘${stamp}’`);
  return `${day} ${hours}:${minutes}:${seconds}`;
}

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

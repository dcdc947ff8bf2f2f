/** ln: makes symbolic links. Hard links are not modelled. */

import type { System } from '../../../core/plugin/index.ts';
import { OPTIONAL_FILE_MARK } from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { isDirectory, statOf } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { baseName, joinPath, resolvePath } from '../lib/paths.ts';

const SYSTEM_FILE = /^((\/usr)?\/s?bin|\/etc\/init\.d)\//;

export const ln = command({
  name: 'ln',
  summary: 'Creates symbolic links',
  usage: 'ln -s [-fnv] TARGET... LINK|DIRECTORY',
  options: {
    flags: 'sfnTv',
    long: { symbolic: 's', force: 'f', 'no-dereference': 'n', verbose: 'v' },
  },
  main(sys, options) {
    const { operands } = options;
    if (operands.length === 0) throw new UsageError('missing file operand');
    if (!options.has('s')) throw new NotModelled('hard links; use -s');

    const last = operands.length === 1 ? '.' : operands.at(-1)!;
    const targets = operands.length === 1 ? operands : operands.slice(0, -1);
    const isLink = sys.disk.readLink(resolvePath(sys.cwd, last)) !== undefined;
    const isInside = isDirectory(sys, last) && !options.has('T') && !(options.has('n') && isLink);
    if (targets.length > 1 && !isInside) {
      throw new CommandError(`target '${last}': No such file or directory`);
    }

    let code = 0;
    for (const target of targets) {
      const path = isInside ? joinPath(last, baseName(target)) : last;
      const reason = failureOf(() => link(sys, target, path, options));
      if (reason) code = sys.fail(1, `ln: failed to create symbolic link '${path}': ${reason}`);
    }
    return code;
  },
});

function link(sys: System, target: string, path: string, options: Options): void {
  const { cwd, disk, stdout } = sys;
  const absolute = resolvePath(cwd, path);
  const isThere = disk.readLink(absolute) !== undefined || disk.exists(absolute);
  if (isThere && (options.has('f') || isOptionalFile(sys, absolute))) disk.remove(absolute);
  disk.symlink(target, absolute);
  if (options.has('v')) stdout.write(`'${path}' -> '${target}'\n`);
}

function isOptionalFile(sys: System, path: string): boolean {
  if (!SYSTEM_FILE.test(path) || statOf(sys, path)?.kind !== 'file') return false;
  return sys.disk.readText(path).endsWith(OPTIONAL_FILE_MARK);
}

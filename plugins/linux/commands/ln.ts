/** ln: makes symbolic links. Hard links are not modelled. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { isDirectory } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { baseName, joinPath, resolvePath } from '../lib/paths.ts';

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

function link({ cwd, disk, stdout }: System, target: string, path: string, options: Options): void {
  const absolute = resolvePath(cwd, path);
  const isThere = disk.readLink(absolute) !== undefined || disk.exists(absolute);
  if (isThere && options.has('f')) disk.remove(absolute);
  disk.symlink(target, absolute);
  if (options.has('v')) stdout.write(`'${path}' -> '${target}'\n`);
}

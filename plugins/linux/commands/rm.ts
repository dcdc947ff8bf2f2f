/** rm: removes files, and with -r whole trees. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { strerror, UsageError } from '../lib/errors.ts';
import { entryAt, statOf } from '../lib/files.ts';
import { joinPath, resolvePath } from '../lib/paths.ts';

export const rm = command({
  name: 'rm',
  summary: 'Removes files, or directories with -r',
  usage: 'rm [-rfv] [FILE]...',
  options: {
    flags: 'rRfv',
    long: { recursive: 'r', force: 'f', verbose: 'v' },
  },
  main(sys, options) {
    const isRecursive = options.has('r', 'R');
    if (options.operands.length === 0 && !options.has('f')) throw new UsageError('missing operand');

    let code = 0;
    for (const path of options.operands) {
      if (path === '') {
        if (!options.has('f'))
          code = sys.fail(1, "rm: cannot remove '': No such file or directory");
        continue;
      }

      const absolute = resolvePath(sys.cwd, path);
      if (isRecursive && /(^|\/)\.\.?\/*$/.test(path)) {
        code = sys.fail(1, `rm: refusing to remove '.' or '..' directory: skipping '${path}'`);
        continue;
      }
      if (isRecursive && absolute === '/') {
        code = sys.fail(1, `rm: it is dangerous to operate recursively on '${path}'`);
        sys.stderr.write('rm: use --no-preserve-root to override this failsafe\n');
        continue;
      }
      const isLink = sys.disk.readLink(absolute) !== undefined;
      const stat = statOf(sys, path);
      if (!stat && !isLink && options.has('f')) continue;
      try {
        const lines = options.has('v') ? describeRemoval(sys, path) : [];
        sys.disk.remove(absolute, { recursive: isRecursive });
        for (const line of lines) sys.print(line);
      } catch (error) {
        const reason = stat?.kind === 'directory' ? 'Is a directory' : strerror(error);
        code = sys.fail(1, `rm: cannot remove '${path}': ${reason}`);
      }
    }

    return code;
  },
});

function describeRemoval(sys: System, path: string): string[] {
  const absolute = resolvePath(sys.cwd, path);
  if (entryAt(sys, absolute).kind !== 'directory') return [`removed '${path}'`];

  const contents = sys.disk
    .list(absolute)
    .flatMap((name) => describeRemoval(sys, joinPath(path, name)));
  return [...contents, `removed directory '${path}'`];
}

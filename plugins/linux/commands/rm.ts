/** rm: removes files, and with -r whole trees. */

import type { System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { strerror, UsageError } from '../lib/errors.ts';
import { entryAt, statOf } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { joinPath, resolvePath } from '../lib/paths.ts';

const ENDS_IN_DOT_DIRECTORY = /(^|\/)\.\.?\/*$/;

export const rm = command({
  name: 'rm',
  summary: 'Removes files, or directories with -r',
  usage: 'rm [-rfv] [FILE]...',
  options: {
    flags: 'rRfv',
    long: { recursive: 'r', force: 'f', verbose: 'v' },
  },
  main(sys, options) {
    if (options.operands.length === 0 && !options.has('f')) throw new UsageError('missing operand');

    let code = 0;
    for (const path of options.operands) code = remove(sys, path, options) || code;
    return code;
  },
});

/** @returns the exit code */
function remove(sys: System, path: string, options: Options): number {
  const isForced = options.has('f');
  const isRecursive = options.has('r', 'R');
  if (path === '') {
    return isForced ? 0 : sys.fail(1, "rm: cannot remove '': No such file or directory");
  }

  const absolute = resolvePath(sys.cwd, path);
  if (isRecursive && ENDS_IN_DOT_DIRECTORY.test(path)) {
    return sys.fail(1, `rm: refusing to remove '.' or '..' directory: skipping '${path}'`);
  }
  if (isRecursive && absolute === '/') {
    const code = sys.fail(1, `rm: it is dangerous to operate recursively on '${path}'`);
    sys.stderr.write('rm: use --no-preserve-root to override this failsafe\n');
    return code;
  }

  const isLink = sys.disk.readLink(absolute) !== undefined;
  const stat = statOf(sys, path);
  if (!stat && !isLink && isForced) return 0;

  try {
    const lines = options.has('v') ? describeRemoval(sys, path) : [];
    sys.disk.remove(absolute, { recursive: isRecursive });
    for (const line of lines) sys.print(line);
    return 0;
  } catch (error) {
    const reason = stat?.kind === 'directory' ? 'Is a directory' : strerror(error);
    return sys.fail(1, `rm: cannot remove '${path}': ${reason}`);
  }
}

function describeRemoval(sys: System, path: string): string[] {
  const absolute = resolvePath(sys.cwd, path);
  if (entryAt(sys, absolute).kind !== 'directory') return [`removed '${path}'`];

  const contents = sys.disk
    .list(absolute)
    .flatMap((name) => describeRemoval(sys, joinPath(path, name)));
  return [...contents, `removed directory '${path}'`];
}

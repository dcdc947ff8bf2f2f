/** rm: removes files, and with -r whole trees. */

import { command } from '../lib/command.ts';
import { strerror, UsageError } from '../lib/errors.ts';
import { statOf } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';

export const rm = command({
  name: 'rm',
  summary: 'Removes files, or directories with -r',
  usage: 'rm [-rf] [FILE]...',
  options: {
    flags: 'rRf',
    long: { recursive: 'r', force: 'f' },
  },
  main(sys, options) {
    const isRecursive = options.has('r', 'R');
    if (options.operands.length === 0 && !options.has('f')) throw new UsageError('missing operand');
    let code = 0;
    for (const path of options.operands) {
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
        sys.disk.remove(absolute, { recursive: isRecursive });
      } catch (error) {
        const reason = stat?.kind === 'directory' ? 'Is a directory' : strerror(error);
        code = sys.fail(1, `rm: cannot remove '${path}': ${reason}`);
      }
    }
    return code;
  },
});

/** rm: removes files, and with -r whole trees. */

import type { System } from '../../../core/plugin/index.ts';
import { reportSimplification, reportUnseenFile } from '../../../core/plugin/internal.ts';
import { hasPermission } from '../lib/accounts.ts';
import { command } from '../lib/command.ts';
import { strerror, UsageError } from '../lib/errors.ts';
import { entryAt, statOf } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';
import { directoryName, joinPath, resolvePath } from '../lib/paths.ts';

const ENDS_IN_DOT_DIRECTORY = /(^|\/)\.\.?\/*$/;
const STICKY = 0o1000;
const RIGHTS = ['read', 'write', 'search'] as const;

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
  if (!stat && !isLink && isForced) {
    reportUnseenFile(sys, path);
    return 0;
  }
  if (stat?.kind === 'directory' && !isLink && !isRecursive)
    return cannotRemove(sys, path, 'Is a directory');

  return removeTree(sys, path, options.has('v'));
}

/** Removes all that it can. A directory that keeps an entry stays, without a message of its own. @returns the exit code */
function removeTree(sys: System, path: string, isVerbose: boolean): number {
  const absolute = resolvePath(sys.cwd, path);
  try {
    const names = mayBeDenied(sys, absolute) ? entriesOf(sys, absolute) : [];
    if (names.length > 0 && !hasPermission(sys, absolute, 'read'))
      return cannotRemove(sys, path, 'Permission denied');

    const codes = names.map((name) =>
      hasPermission(sys, absolute, 'search')
        ? removeTree(sys, joinPath(path, name), isVerbose)
        : cannotRemove(sys, joinPath(path, name), 'Permission denied'),
    );
    if (codes.includes(1)) return 1;

    noteOwnerOfLink(sys, absolute);
    const lines = isVerbose ? describeRemoval(sys, path) : [];
    sys.disk.remove(absolute, { recursive: true });
    for (const line of lines) sys.print(line);
    return 0;
  } catch (error) {
    return cannotRemove(sys, path, strerror(error));
  }
}

/** The disk removes a tree in one call and ignores the permissions inside it, which is right only if this is false. */
function mayBeDenied(sys: System, absolute: string): boolean {
  if (sys.user === 'root') return false;

  const { owner } = entryAt(sys, absolute);
  const parent = directoryName(absolute);
  if (owner !== sys.user || !RIGHTS.every((right) => hasPermission(sys, parent, right)))
    return true;
  return entriesOf(sys, absolute).some((name) => mayBeDenied(sys, joinPath(absolute, name)));
}

/** In somebody else's sticky directory, only the owner of an entry may remove it. */
function noteOwnerOfLink(sys: System, absolute: string): void {
  if (sys.user === 'root' || !sys.disk.readLink(absolute)) return;

  const { owner, mode } = sys.disk.stat(directoryName(absolute));
  if (owner !== sys.user && (mode & STICKY) !== 0)
    reportSimplification(sys, 'the owner of a symbolic link');
}

function entriesOf(sys: System, absolute: string): string[] {
  return entryAt(sys, absolute).kind === 'directory' ? sys.disk.list(absolute) : [];
}

function cannotRemove(sys: System, path: string, reason: string): number {
  return sys.fail(1, `rm: cannot remove '${path}': ${reason}`);
}

function describeRemoval(sys: System, path: string): string[] {
  const absolute = resolvePath(sys.cwd, path);
  if (entryAt(sys, absolute).kind !== 'directory') return [`removed '${path}'`];

  const contents = sys.disk
    .list(absolute)
    .flatMap((name) => describeRemoval(sys, joinPath(path, name)));
  return [...contents, `removed directory '${path}'`];
}

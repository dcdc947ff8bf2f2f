/** cp and mv. `cp -p` keeps modes, owners and time stamps. A rename is atomic and takes disk time. */

import type { FileStat, System } from '../../../core/plugin/index.ts';
import { command } from '../lib/command.ts';
import { type CopyOptions, copyTree } from '../lib/copy.ts';
import { CommandError, failureOf, NotModelled, strerror, UsageError } from '../lib/errors.ts';
import { isDirectory, statOf } from '../lib/files.ts';
import { baseName, joinPath, resolvePath, stripSlashes } from '../lib/paths.ts';
import { walk } from '../lib/walk.ts';

export const cp = command({
  name: 'cp',
  summary: 'Copies files, or directories with -r',
  usage: 'cp [-rpfvLu] SOURCE... TARGET',
  options: {
    flags: 'rRapfvLu',
    long: { recursive: 'r', archive: 'a', force: 'f', verbose: 'v' },
  },
  main(sys, options) {
    const isRecursive = options.has('r', 'R', 'a');
    let code = 0;
    for (const { source, target } of planTargets(sys, options.operands)) {
      // These two options change nothing in a first copy of plain files, which is how start scripts use them.
      if (options.has('u') && statOf(sys, target))
        throw new NotModelled('option -u with a target that exists');
      if (options.has('L') && isRecursive && hasLinks(sys, source))
        throw new NotModelled('option -L with -r and links');

      const failed = copy(sys, source, target, isRecursive, {
        preserves: options.has('p', 'a'),
        isForced: options.has('f'),
      });
      if (failed !== undefined) code = sys.fail(1, `cp: ${failed}`);
      else if (options.has('v')) sys.print(`'${source}' -> '${target}'`);
    }

    return code;
  },
});

function copy(
  sys: System,
  source: string,
  target: string,
  isRecursive: boolean,
  options: CopyOptions,
): string | undefined {
  const from = resolvePath(sys.cwd, source);
  const to = resolvePath(sys.cwd, target);
  const link = isRecursive ? sys.disk.readLink(from) : undefined;
  if (link) return copyLink(sys, link.target, to, target);

  const stat = statOf(sys, source);
  if (!stat) {
    return `cannot stat '${source}': ${failureOf(() => sys.disk.stat(from)) ?? 'Not a directory'}`;
  }

  const isFile = stat.kind === 'file';
  if (!isFile && !isRecursive) return `-r not specified; omitting directory '${source}'`;

  const conflict = findConflict(sys, stat.kind, source, target);
  if (conflict !== undefined) return conflict;
  if (!isFile && `${to}/`.startsWith(`${from}/`)) {
    return `cannot copy a directory, '${source}', into itself, '${target}'`;
  }
  if (isFile && target.endsWith('/') && !statOf(sys, target))
    return `cannot create regular file '${target}': Not a directory`;

  const reason = failureOf(() => {
    if (from === '/dev/null') sys.disk.write(to, '');
    else copyTree(sys, from, to, undefined, options);
  });
  return reason && `cannot create ${isFile ? 'regular file' : 'directory'} '${target}': ${reason}`;
}

function hasLinks(sys: System, path: string): boolean {
  const entries = statOf(sys, path) ? [...walk(sys, path)] : [];
  return entries.some(({ stat }) => stat.kind === 'link');
}

function copyLink({ disk }: System, to: string, path: string, name: string): string | undefined {
  if (disk.readLink(path)) disk.remove(path);
  if (disk.exists(path)) return `cannot create symbolic link '${name}': File exists`;
  disk.symlink(to, path);
  return undefined;
}

export const mv = command({
  name: 'mv',
  summary: 'Moves or renames files and directories',
  usage: 'mv [-fv] SOURCE... TARGET',
  options: { flags: 'fv', long: { force: 'f', verbose: 'v' } },
  async main(sys, options) {
    let code = 0;
    for (const { source, target } of planTargets(sys, options.operands)) {
      const failed = await move(sys, source, target);
      if (failed !== undefined) code = sys.fail(1, `mv: ${failed}`);
      else if (options.has('v')) sys.print(`renamed '${source}' -> '${target}'`);
    }
    return code;
  },
});

async function move(sys: System, source: string, target: string): Promise<string | undefined> {
  const from = resolvePath(sys.cwd, source);
  const to = resolvePath(sys.cwd, target);

  // A symbolic link is moved like a file, even if it is broken or points to a directory.
  const kind = sys.disk.readLink(from) ? 'file' : statOf(sys, source)?.kind;
  if (!kind) return `cannot stat '${source}': No such file or directory`;

  const conflict = findConflict(sys, kind, source, target);
  if (conflict !== undefined) return conflict;
  if (kind === 'directory' && `${to}/`.startsWith(`${from}/`)) {
    return `cannot move '${source}' to a subdirectory of itself, '${target}'`;
  }
  if (kind === 'file' && target.endsWith('/') && !statOf(sys, target))
    return `cannot move '${source}' to '${target}': Not a directory`;

  try {
    await sys.disk.rename(from, to);
    return undefined;
  } catch (error) {
    return `cannot move '${source}' to '${target}': ${strerror(error)}`;
  }
}

/** Returns the error message if `source`, which is of this kind, cannot replace `target`. */
function findConflict(sys: System, kind: FileStat['kind'], source: string, target: string) {
  const existing = statOf(sys, target)?.kind;
  if (kind === 'file' && resolvePath(sys.cwd, source) === resolvePath(sys.cwd, target)) {
    return `'${source}' and '${target}' are the same file`;
  }
  if (existing === undefined || existing === kind) return undefined;
  return kind === 'file'
    ? `cannot overwrite directory '${target}' with non-directory`
    : `cannot overwrite non-directory '${target}' with directory '${source}'`;
}

/** Pairs each source with its target: a path inside the last operand, or that operand itself. */
function planTargets(
  sys: System,
  operands: readonly string[],
): { source: string; target: string }[] {
  const sources = operands.slice(0, -1);
  const target = operands.at(-1);
  if (target === undefined) throw new UsageError('missing file operand');
  if (sources.length === 0) {
    throw new UsageError(`missing destination file operand after '${target}'`);
  }
  if (target === '') throw new CommandError("cannot create '': No such file or directory");

  if (isDirectory(sys, target)) {
    return sources.map((source) => ({ source, target: joinPath(target, baseName(source)) }));
  }
  if (sources.length > 1) {
    const exists = statOf(sys, stripSlashes(target)) !== undefined;
    const reason = exists ? 'Not a directory' : 'No such file or directory';
    throw new CommandError(`target '${target}': ${reason}`);
  }
  return sources.map((source) => ({ source, target }));
}

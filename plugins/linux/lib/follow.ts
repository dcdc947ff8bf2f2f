/** `tail -f`: prints the data that is appended to files, until Ctrl-C. */

import type { System } from '../../../core/plugin/index.ts';
import { exitWithSubstitutionReader } from '../../../core/plugin/internal.ts';
import { ignoreKeyboard } from './keyboard.ts';
import { resolvePath } from './paths.ts';

const POLL_MS = 1_000;

/** Separates `-f`, `-F`, `-100f` and `--follow` from the other arguments. */
export function takeFollow(args: readonly string[]): {
  readonly follows: boolean;
  readonly others: readonly string[];
} {
  const isFollow = (arg: string) => /^--follow(=|$)/.test(arg) || /^-\w*[fF]/.test(arg);
  const others = args.flatMap((arg) => {
    if (!isFollow(arg)) return [arg];
    const rest = arg.startsWith('--') ? '-' : arg.replace(/[fF]/g, '');
    return rest === '-' ? [] : [rest];
  });
  return { follows: args.some(isFollow), others };
}

/** Never returns. Reads each file from its end, or from its start after it was truncated. */
export async function follow(sys: System, paths: readonly string[]): Promise<never> {
  void ignoreKeyboard(sys);
  exitWithSubstitutionReader(sys);

  const sizeOf = (path: string) => {
    const full = resolvePath(sys.cwd, path);
    return sys.disk.exists(full) ? sys.disk.stat(full).size : 0;
  };

  const seen = new Map(paths.map((path) => [path, sizeOf(path)]));
  let last = paths.at(-1);
  for (;;) {
    await sys.sleep(POLL_MS);
    for (const [path, before] of seen) {
      const size = sizeOf(path);
      if (size === before) continue;
      if (size < before) sys.stderr.write(`tail: ${path}: file truncated\n`);
      if (paths.length > 1 && path !== last) sys.print(`\n==> ${path} <==`);
      last = path;
      const from = size < before ? 0 : before;
      sys.stdout.write(sys.disk.read(resolvePath(sys.cwd, path)).slice(from));
      seen.set(path, size);
    }
  }
}

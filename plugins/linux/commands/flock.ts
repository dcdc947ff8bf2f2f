/** flock: runs a command while it holds the lock of a file. A daemon that the command leaves behind keeps the lock. */

import type { System } from '../../../core/plugin/index.ts';
import {
  endOfProcess,
  inLaunchContext,
  inodeNumberOf,
  launchContextOf,
  tryFileLock,
} from '../../../core/plugin/internal.ts';
import { command } from '../lib/command.ts';
import { CommandError, failureOf, NotModelled, UsageError } from '../lib/errors.ts';
import { duration, integer } from '../lib/numbers.ts';
import { resolvePath } from '../lib/paths.ts';
import { launch } from '../lib/relay.ts';

/** The exit codes of sysexits.h. */
const [USAGE, NO_INPUT, UNAVAILABLE] = [64, 66, 69];

export const flock = command({
  name: 'flock',
  summary: 'Runs a command while holding the lock of a file',
  usage: 'flock [-nosx] [-w SECONDS] [-E CODE] FILE COMMAND [ARG]... | FILE -c TEXT',
  options: {
    flags: 'enosxu',
    numbers: {
      w: duration((text) => new CommandError(`invalid timeout value: '${text}'`, USAGE)),
      E: integer((text) => new CommandError(`invalid exit code: '${text}'`, USAGE), 0, 255),
    },
    long: {
      exclusive: 'x',
      shared: 's',
      nonblock: 'n',
      nb: 'n',
      close: 'o',
      wait: 'w',
      timeout: 'w',
      'conflict-exit-code': 'E',
    },
    ordered: true,
    usageCode: USAGE,
  },
  async main(sys, options) {
    const [file, ...words] = options.operands;
    if (file === undefined) throw new UsageError('not enough arguments', USAGE);
    if (words.length === 0 || options.has('u'))
      throw new NotModelled('the lock of a file descriptor');
    if (options.has('s') && options.has('x', 'e')) throw new NotModelled('both -s and -x');
    const argv = commandOf(words);

    const { fileLocks: inherited = [] } = launchContextOf(sys);
    const waitMs = options.has('n') ? 0 : (options.number('w') ?? Infinity);
    const isLocked = await acquire(sys, openLockFile(sys, file), options.has('s'), waitMs);
    if (!isLocked) return options.number('E') ?? 1;

    const child = inLaunchContext(sys, options.has('o') ? { fileLocks: inherited } : {}, () =>
      launch(
        sys,
        'flock',
        argv,
        { env: sys.env },
        (word, why) => `failed to execute ${word}: ${why}`,
      ),
    );
    return typeof child === 'number' ? UNAVAILABLE : (await child.exited).code;
  },
});

function commandOf(words: readonly string[]): readonly string[] {
  const [first, ...rest] = words;
  if (first !== '-c' && first !== '--command') return words;
  if (rest.length !== 1)
    throw new CommandError(`${first} requires exactly one command argument`, USAGE);
  return ['/bin/bash', '-c', ...rest];
}

/** Creates the file if it is missing. @returns its inode */
function openLockFile(sys: System, file: string): number {
  const path = resolvePath(sys.cwd, file);
  const reason = failureOf(() => {
    if (!sys.disk.exists(path)) sys.disk.append(path, '');
    else if (sys.disk.stat(path).kind === 'file') sys.disk.read(path, 0, 0);
  });
  if (reason) throw new CommandError(`cannot open lock file ${file}: ${reason}`, NO_INPUT);
  return inodeNumberOf(sys, path);
}

async function acquire(
  sys: System,
  inode: number,
  isShared: boolean,
  waitMs: number,
): Promise<boolean> {
  const deadlineMs = sys.clock.monotonic() + waitMs;
  for (;;) {
    const holder = tryFileLock(sys, inode, isShared);
    if (holder === undefined) return true;

    // Whole milliseconds, since a shorter sleep might not move the clock.
    const leftMs = Math.round(deadlineMs - sys.clock.monotonic());
    if (leftMs <= 0) return false;
    const ended = endOfProcess(sys, holder);
    await (leftMs === Infinity ? ended : sys.sleep(leftMs, ended));
  }
}

/**
 * The files in /dev/fd through which a shell passes the output of `<(…)`.
 *
 * Most programs read a file in one call, which cannot wait. So no program may see such a file before it is complete. If
 * the command has ended, it is an ordinary file. Until then it stands for a pipe, which only the programs that the shell
 * names as `readers` open. Any other program that has the path in its arguments or variables starts when the pipe has
 * ended. So `grep -q up <(tail -f log)` ends at that line, and `hdfs dfs -put <(sleep 1; date) /f` gets all its input.
 */

import type { DiskDevice } from '../disk/device.ts';
import { BytePipe, type Source } from './streams.ts';

// Bash counts down from 63. The small numbers are those of redirections.
const FIRST_FD = 63;
const LOWEST_FD = 32;

/** What is not modelled if a program has to wait. */
export const EARLY_READING = 'reading `<(…)` while its command still runs';

export class SubstitutionPipe extends BytePipe {
  /** Whether its command has a pipeline. A real filter passes on its output at other times than ours. */
  hasFilters = false;
  /** Called when the last reader has closed it. */
  onAbandoned: (() => void) | undefined;

  /** @param readerPrograms the programs that can read it while it is being written */
  constructor(readonly readerPrograms: readonly string[]) {
    super();
  }

  override removeReader(nowMicros: number): void {
    super.removeReader(nowMicros);
    if (this.readers === 0) this.onAbandoned?.();
  }
}

export function isSubstitution(source: Source | undefined): source is SubstitutionPipe {
  return source instanceof SubstitutionPipe;
}

export class Substitutions {
  /** The pipes whose output is not in their file yet, by path. */
  readonly running = new Map<string, SubstitutionPipe>();

  /** Gives the pipe a free name. Like a real one, it needs no permission, and works on a full disk. */
  add(disk: DiskDevice, pipe: SubstitutionPipe): string {
    let fd = FIRST_FD;
    while (disk.exists(`/dev/fd/${fd}`)) fd = nextFd(fd);

    const path = `/dev/fd/${fd}`;
    disk.mkdir('/dev/fd', true);
    disk.append(path, '', true);
    this.running.set(path, pipe);
    return path;
  }

  /** Turns a pipe that has ended into an ordinary file. */
  complete(disk: DiskDevice, path: string, output: Uint8Array): void {
    if (this.running.delete(path)) disk.append(path, output, true);
  }

  remove(disk: DiskDevice, path: string): void {
    this.running.delete(path);
    if (disk.exists(path)) disk.remove(path, false);
  }

  /** The paths for which a program must wait before it starts. */
  awaitedBy(program: string, argv: readonly string[], env: ReadonlyMap<string, string>): string[] {
    return [...this.running]
      .filter(([, pipe]) => !pipe.readerPrograms.includes(program))
      .map(([path]) => path)
      .filter(
        (path) => argv.some((word) => word.includes(path)) || [...env.values()].includes(path),
      );
  }
}

function nextFd(fd: number): number {
  const isCountingDown = fd > LOWEST_FD && fd <= FIRST_FD;
  return isCountingDown ? fd - 1 : Math.max(FIRST_FD, fd) + 1;
}

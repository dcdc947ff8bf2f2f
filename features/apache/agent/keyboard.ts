/**
 * The keyboard of a terminal on a real host. It is a named pipe: a pseudo-terminal would merge stdout and stderr,
 * and make programs draw their screens. `/proc` shows whether a program waits for it.
 */

import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync, readdirSync, readlinkSync, writeSync } from 'node:fs';
import { readTextIfExists } from './files.ts';
import { statusOf } from './processes.ts';

/** The number of the system call `read`. */
const READ_CALLS: Readonly<Record<string, number>> = {
  x64: 0,
  arm64: 63,
  riscv64: 63,
  loong64: 63,
};
const READ_CALL = READ_CALLS[process.arch] ?? 3;

export class FifoKeyboard {
  private pipe: number | undefined;

  constructor(readonly path: string) {
    spawnSync('mkfifo', [path]);
  }

  /** Holds the pipe open for writing, so that a program that reads it waits instead of getting end-of-file. */
  open(): number {
    this.pipe ??= openSync(this.path, constants.O_RDWR | constants.O_NONBLOCK);
    return this.pipe;
  }

  type(text: string): void {
    writeSync(this.open(), text);
  }

  endInput(): void {
    if (this.pipe !== undefined) closeSync(this.pipe);
    this.pipe = undefined;
  }

  /** Returns the name of a program of this process group that is blocked in reading the keyboard. */
  readerIn(group: number): string | undefined {
    for (const pid of namesIn('/proc').map(Number).filter(Boolean)) {
      const status = statusOf(pid);
      if (status?.group !== group) continue;
      if (
        namesIn(`/proc/${pid}/task`).some((thread) => this.isReadBy(`/proc/${pid}/task/${thread}`))
      )
        return status.name;
    }
    return undefined;
  }

  private isReadBy(thread: string): boolean {
    const [call, descriptor] = (readTextIfExists(`${thread}/syscall`) ?? '').split(' ');
    if (call !== `${READ_CALL}`) return false;
    try {
      return readlinkSync(`${thread}/fd/${Number(descriptor)}`) === this.path;
    } catch {
      return false;
    }
  }
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}

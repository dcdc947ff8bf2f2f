/** One run of `--watch`. It is a child process, so that changed plugins are loaded again. */

import { type ChildProcess, spawn } from 'node:child_process';

export interface WatchList {
  /** Absolute paths of all files that affect the run. */
  readonly files: readonly string[];
  /** Plugin folders, in which any code change counts. */
  readonly codeFolders: readonly string[];
}

/** The environment variable that tells a `--watch` child process to send its watch list over IPC. */
const CHILD_VARIABLE = 'QUORATE_WATCHED_ROUND';

export class WatchRun {
  readonly ended: Promise<void>;
  private readonly child: ChildProcess;

  constructor(words: readonly string[], onWatchList: (list: WatchList) => void) {
    this.child = spawn(process.execPath, [process.argv[1]!, ...words], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      env: { ...process.env, [CHILD_VARIABLE]: '1' },
    });
    this.child.on('message', (list) => onWatchList(list as WatchList));
    this.ended = new Promise((resolve) => {
      this.child.once('close', () => resolve());
      this.child.once('error', () => resolve());
    });
  }

  stop(): void {
    this.child.kill('SIGTERM');
  }
}

export function sendWatchList(list: WatchList): void {
  if (process.env[CHILD_VARIABLE] !== '1' || !process.send) return;
  process.send(list);
  // The channel must not keep the process alive.
  process.channel?.unref();
}

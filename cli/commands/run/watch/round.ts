/** One run of `--watch`. It is a child process, so that changed plugins are loaded again. */

import { type ChildProcess, spawn } from 'node:child_process';
import type { Verdicts, WatchState } from './affected.ts';

export interface WatchList {
  /** Absolute paths of all files that affect the run. */
  readonly files: readonly string[];
  /** Those of them that are plugins or programs. */
  readonly code: readonly string[];
  /** Plugin folders, in which any code change counts. */
  readonly codeDirectories: readonly string[];
}

type RoundMessage = { readonly list: WatchList } | { readonly verdicts: Verdicts };

/** The environment variable in which a round gets its `WatchState`. */
const CHILD_VARIABLE = 'QUORATE_WATCHED_ROUND';

export class WatchRun {
  readonly ended: Promise<void>;
  private readonly child: ChildProcess;

  constructor(
    words: readonly string[],
    state: WatchState,
    onMessage: (message: RoundMessage) => void,
  ) {
    this.child = spawn(process.execPath, [process.argv[1]!, ...words], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      env: { ...process.env, [CHILD_VARIABLE]: JSON.stringify(state) },
    });
    this.child.on('message', (message) => onMessage(message as RoundMessage));
    this.ended = new Promise((resolve) => {
      this.child.once('close', () => resolve());
      this.child.once('error', () => resolve());
    });
  }

  stop(): void {
    this.child.kill('SIGTERM');
  }
}

/** Undefined unless this process is a round of `--watch`. */
export function stateOfWatch(): WatchState | undefined {
  const text = process.env[CHILD_VARIABLE];
  return text && process.send ? (JSON.parse(text) as WatchState) : undefined;
}

export function sendToWatch(message: RoundMessage): void {
  process.send?.(message);
  // The channel must not keep the process alive.
  process.channel?.unref();
}

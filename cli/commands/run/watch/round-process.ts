/** The child process that runs the rounds of `--watch`. It stays between them, so that its threads keep their optimized code. */

import { type ChildProcess, spawn } from 'node:child_process';
import type { WatchState } from './affected.ts';
import { CHILD_VARIABLE, type RoundMessage, type RoundRequest } from './round.ts';

export class RoundProcess {
  private child: ChildProcess | undefined;
  private exited: Promise<void> = Promise.resolve();
  /** Set while a round runs. */
  private round: { readonly end: () => void; isStopping: boolean } | undefined;

  constructor(private readonly onMessage: (message: RoundMessage) => void) {}

  /** Resolves when the round has ended, even by a crash of the process. */
  async run(args: readonly string[], state: WatchState): Promise<void> {
    if (this.child?.killed) await this.close();
    this.child ??= this.start(args);

    await new Promise<void>((end) => {
      this.round = { end, isStopping: false };
      this.send({ kind: 'run', args, state });
    });
    this.round = undefined;
  }

  /** Asks the current round to stop. A second request ends the process, as a second Ctrl-C does. */
  stop(): void {
    const { round } = this;
    if (!round) return;

    if (round.isStopping) this.child?.kill('SIGTERM');
    else this.send({ kind: 'stop' });
    round.isStopping = true;
  }

  /** Ends the process between two rounds. The next one starts a new process. */
  async close(): Promise<void> {
    this.child?.kill('SIGTERM');
    await this.exited;
  }

  /** The arguments select V8's flags and the bytecode cache. */
  private start(args: readonly string[]): ChildProcess {
    const child = spawn(process.execPath, [process.argv[1]!, ...args], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      env: { ...process.env, [CHILD_VARIABLE]: '1' },
    });
    child.on('message', (message: RoundMessage) => {
      if (message.kind === 'ended') this.round?.end();
      else this.onMessage(message);
    });

    this.exited = new Promise<unknown>((resolve) => {
      child.once('close', resolve).on('error', resolve);
    }).then(() => {
      this.child = undefined;
      this.round?.end();
    });
    return child;
  }

  private send(request: RoundRequest): void {
    // Ignore a closed channel: the exit of the process ends the round.
    this.child?.send(request, () => {});
  }
}
